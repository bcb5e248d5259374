import type { Trace, TraceHeader } from '../trace/record.ts';
import type { Words } from './reading/words.ts';
import { type CallerOrder, callerOrder, activityOf, type Activity, type Cast, castOf } from './views/cast.ts';
import { flightsOf, type Flights } from './views/messages.ts';
import { timersOf, type Timers } from './views/timers.ts';
import { queueOf, type Queue } from '../facts/holdings.ts';
import { sessionsOf, type Sessions } from '../facts/sessions.ts';
import { znodesOf, type Znodes } from '../facts/znodes.ts';

/** A trace, indexed so that views can look up any instant. */
export interface TraceIndex {
  header: TraceHeader;
  cast: Cast;
  sessions: Sessions;
  queue: Queue;
  znodes: Znodes;
  activity: Activity;
  line: CallerOrder;
  flights: Flights;
  timers: Timers;
}

/** @param words for every actor, by address. */
export function indexTrace(trace: Trace, words: Words): TraceIndex {
  return lazyObject<TraceIndex>({
    header: () => trace.header,
    cast: () => castOf(trace),
    sessions: () => sessionsOf(trace),
    queue: () => queueOf(trace),
    znodes: () => znodesOf(trace),
    activity: () => activityOf(trace, words),
    line: ({ activity, cast }) => callerOrder(activity, cast),
    flights: ({ cast }) => flightsOf(trace, cast),
    timers: () => timersOf(trace),
  });
}

type Parts<T> = { [Name in keyof T]: (all: T) => T[Name] };

/** Computes each property on first access and caches it: a figure needs few of them, and a trace may be long. */
function lazyObject<T extends object>(parts: Parts<T>): T {
  const all = {} as T;
  for (const name of Object.keys(parts) as (keyof T)[])
    Object.defineProperty(all, name, {
      enumerable: true,
      configurable: true,
      get() {
        const value = parts[name](all);
        Object.defineProperty(all, name, { value, enumerable: true });
        return value;
      },
    });
  return all;
}
