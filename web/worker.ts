/**
 * The one way to call a worker. The page describes it with `createWorker` and sends jobs with `ask`; the worker's script calls `onJob`.
 *
 *   page ── { id, job } ──▶ worker
 *        ◀─ { id, kind: 'reply' }, any number of times
 *        ◀─ { id, kind: 'done' }, perhaps with a last reply, or { id, kind: 'error' }
 */

type Outcome<Reply> =
  | { kind: 'reply'; reply: Reply }
  | { kind: 'done'; reply: Reply | undefined }
  | { kind: 'stopped' }
  | { kind: 'error'; message: string };
type Listener<Reply> = (outcome: Outcome<Reply>) => void;

/** A worker that starts with its first job and stays warm. After a crash or `stop`, the next job starts a new one. */
export interface LazyWorker<Job, Reply> {
  /** For `ask`. */
  post: (job: Job, listener: Listener<Reply>) => void;
  /** Terminates the worker. Its unfinished jobs throw an `AbortError`. */
  stop: () => void;
}

/** @param start must spell out `new Worker(new URL(…, import.meta.url))`, or Vite won't bundle the script. */
export function createWorker<Job, Reply>(start: () => Worker): LazyWorker<Job, Reply> {
  const listeners = new Map<number, Listener<Reply>>();
  let worker: Worker | undefined;
  let lastId = 0;

  function terminate(outcome: Outcome<Reply>): void {
    worker?.terminate();
    worker = undefined;
    for (const listener of listeners.values()) listener(outcome);
    listeners.clear();
  }

  function connect(): Worker {
    const started = start();
    const fail = (message: string) => started === worker && terminate({ kind: 'error', message });
    started.addEventListener('message', ({ data }: MessageEvent<Outcome<Reply> & { id: number }>) => {
      listeners.get(data.id)?.(data);
      if (data.kind !== 'reply') listeners.delete(data.id);
    });
    // The event has no message when the script fails to load.
    started.addEventListener('error', ({ message }) =>
      fail(message || 'a script failed to load; try reloading the page'),
    );
    started.addEventListener('messageerror', () => fail('the result could not be read'));
    return started;
  }

  return {
    post(job, listener) {
      (worker ??= connect()).postMessage({ id: ++lastId, job });
      listeners.set(lastId, listener);
    },
    stop: () => terminate({ kind: 'stopped' }),
  };
}

/**
 * Sends a job and yields its replies. A busy worker can't read messages, so aborting an unfinished job terminates the worker, as does
 * leaving the loop early. Limitation: that also aborts the other jobs on the same worker.
 *
 * @throws when the job throws, the script fails to load, or a message can't be cloned; an `AbortError` when the job is aborted.
 */
export async function* ask<Job, Reply>(
  worker: LazyWorker<Job, Reply>,
  job: Job,
  signal?: AbortSignal,
): AsyncGenerator<Reply, void> {
  signal?.throwIfAborted();
  const queue: Outcome<Reply>[] = [];
  let wake: (() => void) | undefined;
  let isRunning = true;
  const cancel = () => isRunning && worker.stop();
  worker.post(job, (outcome) => {
    isRunning = outcome.kind === 'reply';
    queue.push(outcome);
    wake?.();
  });
  signal?.addEventListener('abort', cancel);
  try {
    for (;;) {
      if (queue.length === 0) await new Promise<void>((resolve) => (wake = resolve));
      signal?.throwIfAborted();
      const outcome = queue.shift()!;
      if (outcome.kind === 'error') throw new Error(outcome.message);
      if (outcome.kind === 'stopped') throw new DOMException('the worker was stopped', 'AbortError');
      if (outcome.kind === 'reply' || outcome.reply !== undefined) yield outcome.reply as Reply;
      if (outcome.kind === 'done') return;
    }
  } finally {
    signal?.removeEventListener('abort', cancel);
    cancel();
  }
}

/** `ask` for a job with exactly one reply. */
export async function askOnce<Job, Reply>(
  worker: LazyWorker<Job, Reply>,
  job: Job,
  signal?: AbortSignal,
): Promise<Reply> {
  let result: Reply | undefined;
  for await (const reply of ask(worker, job, signal)) result = reply;
  return result!;
}

/** @returns the message to show for an error. It is empty for an aborted job, which is not a failure. */
export function failureMessage(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.name === 'AbortError' ? '' : error.message || error.name;
}

/**
 * The worker's side. A job is done when `run` returns or its promise settles, and what it throws is thrown by `ask`.
 * What it returns, if anything, is its last reply. That saves a message, which a busy page may not read until after its next frame.
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- they give `run` its parameter types
export function onJob<Job, Reply>(run: (job: Job, reply: (reply: Reply) => void) => unknown): void {
  async function handle(id: number, job: Job): Promise<void> {
    const send = (outcome: Outcome<Reply>) => postMessage({ id, ...outcome });
    try {
      const last = await run(job, (reply) => send({ kind: 'reply', reply }));
      send({ kind: 'done', reply: last as Reply | undefined });
    } catch (error) {
      send({ kind: 'error', message: failureMessage(error) || String(error) });
    }
  }
  addEventListener('message', ({ data }: MessageEvent<{ id: number; job: Job }>) => void handle(data.id, data.job));
  // The job's id is lost with the message, so this fails all jobs, through the page's `error` listener.
  addEventListener('messageerror', () => reportError(new Error('the job could not be read')));
}

/** Lets the event loop run: a worker reads new jobs, and a page can paint. */
export const nextTask = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));
