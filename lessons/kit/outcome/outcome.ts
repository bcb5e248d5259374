import { isComplete } from '../../../core/facts/steps.ts';
import type { Check, Finding } from '../../../core/check/verdict.ts';
import type { Trace } from '../../../core/trace/record.ts';

/** What happened in a run, in a reader's words. Claims say what a lesson expects; this says what came of it. */
export interface RunOutcome {
  /** A short heading: `Ana writes over Bo, at 22 s.` */
  says: string;
  isHarmed: boolean;
  facts: readonly OutcomeFact[];
}

export interface OutcomeFact {
  id: string;
  /** `Late write: yes, at 22 s` */
  says: string;
  /**
   *   harm  damage is done              open   a risk or a delay that did no damage, or the run can't tell
   *   well  the damage didn't happen    plain  neither good nor bad, such as a count
   */
  is: 'harm' | 'well' | 'open' | 'plain';
  /** When it happened or began. */
  atMs?: number;
}

/** A fact, with the sentence that heads the outcome if no other fact matters more. */
export interface OutcomeNote extends OutcomeFact {
  heading?: string;
}

/** What a lesson's own checks found; `unknown` where it has none. */
export type LessonFindings = Record<'goal' | 'inTime', Finding>;

/** Reads the facts of one subject from a trace. Like a check, it may use only the records that `isEvidence` keeps. */
export type OutcomeReader = (trace: Trace, judged: LessonFindings) => OutcomeNote[];

const unknown: Finding = { verdict: 'unknown' };

/** What `whatHappened` needs of a lesson or set. */
interface Described {
  outcome: readonly OutcomeReader[];
  story?: { goal: Check; inTime?: Check };
}

/** @param trace simulated or recorded; it may have only the records that `isEvidence` keeps. */
export function whatHappened({ outcome, story }: Described, trace: Trace): RunOutcome {
  const judged = { goal: story?.goal(trace) ?? unknown, inTime: story?.inTime?.(trace) ?? unknown };
  const notes = outcome.flatMap((read) => read(trace, judged));
  return {
    says: headingOf(notes, isComplete(trace)),
    isHarmed: notes.some(({ is }) => is === 'harm'),
    facts: notes.map(({ heading: _, ...fact }) => fact),
  };
}

function headingOf(notes: readonly OutcomeNote[], isWhole: boolean): string {
  const headed = notes.filter(({ heading }) => heading !== undefined);
  const harm = headed.find(({ is }) => is === 'harm');
  if (harm) return harm.heading!;
  if (!isWhole) return 'No harm so far. The run was stopped early.';
  const open = headed.find(({ is }) => is === 'open');
  // “No harm done” would be too much to say of a run in which something is still amiss.
  if (open) return open.heading!;
  const isJudged = notes.some(({ is }) => is === 'well');
  return [isJudged && 'No harm done.', headed[0]?.heading].filter(Boolean).join(' ') || 'The run is over.';
}
