/** Real time, even in a test that has installed fake timers. */

/** The fakes of Jest, Vitest and Sinon lead to their clock, which keeps each original under its name with an underscore. */
function unfaked<Original>(found: Original, name: string): Original {
  return (found as { clock?: Record<string, Original> } | undefined)?.clock?.[`_${name}`] ?? found;
}

const hrtime = unfaked((globalThis as { process?: NodeJS.Process }).process?.hrtime, 'hrtime')!;
const repeat = unfaked(globalThis.setInterval, 'setInterval');
const stopRepeating = unfaked(globalThis.clearInterval, 'clearInterval');

/** Milliseconds on the monotonic clock that all processes of a host share, to the microsecond. */
export function hostNowMs(): number {
  const [seconds, nanoseconds] = hrtime();
  return (seconds * 1e6 + Math.floor(nanoseconds / 1000)) / 1000;
}

/** Calls a function periodically, without keeping the process alive. @returns a function that stops the calls. */
export function every(periodMs: number, action: () => void): () => void {
  const timer = repeat(action, periodMs);
  // In a simulated browser, such as jsdom, a timer is a number.
  (timer as Partial<NodeJS.Timeout>).unref?.();
  return () => stopRepeating(timer);
}
