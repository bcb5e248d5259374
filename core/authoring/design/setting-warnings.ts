/** Warns of options and values that are valid, but hardly mean what their author thinks. */

import type { BreakerSettings, ParticipantEffect, RetrySettings } from '../../machines/program/design-protocol.ts';
import type { TraceRecord } from '../../trace/record.ts';
import { codeEffects } from './code-effects.ts';
import type { CaseRun, DesignDiagnostic } from './design.ts';

/** At most one for each line, over all cases. */
export function settingWarnings(cases: readonly CaseRun[]): DesignDiagnostic[] {
  const records = cases.flatMap(({ asWritten }) => asWritten.records);
  const opened = new Set(records.filter(opensBreaker).map(({ actor }) => actor));
  const byLine = new Map<number, string>();
  for (const effects of records.map(codeEffects))
    for (const effect of effects) {
      const message = effect.type === 'spawn' ? policyWarning(effect, opened) : nullWarning(effect, effects.at(-1)!);
      if (message !== undefined) byLine.set(effect.line, message);
    }
  return [...byLine].map(([line, message]) => ({ line, message }));
}

const opensBreaker = (record: TraceRecord): boolean => record.kind === 'step' && record.to.startsWith('open.');

function policyWarning(spawn: ParticipantEffect & { type: 'spawn' }, opened: ReadonlySet<string>): string | undefined {
  if (spawn.kind === 'retry') return retryWarning(spawn.settings);
  return spawn.kind === 'breaker' ? breakerWarning(spawn.settings, opened.has(spawn.address)) : undefined;
}

function retryWarning({ backoff }: RetrySettings): string | undefined {
  if (backoff.kind !== 'exponential' || backoff.baseMs > 0) return undefined;
  const { factor, windowCapMs, jitter } = backoff;
  const option = factor !== 1 ? 'factor' : jitter === 'full' ? "jitter: 'full'" : windowCapMs ? 'maxWait' : undefined;
  return option && `This retry has no wait, so ${option} has no effect. Add the first wait, such as wait: '100ms'.`;
}

/** A shorter window in which the breaker never opens is probably a number of calls. */
const usualWindowMs = 1000;

function breakerWarning({ percent, windowMs }: BreakerSettings, hasOpened: boolean): string | undefined {
  if (percent === undefined) return undefined;
  if (percent < 1) return `This breaker opens if ${percent}% of the calls fail. For half of them, write percent: 50.`;
  if (hasOpened || windowMs >= usualWindowMs) return undefined;
  return `This breaker’s window is ${windowMs} ms, not ${windowMs} calls, and it never opens. Write a time, such as window: '10s'.`;
}

function nullWarning(effect: ParticipantEffect, last: ParticipantEffect): string | undefined {
  if (effect.type !== 'marked' || effect.mark.is !== 'key' || effect.mark.change !== 'set') return undefined;
  const { key } = effect.mark;
  if (last.type !== 'turnEnded' || !last.changes.some(([name, json]) => name === key && json === 'null'))
    return undefined;
  return `This sets “${key}” to null, which counts as absent here, but not in Redis. Use del, or a value such as 'none'.`;
}
