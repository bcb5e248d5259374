import { type Harm, harmAt, neverHappens } from '../../../core/analysis/check/harm.ts';
import { isComplete } from '../../../core/analysis/facts/steps.ts';
import type { Finding } from '../../../core/analysis/check/verdict.ts';
import { counted, formatCount } from '../../../core/text/count.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import { whoIs } from '../../../core/text/names.ts';
import { formatList } from '../../../core/text/sentence.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { Trace, TraceRecord } from '../../../core/trace/record.ts';
import type { OutcomeFact, OutcomeNote, OutcomeReader } from './outcome.ts';

type Heading = string | readonly string[];

/** Words the possible answers to one question. */
interface Topic {
  (is: Exclude<OutcomeFact['is'], 'harm'>, answer: string, heading?: Heading, atMs?: number): OutcomeNote;
  /** @param harms at least one. @param heading by default, the first one's sentence. */
  harm(harms: readonly Harm[], answer: string, heading?: Heading): OutcomeNote;
}

/** @param label the question: `Late write`. */
export function topic(id: string, label: string): Topic {
  const note = (is: OutcomeFact['is'], answer: string, heading?: Heading, atMs?: number): OutcomeNote => ({
    id,
    says: `${label}: ${answer}`,
    is,
    ...(heading !== undefined && { heading: [heading].flat() }),
    ...(atMs !== undefined && { atMs: Math.round(atMs) }),
  });
  const harm: Topic['harm'] = (harms, answer, heading) => {
    const { kind, text, atMs, sinceMs } = harms[0]!;
    return { ...note('harm', answer, heading ?? text, kind === 'too-late' ? sinceMs : atMs), harms };
  };
  return Object.assign(note, { harm });
}

/** @returns `at 22 s`. */
export function at(atMs: number): string {
  return `at ${formatDuration(atMs)}`;
}

/** @returns the first record that shows a finding. A trace may have gaps, so `seq` is no index. */
export function recordOf({ records }: Trace, found: Finding): TraceRecord | undefined {
  const first = found.records?.[0];
  return records.find(({ seq }) => seq === first);
}

/** @returns the owner of an address, as in a sentence: `Ana`, `the website`. */
export function who(address: string): string {
  return whoIs(participantOf(address));
}

/** @returns the answer for something that didn't happen. In a trace that was cut short, it still may. */
export function no(trace: Trace, note: Topic, heading?: string): OutcomeNote {
  return isComplete(trace) ? note('well', 'no', heading) : note('open', 'not so far');
}

/** @returns `once`, `twice`, `3 times`. */
export function times(count: number): string {
  return ['once', 'twice'][count - 1] ?? `${formatCount(count)} times`;
}

/** @returns `Ana`, `Ana and Bo`, `Ana, Bo and Cleo`; of more than four, the first three and a count. */
export function inWords(names: readonly string[]): string {
  return formatList(names.length > 4 ? [...names.slice(0, 3), `${names.length - 3} more`] : names);
}

/** @returns `3 of 20 calls wait`, `1 of 20 calls waits`, `all 20 calls wait`. */
export function share(count: number, total: number, things: string, [one, many]: readonly [string, string]): string {
  if (count === 0) return `no ${things} ${many}`;
  if (total === 1) return `the only ${things.slice(0, -1)} ${one}`;
  if (count === 2 && total === 2) return `both ${things} ${many}`;
  if (count === total) return `all ${counted(total, things)} ${many}`;
  return `${formatCount(count)} of ${counted(total, things)} ${count === 1 ? one : many}`;
}

/** The same facts, as background: they never make the heading. */
export function aside(read: OutcomeReader): OutcomeReader {
  return (trace, judged) => read(trace, judged).map(({ heading: _, ...fact }) => fact);
}

/** Adds a lesson's goal to its facts if it has no readers, or if the goal is broken and they find no harm. */
export function withGoal(readers: readonly OutcomeReader[], statement: string): OutcomeReader {
  return (trace, judged) => {
    const { verdict, why = 'the run goes wrong' } = judged.goal;
    const notes = readers.flatMap((read) => read(trace, judged));
    const note = topic('goal', statement.replace(/\.$/, ''));
    if (verdict === 'broken' && !notes.some(({ harms }) => harms)) {
      const record = recordOf(trace, judged.goal);
      const harm = record ? harmAt(record, 'broken-rule', `${why}.`) : neverHappens(trace, 'run', `${why}.`);
      return [note.harm([harm], 'no'), ...notes];
    }
    if (readers.length > 0) return notes;
    return [verdict === 'holds' ? note('well', 'yes') : note('open', 'the run can’t tell')];
  };
}
