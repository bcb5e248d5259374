import type { Trace, TraceHeader } from '../../trace/record.ts';
import { type ViewCast, castOf } from './participants.ts';
import { flightsOf, type Flights } from './messages.ts';
import { timersOf, type Timers } from './timers.ts';

/** A trace, indexed so that a page can look up what may happen next at any instant. */
export interface TraceIndex {
  header: TraceHeader;
  cast: ViewCast;
  flights: Flights;
  timers: Timers;
}

export function indexTrace(trace: Trace): TraceIndex {
  const cast = castOf(trace);
  return { header: trace.header, cast, flights: flightsOf(trace, cast), timers: timersOf(trace) };
}
