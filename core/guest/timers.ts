import { runCallback } from './errors.ts';
import { countCall, current, emit, type GuestTimer } from './turn.ts';

type Callback = (...values: unknown[]) => unknown;

/** As in Node, a delay that isn't between 1 and 2³¹ − 1 is a millisecond. */
export function startTimer(callback: () => unknown, delayMs = 0, id = ++current.counts.ids): number {
  countCall();
  current.pending.set(`timer-${id}`, () => runCallback(callback));
  emit({ type: 'work', id: `timer-${id}`, forMs: delayMs >= 1 && delayMs < 2 ** 31 ? Math.floor(delayMs) : 1 });
  return id;
}

export function sleep(delayMs?: number): Promise<void> {
  return new Promise((resolve) => startTimer(resolve, delayMs));
}

/** A timer keeps its first id when it is refreshed, but waits under a new one, since the old wait can't be called off. */
function setTimer(callback: () => unknown, delayMs?: number, repeats = false): number {
  const fire = (): unknown => {
    if (repeats) startTimer(fire, delayMs, timer.waitId);
    return callback();
  };
  const start = (): number => startTimer(fire, delayMs);
  const timer = { start, waitId: start(), hasRef: true };
  current.timers.set(timer.waitId, timer);
  return timer.waitId;
}

function clearTimer(id: unknown): void {
  current.pending.delete(`timer-${current.timers.get(Number(id))?.waitId}`);
  current.timers.delete(Number(id));
}

const timerMethod = (change: (timer: GuestTimer, id: number) => unknown) =>
  function (this: number): number {
    const timer = current.timers.get(this);
    if (timer) change(timer, this);
    return this;
  };

/** For `Number.prototype`: a timer is a number, as in a browser, and has the methods that it has in Node. */
export const timerMethods = {
  ref: timerMethod((timer) => (timer.hasRef = true)),
  unref: timerMethod((timer) => (timer.hasRef = false)),
  close: timerMethod((_, id) => clearTimer(id)),
  refresh: timerMethod((timer) => {
    current.pending.delete(`timer-${timer.waitId}`);
    timer.waitId = timer.start();
  }),
  hasRef(this: number): boolean {
    return current.timers.get(this)?.hasRef ?? true;
  },
};

export const timerGlobals = {
  sleep,
  setTimeout: (callback: Callback, delayMs?: number, ...values: unknown[]): number =>
    setTimer(() => callback(...values), delayMs),
  setImmediate: (callback: Callback, ...values: unknown[]): number => setTimer(() => callback(...values)),
  setInterval: (callback: Callback, delayMs?: number, ...values: unknown[]): number =>
    setTimer(() => callback(...values), delayMs, true),
  clearTimeout: clearTimer,
  clearImmediate: clearTimer,
  clearInterval: clearTimer,
  queueMicrotask: (callback: Callback): void => void Promise.resolve().then(() => runCallback(callback)),
};
