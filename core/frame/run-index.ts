import type { Trace, TraceHeader } from '../trace/record.ts';
import { type Cast, castOf } from './stage/cast.ts';
import { queueOf, type Queue } from '../facts/holdings.ts';
import { sessionsOf, type Sessions } from '../facts/sessions.ts';
import { znodesOf, type Znodes } from './views/znode-tree.ts';

/** What lanes look up in a trace. Separate from `TraceIndex`, so that pages that only draw figures load less code. */
export interface RunIndex {
  header: TraceHeader;
  cast: Cast;
  sessions: Sessions;
  queue: Queue;
  znodes: Znodes;
}

type Parts<T> = { [Name in keyof T]: (all: T) => T[Name] };

export function indexRun(trace: Trace): RunIndex {
  return whenAsked<RunIndex>(partsOfRun(trace));
}

export function partsOfRun(trace: Trace): Parts<RunIndex> {
  return {
    header: () => trace.header,
    cast: () => castOf(trace),
    sessions: () => sessionsOf(trace),
    queue: ({ sessions, znodes }) => queueOf(trace, sessions, znodes),
    znodes: ({ sessions }) => znodesOf(trace, sessions),
  };
}

/** Computes each property on first access and caches it: a figure needs few of them, and a trace may be long. */
export function whenAsked<T extends object>(parts: Parts<T>): T {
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
