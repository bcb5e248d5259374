import type { Harm } from '../../../core/analysis/check/harm.ts';
import { isComplete, oncePerTrace } from '../../../core/analysis/facts/steps.ts';
import type { Check, Finding } from '../../../core/analysis/check/verdict.ts';
import { capitalize } from '../../../core/text/sentence.ts';
import type { Trace } from '../../../core/trace/record.ts';

/** What happened in a run, in a reader's words. Claims say what a lesson expects; this says what came of it. */
export interface RunOutcome {
  /** A short heading: `Ana writes over Bo, at 22 s.` */
  says: string;
  /** The same in two parts, of which the first names the harm and is empty if there is none. */
  parts: readonly [harm: string, rest: string];
  isHarmed: boolean;
  /** In the order of their records. */
  harms: readonly Harm[];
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
  /** Its clauses, which are joined with commas. For harm, Explore highlights the first. */
  heading?: readonly string[];
  /** Every occurrence, if the fact is harm. */
  harms?: readonly Harm[];
}

/** What a lesson's own checks found; `unknown` where it has none. */
export type LessonFindings = Record<'goal' | 'inTime', Finding>;

/** Reads the facts of one subject from a trace. Like a check, it may use only the records that `isEvidence` keeps. */
export type OutcomeReader = (trace: Trace, judged: LessonFindings) => OutcomeNote[];

const unknown: Finding = { verdict: 'unknown' };

/** What `whatHappened` needs of a lesson or set. */
interface Described {
  outcome: readonly OutcomeReader[];
  story?: { goal: Check; work: Check; inTime?: Check };
}

const outcomesOf = oncePerTrace(() => new Map<Described, RunOutcome>());

/** Judges a run, once for all of its views. @param trace simulated or recorded; it may have only the records that `isEvidence` keeps. */
export function whatHappened(model: Described, trace: Trace): RunOutcome {
  const known = outcomesOf(trace);
  return known.get(model) ?? known.set(model, judge(model, trace)).get(model)!;
}

function judge({ outcome, story }: Described, trace: Trace): RunOutcome {
  const judged = { goal: story?.goal(trace) ?? unknown, inTime: story?.inTime?.(trace) ?? unknown };
  const read = outcome.flatMap((reader) => reader(trace, judged));
  const notes = [...read, ...undoneWork(story?.work, trace, read)];
  const harms = notes.flatMap((note) => note.harms ?? []).sort((a, b) => a.seq - b.seq);
  const parts = headingOf(notes, isComplete(trace));
  return {
    says: parts.join(''),
    parts,
    isHarmed: harms.length > 0,
    harms,
    facts: notes.map(({ heading: _, harms: __, ...fact }) => fact),
  };
}

/** Keeps a run from being called harmless unless its work was done. Other notes that find fault with it say more. */
function undoneWork(work: Check | undefined, trace: Trace, notes: readonly OutcomeNote[]): OutcomeNote[] {
  const isFaulted = notes.some(({ is, heading }) => is === 'harm' || (is === 'open' && heading));
  if (!work || isFaulted || !isComplete(trace)) return [];
  const { verdict, why = 'the work is not done' } = work(trace);
  if (verdict === 'holds') return [];
  const [answer, heading] =
    verdict === 'broken' ? ['no', why] : ['can’t tell', 'the run can’t tell if the work is done'];
  return [{ id: 'work', says: `Work done: ${answer}`, is: 'open', heading: [`${heading}.`] }];
}

function headingOf(notes: readonly OutcomeNote[], isWhole: boolean): RunOutcome['parts'] {
  const headed = notes.filter(({ heading }) => heading !== undefined);
  const [harm, ...rest] = headed.find(({ is }) => is === 'harm')?.heading ?? [];
  if (harm === undefined) return ['', harmlessHeading(notes, headed, isWhole)];
  return rest.length === 0 ? [capitalize(harm), ''] : [`${capitalize(harm)},`, ` ${rest.join(', ')}`];
}

function harmlessHeading(notes: readonly OutcomeNote[], headed: readonly OutcomeNote[], isWhole: boolean): string {
  const sentence = (note?: OutcomeNote) => capitalize(note?.heading?.join(', ') ?? '');
  if (!isWhole) return 'No harm so far. The run was stopped early.';
  const open = headed.find(({ is }) => is === 'open');
  // “No harm done” would be too much to say of a run in which something is still amiss.
  if (open) return sentence(open);
  const isJudged = notes.some(({ is }) => is === 'well');
  return [isJudged && 'No harm done.', sentence(headed[0])].filter(Boolean).join(' ') || 'The run is over.';
}
