import { flightsBetween, type Flight } from '../stage/messages.ts';
import type { StateMark } from '../reading/words.ts';
import { spans } from '../reading/timeline.ts';
import type { TraceIndex } from '../trace-index.ts';

/** A stretch of one state in a lane. */
export interface Bar {
  fromMs: number;
  toMs: number;
  mark: StateMark;
  word: string;
}

export interface LaneWindow {
  /** For each name, what it did when. Being idle and being done leave a lane empty. */
  lanes: { name: string; bars: Bar[] }[];
  /** Messages between those who have a lane. */
  flights: Flight[];
}

/** @param names of those who have a lane. */
export function windowOf(
  { activity, flights, cast }: TraceIndex,
  names: readonly string[],
  fromMs: number,
  toMs: number,
): LaneWindow {
  const barsOf = (name: string): Bar[] => {
    const line = activity.get(name);
    return (line ? spans(line, cast.endMs) : [])
      .filter((span) => span.toMs >= fromMs && span.fromMs <= toMs)
      .map(({ value, ...span }) => ({ ...span, ...value }))
      .filter(({ mark }) => mark !== 'idle' && mark !== 'done');
  };
  return {
    lanes: names.map((name) => ({ name, bars: barsOf(name) })),
    flights: flightsBetween(flights, fromMs, toMs).filter(
      ({ from, to, background }) => !background && names.includes(from) && names.includes(to),
    ),
  };
}
