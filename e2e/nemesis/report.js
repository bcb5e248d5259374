/** What the programs that use zootrope/client print, as `Told` in entry.ts has it. */
const who = process.argv[3];

export const say = (is, more) => process.stdout.write(`${JSON.stringify({ atMs: Date.now(), who, is, ...more })}\n`);

/** Reads the time first: if the process is stopped in between, the belief must not seem later than it was. */
export function sayIfCertain(line, token, isCertain) {
  const atMs = Date.now();
  if (isCertain()) say('certain', { line, token, atMs });
}

/** @returns a function that tells whether the lock's state, or its signal as saved now, says that it is held. */
export function certaintyOf(lock) {
  const { signal } = lock;
  return () => !signal.aborted || lock.state === 'held';
}

export function finish() {
  process.stdin.destroy();
  // Fires only if something else keeps the process alive.
  setTimeout(() => say('lingers', { why: process.getActiveResourcesInfo().join(', ') }), 3000).unref();
}
