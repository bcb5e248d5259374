/** `sleep`, `timeout`, and the usual timers. */

import { namedError } from '../errors.ts';
import { timerGlobals } from '../timers.ts';
import { parseDelay, validCallback } from './arguments.ts';
import { drawn } from './calls.ts';
import { optionalLabel } from './labels.ts';
import { after, assertRunning, inScope, mark, nextId, running } from './process.ts';
import { keepUntimedTask, promiseOf, startTask } from './tasks.ts';

export const timeoutError = (): Error => drawn(namedError('TimeoutError', 'timed out'));

export function sleep(time: unknown, label?: unknown): Promise<void> {
  assertRunning('sleep()');
  const id = nextId();
  const forMs = time === Infinity ? null : parseDelay(time);
  mark({ is: 'sleeps', id, forMs, label: optionalLabel(label) });
  const woken =
    forMs === null
      ? keepUntimedTask('parked', new Promise<void>(() => {}))
      : new Promise<void>((resolve) => after(forMs, resolve, id)).then(() => mark({ is: 'woke', id }));
  running().turn.sleeps.add(woken);
  return woken;
}

export function timeout(time: unknown, given: unknown): Promise<unknown> {
  assertRunning('timeout()');
  const work = given instanceof Promise ? () => given : validCallback(given, "await timeout('2s', () => api.get())");
  if (time === Infinity) return keepUntimedTask('parked', promiseOf(work));
  const { scope, pending, turn } = running();
  const id = nextId();
  const afterMs = parseDelay(time);
  const inner = { ...scope, timeouts: [...(scope.timeouts ?? []), id] };
  const alreadyMade = turn.calls.get(given);
  if (alreadyMade) alreadyMade.scope = inner;
  return new Promise((resolve, reject) => {
    const expire = (): void => {
      mark({ is: 'timedOut', id, afterMs });
      reject(timeoutError());
    };
    after(afterMs, expire, id);
    void inScope(inner, () => promiseOf(work))
      .then(resolve, reject)
      .then(() => pending.delete(id));
  });
}

/** These also accept `'2s'`, and their callbacks are tasks. */
const timer =
  (name: 'setTimeout' | 'setInterval') =>
  (given: unknown, time?: number | string, ...values: unknown[]): number => {
    assertRunning(`${name}()`);
    const callback = validCallback(given, `${name}(() => { … }, 2000)`);
    const { timeouts: _, attempt: __, ...scope } = running().scope;
    const ms = typeof time === 'string' ? parseDelay(time) : (time ?? 0);
    if (ms >= 2 ** 31) throw new TypeError(`${name}() can wait at most 24 days. Use sleep()`);
    return timerGlobals[name](() => startTask(() => callback(...values), scope), ms);
  };

export const designTimers = {
  setTimeout: timer('setTimeout'),
  setInterval: timer('setInterval'),
  setImmediate: (callback: unknown, ...values: unknown[]): number => timer('setTimeout')(callback, 0, ...values),
};
