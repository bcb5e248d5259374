import type { SimulatedClock } from 'xstate';
import { clock, timerDelay } from '../wire/clock.ts';

export type ActorClock = Pick<SimulatedClock, 'now' | 'setTimeout' | 'clearTimeout'>;

let mockedDateMs: number | undefined;
let mockedTotalMs = 0;

/** @returns how far `node:test` has advanced its mock `Date`. Unlike other fake timers, it leaves `performance.now` alone. */
export function mockedMs(): number {
  const dateMs = 'isMock' in Date ? Date.now() : undefined;
  if (dateMs !== undefined) mockedTotalMs += Math.max(0, dateMs - (mockedDateMs ?? dateMs));
  mockedDateMs = dateMs;
  return mockedTotalMs;
}

/** A real timer fires at most this early. */
const timerSlackMs = 2;

/**
 * The time of one stack of policies, and the alarm that wakes them.
 *
 * @param wake may be called early: nearly every call postpones the deadline, so a later deadline leaves the timer as it is.
 */
export function policyClock(wake: () => void) {
  const elapsedMs = clock();
  const realNow = () => elapsedMs() + mockedMs();
  let followed: ActorClock | undefined;
  let offsetMs = -mockedMs();
  let timer: NodeJS.Timeout | number | undefined;
  let firesAtMs = Infinity;
  /** A test may replace the timers, and a fake timer of an earlier test never fires. */
  let setBy: unknown;
  const now = () => offsetMs + (followed?.now() ?? realNow());

  function clear(): void {
    if (timer !== undefined) (followed ?? globalThis).clearTimeout(timer as number);
    [timer, firesAtMs] = [undefined, Infinity];
  }

  function fire(dueMs: number): void {
    // A fake timer has fired although the clock stood still, so the clock catches up.
    if (dueMs - now() > timerSlackMs) offsetMs += Math.ceil(dueMs - now());
    clear();
    wake();
  }

  return {
    now,
    isRealTime: (): boolean => followed === undefined,
    /** Continues on another clock, or in real time. Limitation: calls that are under way move to it too. */
    follow(next: ActorClock | undefined): void {
      if (next === followed) return;
      clear();
      offsetMs = Math.ceil(now() - (next?.now() ?? realNow()));
      followed = next;
    },
    /** @param isAwaited whether the alarm keeps the process alive. */
    setAlarm(dueMs = Infinity, isAwaited = false): void {
      if (dueMs < firesAtMs || (dueMs < Infinity && setBy !== globalThis.setTimeout)) {
        clear();
        firesAtMs = dueMs;
        setBy = globalThis.setTimeout;
        const delayMs = timerDelay(dueMs - now());
        const endsAtMs = now() + delayMs;
        timer = (followed ?? globalThis).setTimeout(() => fire(endsAtMs), delayMs);
      }
      // A browser's timer is a number, and keeps nothing alive.
      if (typeof timer !== 'object' || followed) return;
      if (dueMs < Infinity && isAwaited) timer.ref();
      else timer.unref();
    },
  };
}
