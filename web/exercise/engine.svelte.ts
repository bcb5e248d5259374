import type { OpponentProgress } from '../../core/analysis/search/opponent.ts';
import { askSandbox, StuckError } from '../sandbox/ask-sandbox.ts';
import { askOnce, createWorker, failureMessage } from '../worker.ts';
import type { EngineJob, EngineReply } from './engine.worker.ts';
import type { CodeOutcome } from './outcome.ts';

/** Shared by the exercises of a page. */
const worker = createWorker<EngineJob, EngineReply>(
  () => new Worker(new URL('./engine.worker.ts', import.meta.url), { type: 'module' }),
);

/** The page's side of the worker. It runs one job at a time. */
export class Engine {
  /** Undefined while it is idle. */
  progress = $state.raw<OpponentProgress | 'loading'>();
  /** Why the last job had no outcome. */
  failure = $state('');
  #running: AbortController | undefined;
  #isPreloaded = false;

  preload(id: string): void {
    // The next job tries again, and reports the failure.
    if (!this.#isPreloaded) askOnce(worker, { is: 'warm-up', id }).catch(() => this.progress ?? worker.stop());
    this.#isPreloaded = true;
  }

  stop(failure = ''): void {
    if (this.progress) this.#isPreloaded = false;
    this.#running?.abort();
    [this.progress, this.failure] = [undefined, failure];
  }

  /** @returns undefined if the job fails or is stopped. */
  async run<Outcome extends CodeOutcome>(job: EngineJob): Promise<Outcome | undefined> {
    this.stop();
    const { signal } = (this.#running = new AbortController());
    let outcome: Outcome | undefined;
    this.progress = 'loading';
    try {
      for await (const reply of askSandbox(worker, job, signal)) {
        if ('verdict' in reply) outcome = reply as Outcome;
        else this.progress = reply;
      }
      this.progress = undefined;
      return outcome;
    } catch (error) {
      if (signal.aborted) return undefined;
      worker.stop();
      this.stop(
        error instanceof StuckError
          ? error.message
          : `We couldn’t run your code: ${failureMessage(error).replace(/\.$/, '')}. The ready-made edits still work.`,
      );
      return undefined;
    }
  }
}
