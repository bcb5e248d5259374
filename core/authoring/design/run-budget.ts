import { designLimits } from '../../machines/program/design-protocol.ts';
import { formatCount } from '../../text/count.ts';
import type { TraceRecord } from '../../trace/record.ts';
import { codeEffects } from './code-effects.ts';
import type { DesignDiagnostic } from './design.ts';

const howToEnd = "Sleep in every loop, and end an endless one with runUntil('10s'), or sooner.";

/** @returns a function that takes each record of a run, and says when the run has grown too large. */
export function runBudget(
  maxRecords: number = designLimits.records,
): (record: TraceRecord) => DesignDiagnostic | undefined {
  const used = { turns: 0, marks: 0, crashes: 0, lines: 0, characters: 0 };
  let line = 1;

  function excess({ seq, atMs }: TraceRecord): string | undefined {
    if (used.turns > designLimits.turns)
      return `The run has more than ${formatCount(designLimits.turns)} messages and timers. ${howToEnd}`;
    if (used.marks > designLimits.marks)
      return `The run has more than ${formatCount(designLimits.marks)} notes and writes. ${howToEnd}`;
    if (used.crashes > designLimits.crashes)
      return `The run has more than ${designLimits.crashes} crashes. ${howToEnd}`;
    if (used.lines > designLimits.linesPerRun)
      return 'The run computes too much. Use smaller numbers, and let sleep() stand for the work.';
    if (used.characters > designLimits.dataPerRun)
      return 'The run stores or sends too much data. Use short values, and counts instead of long lists.';
    if (atMs > designLimits.runMs) return `The run lasts for decades. ${howToEnd}`;
    return seq > maxRecords ? 'The run has too many heartbeats. Make it shorter, or the sessions longer.' : undefined;
  }

  return (record) => {
    for (const effect of codeEffects(record)) {
      if (effect.type === 'post' || effect.type === 'work' || effect.type === 'submit' || effect.type === 'settled') {
        used.turns++;
        if (effect.type !== 'post' || effect.message.type === 'invoke') line = effect.line;
      }
      if (effect.type === 'marked') used.marks++;
      if (effect.type === 'marked' && effect.mark.is === 'fault' && effect.mark.fault.kind === 'kill') used.crashes++;
      if (effect.type !== 'turnEnded') continue;
      used.lines += effect.lines;
      used.characters += effect.packed;
      for (const [name] of effect.changes) used.characters += name.length;
    }
    const message = excess(record);
    return message === undefined ? undefined : { line, message };
  };
}
