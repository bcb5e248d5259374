/** Connects Node's timers to the sandbox's clock. `setImmediate` stays real, since it takes no time. */
import { AsyncResource } from 'node:async_hooks';
import timers, { type TimerOptions } from 'node:timers';
import promises from 'node:timers/promises';
import { describeThrown } from './thrown.ts';
import { divert, type Diverted } from './sandbox.ts';
import type { GlobalPatch } from './scope.ts';

function setTimer(name: 'setTimeout' | 'setInterval') {
  return (
    { sandbox, call, real }: Diverted,
    callback: (...args: unknown[]) => void,
    delayMs: number,
    ...args: unknown[]
  ) => {
    if (typeof callback !== 'function') return real();
    // A fake timer would forget which call set it.
    const context = new AsyncResource('zootrope');
    const fire = () => {
      if (name === 'setTimeout') sandbox.timers.delete(Number(timer));
      try {
        context.runInAsyncScope(callback, timer, ...args);
      } catch (error) {
        sandbox.fail(`your code throws in a timer: ${describeThrown(error)}`);
      }
    };
    // As in Node, a delay that is out of range is 1 ms.
    const timer = sandbox.clock[name](
      fire,
      delayMs >= 1 && delayMs < 2 ** 31 ? delayMs : 1,
    ) as unknown as NodeJS.Timeout;
    const refresh = timer.refresh.bind(timer);
    timer.close = () => {
      // Node's own timers can't be refreshed once they are cleared.
      timer.refresh = () => timer;
      if (sandbox.timers.delete(Number(timer))) sandbox.clock.clearTimeout(Number(timer));
      return timer;
    };
    timer[Symbol.dispose] = () => void timer.close();
    timer.refresh = () => {
      sandbox.timers.set(Number(timer), { timer, isChore: name === 'setInterval' || !call });
      return refresh();
    };
    return timer.refresh();
  };
}

function clearTimer({ sandbox, real }: Diverted, timer: NodeJS.Timeout | number | undefined): void {
  const own = sandbox.timers.get(Number(timer));
  if (own) own.timer.close();
  else real();
}

function sleep(delayMs: number, value: unknown, { signal }: TimerOptions = {}): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    }, delayMs);
    function abort() {
      clearTimeout(timer);
      const error = new Error('The operation was aborted', { cause: signal?.reason });
      reject(Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' }));
    }
    if (signal?.aborted) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  });
}

async function* ticks(_: Diverted, periodMs = 1, value?: unknown, options?: TimerOptions): AsyncGenerator {
  for (let dueMs = Date.now() + periodMs; ; dueMs += periodMs) yield sleep(dueMs - Date.now(), value, options);
}

function timeoutSignal(_: Diverted, delayMs: number): AbortSignal {
  if (!Number.isInteger(delayMs) || delayMs < 0)
    throw new RangeError(`AbortSignal.timeout takes a whole number of milliseconds, not ${delayMs}`);
  const controller = new AbortController();
  const abort = () => controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
  setTimeout(abort, delayMs).unref();
  return controller.signal;
}

export const timerPatches = (): GlobalPatch[] => [
  ...[globalThis, timers].flatMap((owner) => [
    divert(owner, 'setTimeout', setTimer('setTimeout')),
    divert(owner, 'setInterval', setTimer('setInterval')),
    divert(owner, 'clearTimeout', clearTimer),
    divert(owner, 'clearInterval', clearTimer),
  ]),
  divert(promises, 'setTimeout', (_, ...args: Parameters<typeof sleep>) => sleep(...args)),
  divert(promises, 'setInterval', ticks),
  divert(promises.scheduler, 'wait', (_, delayMs: number, options?: TimerOptions) =>
    sleep(delayMs, undefined, options),
  ),
  divert(AbortSignal, 'timeout', timeoutSignal),
];
