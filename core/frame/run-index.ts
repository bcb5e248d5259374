import type { Trace, TraceHeader } from '../trace/record.ts';
import { type Cast, castOf } from './stage/cast.ts';
import { queueOf, type Queue } from '../facts/holdings.ts';
import { sessionsOf, type Sessions } from '../facts/sessions.ts';
import { znodesOf, type Znodes } from '../facts/znodes.ts';

/** The facts that views look up in a trace. */
export interface RunIndex {
  header: TraceHeader;
  cast: Cast;
  sessions: Sessions;
  queue: Queue;
  znodes: Znodes;
}

type Parts<T> = { [Name in keyof T]: (all: T) => T[Name] };

export function partsOfRun(trace: Trace): Parts<RunIndex> {
  return {
    header: () => trace.header,
    cast: () => castOf(trace),
    sessions: () => sessionsOf(trace),
    queue: () => queueOf(trace),
    znodes: () => znodesOf(trace),
  };
}

/** Computes each property on first access and caches it: a figure needs few of them, and a trace may be long. */
export function lazyObject<T extends object>(parts: Parts<T>): T {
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
