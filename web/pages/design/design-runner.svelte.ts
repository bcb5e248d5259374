import type { DesignSearchOptions } from '../../../core/authoring/design/search/search-design.ts';
import { askSandbox, StuckError } from '../../sandbox/ask-sandbox.ts';
import { failureMessage } from '../../worker.ts';
import { designWorker } from './design-worker.ts';
import type { DesignJob, DesignReply, MistakeReply, SearchReply, WrittenReply } from './replies.ts';

const typingPauseMs = 150;
/** An outdated run gets this long to finish, because stopping it means starting a new worker. */
const graceMs = 1000;

interface PageSearch {
  state: 'running' | 'stopped' | 'finished';
  options: DesignSearchOptions;
  report?: SearchReply | undefined;
  /** What stopped it, if the reader didn't. */
  mistake?: MistakeReply | undefined;
}

/** The page's side of the worker. It runs one job at a time, and only the latest job's replies count. */
export class DesignRunner {
  /** Of the last code that ran. */
  written = $state.raw<WrittenReply>();
  mistake = $state.raw<MistakeReply>();
  /** The code has changed since those two. */
  isPending = $state(true);
  search = $state.raw<PageSearch>();
  #code = '';
  #latest: DesignJob | undefined;
  #running: { abort: () => void; ended: Promise<void> } | undefined;
  #pause: ReturnType<typeof setTimeout> | undefined;

  /** For another design, of which the last picture says nothing. */
  clear(): void {
    this.written = undefined;
    this.mistake = undefined;
  }

  draw(code: string): void {
    this.stopSearch();
    this.search = undefined;
    this.#code = code;
    this.#latest = undefined;
    this.isPending = true;
    clearTimeout(this.#pause);
    this.#pause = setTimeout(() => void this.#run('draw'), this.written || this.mistake ? typingPauseMs : 0);
  }

  async startSearch(options: DesignSearchOptions = {}): Promise<void> {
    if (this.search?.state === 'running') return;
    clearTimeout(this.#pause);
    // A failure may not be the code's fault, so this tries again.
    if (this.mistake) this.isPending = true;
    if (this.isPending && !(await this.#run('draw'))) return;
    if (this.mistake) return;
    this.search = { state: 'running', options };
    if (await this.#run('search', options))
      this.search = { ...this.search, state: this.search.mistake ? 'stopped' : 'finished' };
  }

  stopSearch(): void {
    if (this.search?.state !== 'running') return;
    this.#latest = undefined;
    this.#running?.abort();
    this.search = { ...this.search, state: 'stopped' };
  }

  /** @returns whether it is still the latest job when it ends. */
  async #run(is: DesignJob['is'], options?: DesignSearchOptions): Promise<boolean> {
    const job = (this.#latest = { is, code: this.#code, options });
    const grace = this.#running && setTimeout(this.#running.abort, graceMs);
    await this.#running?.ended;
    clearTimeout(grace);
    if (job !== this.#latest) return false;
    const controller = new AbortController();
    this.#running = { abort: () => controller.abort(), ended: this.#ask(job, controller.signal) };
    await this.#running.ended;
    return job === this.#latest;
  }

  async #ask(job: DesignJob, signal: AbortSignal): Promise<void> {
    try {
      for await (const reply of askSandbox(designWorker, job, signal))
        if (reply.is !== 'real') this.#receive(job, reply);
    } catch (error) {
      if (signal.aborted) return;
      designWorker.stop();
      const message =
        error instanceof StuckError
          ? `${error.message} Look for a slow regular expression, or a huge array or string.`
          : `We couldn’t run your code: ${failureMessage(error).replace(/\.$/, '')}.`;
      this.#receive(job, { is: 'mistake', message });
    }
  }

  #receive(job: DesignJob, reply: DesignReply): void {
    if (job !== this.#latest || reply.is === 'started') return;
    this.isPending = false;
    if (reply.is === 'written') {
      this.written = reply;
      this.mistake = undefined;
    } else if (reply.is === 'search') this.search = { state: 'running', options: job.options ?? {}, report: reply };
    else if (this.search) this.search = { ...this.search, mistake: reply };
    else this.mistake = reply;
  }
}
