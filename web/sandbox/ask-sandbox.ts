import { ask, type LazyWorker } from '../worker.ts';

/** QuickJS can't interrupt a loop inside a built-in. One honest run of a crowd can take 3 s. */
const maxSilenceMs = 8000;

export class StuckError extends Error {
  override message = `We stopped your code, because one run took more than ${maxSilenceMs / 1000} s.`;
}

/**
 * `ask` for a worker that runs a reader's code. The clock starts at the first reply, so downloads don't count.
 *
 * @throws {StuckError} after terminating a worker that has stopped replying.
 */
export async function* askSandbox<Job, Reply>(
  worker: LazyWorker<Job, Reply>,
  job: Job,
  signal: AbortSignal,
): AsyncGenerator<Reply, void> {
  let watchdog: ReturnType<typeof setTimeout> | undefined;
  let stuck: StuckError | undefined;
  function giveUp(): void {
    stuck = new StuckError();
    worker.stop();
  }
  try {
    for await (const reply of ask(worker, job, signal)) {
      clearTimeout(watchdog);
      watchdog = setTimeout(giveUp, maxSilenceMs);
      yield reply;
    }
  } catch (error) {
    throw stuck ?? error;
  } finally {
    clearTimeout(watchdog);
  }
}
