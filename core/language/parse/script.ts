import type { Action } from './actions.ts';
import type { ScriptEvent, Counter } from './events.ts';
import type { Settings } from './settings.ts';
import type { FaultSentence } from './faults.ts';

/** What a text says, once every line of it is understood. */
export interface Script {
  title?: string;
  declarations: readonly Declaration[];
  settings: Settings;
  /** In which line each setting stands. */
  lines: Partial<Record<keyof Settings, number>>;
  faults: readonly ScheduledFault[];
  expects: readonly Expectation[];
}

/** Who does what, or what a thing is like. */
export interface Declaration {
  line: number;
  /** The whole line. */
  text?: string;
  names: readonly string[];
  /** Of `20 workers`, who are called `worker-1` and so on. */
  isCrowd: boolean;
  /** When they begin, where that is said. */
  atMs?: number;
  actions: readonly Action[];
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

/** So many of a thing; so many times; or that something happens, never does, or is so all the time. */
export type Assertion = (
  | { counter: Counter; least: number; most: number }
  | { event: ScriptEvent; least: number; most: number }
  | { event: ScriptEvent; how: 'ever' | 'never' | 'always' }
) & { bound?: Bound };

/** What part of the run a claim is about. */
export interface Bound {
  is: 'before' | 'after' | 'at';
  than: { atMs: number } | { after: ScriptEvent };
}

/** What is wrong with a line, and what it would be if it were right. */
export interface Diagnostic {
  /** From 1. */
  line: number;
  message: string;
  /** The whole line, as it would be understood. */
  suggestion?: string;
  /** That is to take the place of the whole text. */
  replacesText?: boolean;
  /** It asks for something that a text can't have. */
  isAbsent?: boolean;
  /** Somebody does something else than the others, and has nothing to do with them. */
  isApart?: boolean;
  /** It is about something else altogether. Of several such, the lowest says most of the text. */
  rank?: number;
  /** What was found wrong on the way to the offer. */
  also?: readonly string[];
  /** What has to be said with the offer, for it leaves something out, adds an example or had to reckon. `says` has it as well. */
  note?: string;
}

/** Thrown while a line is read. */
export class Slip extends Error {
  readonly suggestion?: string;
  constructor(message: string, suggestion?: string) {
    super(message);
    if (suggestion !== undefined) this.suggestion = suggestion;
  }
}
