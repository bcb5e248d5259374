/** A listing is the code that a box shows for its machines. A lesson has its listings in its folder `code`. */

import { type Step, stepsOf } from '../../../../analysis/facts/steps.ts';
import type { Status } from '../../stage.ts';
import type { Instant } from '../../track.ts';
import type { Actors } from '../../../../kernel/actor.ts';
import type { MachineId, QualifiedState, StateOf } from '../../../../machines/catalogue.ts';
import type { Feed, Stream } from '../../../../trace/feed.ts';
import type { Trace } from '../../../../trace/record.ts';
import { addressOf } from '../actors.ts';
import type { Cast } from '../cast.ts';
import { picked } from '../open-tracks.ts';

/** The machines behind one box. */
export interface Program {
  /** The actors of this box. */
  own: Actors;
  /** All actors of the run. */
  actors: Actors;
  /** Used to blame a line. The trace of an open run has no records. */
  trace: Trace;
}

export interface ProgramCode {
  /** The machine that it is about. Another machine's line takes precedence, since that machine works for this one. */
  main: string;
  lines: readonly ListingLine[];
  /** JavaScript by default. */
  language?: 'python' | undefined;
  /** What the lines are, if they aren't code. */
  title?: string;
}

/** @returns undefined if it has no code for these machines. */
export type ChooseCode = (program: Program) => ProgramCode | undefined;

export interface ListingLine {
  text: string;
  /** The states in which it is current, substates included: `lockHolder:calling.writing`. */
  at?: readonly QualifiedState[];
  /**
   * Narrows `at` to some steps. The line then stays current until the state changes or another line is chosen.
   * @param moves how many earlier steps of the machine had an effect or set a timer.
   * @param recorded the latest of each value that the machine records.
   */
  when?: (step: Step, moves: number, recorded: Step['values']) => boolean;
  /** The value that is shown beside the line, at each record that changes the value. */
  values?: LineValues;
  /** Looks for the harm that a known flaw of this line does. */
  flaw?: () => Blame | undefined;
}

export type LineValues = (feed: Feed, cast: Cast) => Stream<ValueChange>;

export interface ValueChange {
  from: Instant;
  /** Null clears the value. Without a text, it changes only the look of the value that is there. */
  value: (Partial<Status> & Pick<Status, 'tone'>) | null;
}

export const stale = { tone: 'waits', isFalse: true } as const;

export interface Blame {
  from: Instant;
  /** At most 22 characters. */
  note: string;
}

/** @returns the steps of the program's first actor that runs this machine. */
export function ownSteps({ own, trace }: Program, machine: MachineId): readonly Step[] {
  const address = addressOf(own, machine);
  // A bare address, such as `store`, also names the machines of other participants.
  return address === undefined ? [] : stepsOf(trace, address).filter(({ actor }) => actor === address);
}

/** @returns these states of a machine, in the form that `ListingLine.at` takes. */
export function states<Id extends MachineId>(machine: Id, ...names: StateOf<Id>[]): QualifiedState[] {
  return names.map((name) => `${machine}:${name}` as QualifiedState);
}

/** @param read returns the text that a step sets, null if it clears the value, and undefined if it leaves it alone. */
export function valuesIn(
  { own }: Program,
  machine: MachineId,
  read: (step: Step) => string | null | undefined,
): LineValues {
  return (feed) =>
    picked(feed.steps(addressOf(own, machine) ?? ''), (step) => {
      const text = read(step);
      return text === undefined ? undefined : { from: step, value: text === null ? null : { text, tone: 'calls' } };
    });
}

export function blameAt(from: Instant | undefined, note: string): Blame | undefined {
  return from && { from, note };
}
