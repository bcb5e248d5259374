/** The longest that a timer of Node's can be set to; beyond, it rings at once. */
const mostMs = 2 ** 31 - 1;

/**
 * Wakes the policies when a wait is over, and keeps the process alive only while somebody waits for an answer.
 *
 * @param ring may be called too early, and then sets it again: put off, it is left as it was, since nearly every call does that.
 * @returns sets it: for an instant on the clock `now`, or for none.
 */
export function policyAlarm(
  now: () => number,
  ring: () => void,
): (dueMs: number | undefined, isAwaited: boolean) => void {
  let timer: NodeJS.Timeout | undefined;
  let ringsAtMs = Infinity;

  function rings(): void {
    [timer, ringsAtMs] = [undefined, Infinity];
    ring();
  }

  return (dueMs = Infinity, isAwaited) => {
    if (dueMs < ringsAtMs) {
      clearTimeout(timer);
      ringsAtMs = dueMs;
      timer = setTimeout(rings, Math.min(mostMs, Math.max(0, Math.ceil(dueMs - now()))));
    }
    if (dueMs < Infinity && isAwaited) timer?.ref();
    else timer?.unref();
  };
}
