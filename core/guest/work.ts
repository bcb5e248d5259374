/** An exercise's `work()`, and the two calls that interrupt the latest one. */

import { startTimer } from './timers.ts';
import { act, current, emit } from './turn.ts';

export async function work(): Promise<string> {
  const { setup, counts, line } = current;
  const result = `${setup.name}’s text (${++counts.jobs})`;
  act({ type: 'beganWork', result });
  await new Promise<void>((finish) => (current.job = { finish, timerId: startTimer(finish, setup.workMs) }));
  emit({ type: 'finishedWork', result }, line);
  return result;
}

/** `work()` then doesn't return, unless it is restarted. */
export function stopWork(): void {
  const { job, pending } = current;
  if (job && pending.delete(`timer-${job.timerId}`)) job.timerId = undefined;
}

/** Work that was stopped takes its full time again. */
export function restartWork(): void {
  const { job, setup } = current;
  if (job) job.timerId ??= startTimer(job.finish, setup.workMs);
}
