import type { Action } from './actions.ts';
import type { ScriptEvent, Counter } from './events.ts';
import type { Settings } from './settings.ts';
import type { FaultSentence } from './faults.ts';

/** The syntax tree of a text. */
export interface Script {
  /** The callers are somebody's own code. Several may then pay, and a bank may fail or throttle. */
  isOwnCode?: true;
  title?: string;
  declarations: readonly Declaration[];
  settings: Settings;
  /** The line of each setting. */
  lines: Partial<Record<keyof Settings, number>>;
  faults: readonly ScheduledFault[];
  expects: readonly Expectation[];
  notes?: readonly Note[];
  /** By id, the names that aren't plain lower-case words. Everything else in a script has only ids. */
  spellings?: ReadonlyMap<string, Spelling>;
  warnings?: readonly LineWarning[];
  /** Numbers that could mean two things. A stored text with one must still be drawn, so it runs, but gets no verdict. */
  ambiguities?: readonly { line: number; says: string; advice: string }[];
}

/** The author's remark on an instant. It is shown, and has no effect on the run. */
export interface Note {
  atMs: number;
  text: string;
}

export interface Spelling {
  name: string;
  isQuoted: boolean;
  /** It follows “the”. */
  hasArticle: boolean;
}

/** Something that the author should look at, but that fails nothing. */
export interface LineWarning {
  line: number;
  code:
    | 'ambiguous-name'
    | 'stale-verdict'
    | 'stale-picture'
    | 'unknown-attribute'
    | 'depends-on-seed'
    | 'not-at-risk'
    | 'depends-on-library';
  says: string;
}

/** Who does what (`ana takes /lock`), or a property of a resource (`the report checks tokens`). */
export interface Declaration {
  line: number;
  /** The whole line. */
  text?: string;
  names: readonly string[];
  /** True for `20 workers`, who are named `worker-1` and so on. */
  isCrowd: boolean;
  /** When they start, if the line says. */
  atMs?: number;
  actions: readonly Action[];
  /** Each action in the author's words. */
  clauses: readonly string[];
}

export type Trigger = { atMs: number } | { after: ScriptEvent; byMs: number };

export interface ScheduledFault {
  line: number;
  text: string;
  when: Trigger;
  fault: FaultSentence;
}

export interface Expectation {
  line: number;
  text: string;
  claim: Assertion;
}

/** A range for a counter, a range for how often an event occurs, or that an event occurs ever, never or always. */
export type Assertion = CountAssertion | FrequencyAssertion | EventAssertion;
export type CountAssertion = { counter: Counter; least: number; most: number; bound?: Bound };
export type FrequencyAssertion = { event: ScriptEvent; least: number; most: number; bound?: Bound };
export type EventAssertion = { event: ScriptEvent; how: 'ever' | 'never' | 'always'; bound?: Bound };

export const isAboutRecovery = (claim: Assertion): boolean => 'event' in claim && claim.event.does === 'recover';

/** A service that is slow or fails counts too. */
export function hasFault({ faults, declarations }: Script): boolean {
  return (
    faults.length > 0 || declarations.some(({ actions }) => actions.some(({ does }) => serviceFaults.includes(does)))
  );
}

/** The actions of a service that count as faults. */
export const serviceFaults: readonly Action['does'][] = ['last', 'fail', 'failNext'];

/** Limits an assertion to a part of the run. */
export interface Bound {
  is: 'before' | 'after' | 'at';
  than: { atMs: number } | { after: ScriptEvent };
  /** With `at`: all who have done it by then count. */
  isUpTo?: boolean;
}

/** The events that a fault waits for, or that an expectation is about or bounded by. */
export function eventsIn(statement: ScheduledFault | Expectation): ScriptEvent[] {
  if ('when' in statement) return 'after' in statement.when ? [statement.when.after] : [];
  const { claim } = statement;
  const limit = claim.bound?.than;
  return [...('event' in claim ? [claim.event] : []), ...(limit && 'after' in limit ? [limit.after] : [])];
}
