import type { Axis } from '../timeline/axis.ts';
import type { Arrow, Cells, Lane, Mark, Tone } from '../timeline/timeline.ts';
import type { StageSession } from '../stage/stage.ts';

/** The timeline under a stage. `finished-strip.ts` makes it from a finished run, and `live-strip.ts` from an open one. */
export interface Strip {
  period: Omit<Axis, 'left' | 'right'>;
  /** Nothing later is drawn, except what is already due. */
  seenMs: number;
  /** Where the cursor comes to rest. Labels stand aside if they can. */
  restMs?: number;
  /** The most important first, since a low strip leaves out the last. */
  rows: readonly StripRow[];
  /** If rows are left out, the last one that is drawn says how many. */
  countsRest?: boolean | undefined;
  /** It stands under the rows, and is never left out. */
  graph?: StripRow | undefined;
  arrows?: readonly Arrow[];
  pressesMs?: readonly number[];
  /** Each gets a tick on the axis, to which the pointer snaps. */
  stepsMs?: readonly number[] | undefined;
  /** The reader has gone back to here, and their next press would replace what follows. */
  rewoundToMs?: number | undefined;
}

export type StripRow = { id: string; name: string; short: string } & (
  | BarsRow
  | StackRow
  | CountRow
  | CallsRow
  | SessionsRow
  | { kind: 'cells'; cells: Cells }
);

export interface BarsRow {
  kind: 'bars';
  bars: StripBar[];
  marks: StripMark[];
}

export interface StripBar {
  fromMs: number;
  toMs: number;
  tone: Tone;
  /** The first that fits is written on it. */
  labels: string[];
  /** A fault. */
  isHatched?: boolean;
  /** A doubt or a false belief. */
  isDashed?: boolean;
  isWait?: boolean;
  /** A timer that is set, and has yet to fire. */
  isDue?: boolean;
}

export interface StripMark extends Pick<Mark, 'atMs' | 'tone'> {
  look: Mark['look'] | 'diamond';
  isLarge?: boolean;
}

export interface StackRow extends Pick<Lane, 'rows' | 'spans' | 'marks'> {
  kind: 'stack';
  /** Where its spans are columns: those of the reader's previous run. */
  ghost?: Lane['spans'] | undefined;
}

export interface CountRow extends Pick<Lane, 'stairs' | 'limit' | 'marks'> {
  kind: 'count';
  /** The count at its upper edge. */
  most: number;
  /** The same count in the reader's previous run. */
  ghost?: Lane['stairs'] | undefined;
}

export interface CallsRow {
  kind: 'calls';
  calls: StripCalls;
  retriesMs: readonly number[];
  /** Another run with the same presses. */
  ghost?: { label: string; calls: StripCalls | undefined } | undefined;
}

export interface StripCalls {
  /**
   * Those that go out over the wire. Against a `capacity` they are load, and count in the second in which they were sent.
   * Otherwise they count when they end, so that no failure stands before its cause.
   */
  seconds: (Record<'answered' | 'failed' | 'pending', number> | undefined)[];
  /** Those that a breaker refuses, by the second. */
  refused: (number | undefined)[];
  /** How many calls a second the service can answer when it is healthy. */
  capacity?: number;
}

export interface SessionsRow {
  kind: 'sessions';
  timeoutMs: number;
  all: readonly StageSession[];
}

/** `The report (on disk)` becomes `Report`. */
export function shortName(name: string): string {
  return name.replace(/ \(.*\)$/, '').replace(/^(?:The|Your|\d+) (\p{Ll})/u, (_, first: string) => first.toUpperCase());
}
