import type { Interval } from '../../facts/steps.ts';
import { flightsBetween, type Flight } from './messages.ts';
import type { StateWords } from '../reading/words.ts';
import { spans } from '../reading/timeline.ts';
import type { TraceIndex } from '../trace-index.ts';

/** An interval in which a lane's participant stays in one state. */
export type Bar = Interval & StateWords;

export interface LaneWindow {
  /** Each participant's states over time. Idle and done aren't drawn. */
  lanes: { name: string; bars: Bar[] }[];
  /** Messages whose sender and recipient both have a lane. */
  flights: Flight[];
}

/** @param names the participants that have a lane. */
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
