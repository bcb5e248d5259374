import type { Trace } from '../trace/record.ts';
import type { Words } from './reading/words.ts';
import { partsOfRun, lazyObject, type RunIndex } from './run-index.ts';
import { type CallerOrder, callerOrder } from './stage/cast.ts';
import { activityOf, type Activity } from './stage/activity.ts';
import { flightsOf, type Flights } from './stage/messages.ts';
import { livesOf, type Lives } from './views/statechart-life.ts';

/** A trace, indexed so that views can look up any instant. */
export interface TraceIndex extends RunIndex {
  activity: Activity;
  line: CallerOrder;
  flights: Flights;
  lives: Lives;
}

/** @param words for every actor, by address. */
export function indexTrace(trace: Trace, words: Words): TraceIndex {
  return lazyObject<TraceIndex>({
    ...partsOfRun(trace),
    activity: () => activityOf(trace, words),
    line: ({ activity, cast }) => callerOrder(activity, cast),
    flights: ({ cast }) => flightsOf(trace, cast),
    lives: () => livesOf(trace),
  });
}
