import { discard, noteCaught, noteThrown, watched } from './errors.ts';
import { current, enterLine, noteCondition, resumeLine } from './turn.ts';

/** What core/authoring/sandbox/instrument.ts makes the code call. */
export const markers = {
  line: enterLine,
  resume<T>(line: number, value: T): T {
    resumeLine(line);
    return value;
  },
  call<T>(line: number, name: string, lastArgument: T): T {
    resumeLine(line);
    current.call = name;
    return lastArgument;
  },
  condition: noteCondition,
  caught: noteCaught,
  thrown: noteThrown,
  discard,
  discarding(callback: unknown): unknown {
    if (typeof callback !== 'function') return callback;
    return function (this: unknown, ...given: unknown[]): unknown {
      return discard(watched(() => callback.apply(this, given) as unknown));
    };
  },
};
