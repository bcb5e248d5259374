/** The clock functions that code often saves as it loads, as in `const { now } = Date`. */
import timers from 'node:timers/promises';
import { scopeOf, wrap, type ClockReading, type GlobalPatch } from './scope.ts';

function divertClock(owner: object, name: string, fake: (now: ClockReading, ...args: never[]) => unknown): GlobalPatch {
  return wrap<(...args: unknown[]) => unknown>(owner, name, {
    apply(real, self, args: never[]) {
      const now = scopeOf()?.sandbox.readClocks();
      return now ? fake(now, ...args) : real.apply(self, args);
    },
  });
}

const nanosecondsPerMs = 1_000_000n;
const nanosecondsPerS = 1_000_000_000n;

function hrtime({ monotonicMs }: ClockReading, [seconds, nanoseconds]: [number, number] = [0, 0]): [number, number] {
  const elapsed = BigInt(monotonicMs - 1000 * seconds) * nanosecondsPerMs - BigInt(nanoseconds);
  return [Number(elapsed / nanosecondsPerS), Number(elapsed % nanosecondsPerS)];
}

/** Outside the code under test, each gives the real time. */
export const savedClockPatches = (): GlobalPatch[] => [
  divertClock(Date, 'now', ({ dateMs }) => dateMs),
  divertClock(performance, 'now', ({ uptimeMs }) => uptimeMs),
  divertClock(process, 'uptime', ({ uptimeMs }) => uptimeMs / 1000),
  divertClock(process.hrtime, 'bigint', ({ monotonicMs }) => BigInt(monotonicMs) * nanosecondsPerMs),
  divertClock(process, 'hrtime', hrtime),
];

/** The delay of each `AbortSignal.timeout` that is on the real clock. */
export const realTimeoutsMs = new WeakMap<object, number>();

function recordTimeout(name: string, timeoutMsOf: (argument: never) => number): GlobalPatch {
  return wrap<(argument: never) => AbortSignal>(AbortSignal, name, {
    apply(real, self, args: [never]) {
      const signal = real.apply(self, args);
      const timeoutMs = timeoutMsOf(args[0]);
      if (timeoutMs < Infinity) realTimeoutsMs.set(signal, timeoutMs);
      return signal;
    },
  });
}

export const realTimeoutPatches: readonly GlobalPatch[] = [
  recordTimeout('timeout', (delayMs: number) => delayMs),
  recordTimeout('any', (sources: Iterable<AbortSignal>) =>
    Math.min(...Array.from(sources, (source) => realTimeoutsMs.get(source) ?? Infinity)),
  ),
];

/** During a run, a saved copy calls the stand-in that has taken its place. `promisify(setTimeout)` gives this function too. */
export const savedSleepPatch: GlobalPatch = wrap<typeof timers.setTimeout>(timers, 'setTimeout', {
  apply: (real, _, args: Parameters<typeof timers.setTimeout>) => (scopeOf() ? timers.setTimeout : real)(...args),
});
