import type { KeptCounterexample } from '../../../core/authoring/design/search/replay.ts';
import type { DesignSearchOptions } from '../../../core/authoring/design/search/search-design.ts';
import { askSandbox, StuckError } from '../../sandbox/ask-sandbox.ts';
import { failureMessage } from '../../worker.ts';
import { designWorker } from './design-worker.ts';
import type {
  DesignJob,
  DesignReply,
  FoundReply,
  MistakeReply,
  ReplayReply,
  SearchReply,
  WrittenReply,
} from './replies.ts';

const typingPauseMs = 150;
/** A search waits for a longer pause, because the next edit has to stop it, and so start a new worker. */
const searchPauseMs = 700;
/** An outdated run gets this long to finish, because stopping it means starting a new worker. */
const graceMs = 1000;

interface PageSearch {
  state: 'running' | 'stopped' | 'finished';
  options: DesignSearchOptions;
  /** An edit started it, and not the reader. */
  isAutomatic?: boolean;
  report?: SearchReply | undefined;
  /** What stopped it, if the reader didn't. */
  mistake?: MistakeReply | undefined;
}

/**
 * The page's side of the worker. It runs one job at a time, and only the latest job's replies count.
 *
 * Once a search has broken the design, every edit is judged: the last counterexample is replayed, and a new search follows
 * unless that still breaks it.
 */
export class DesignRunner {
  /** Of the last code that ran. */
  written = $state.raw<WrittenReply>();
  mistake = $state.raw<MistakeReply>();
  /** What the last counterexample does to that code. */
  replay = $state.raw<ReplayReply>();
  /** The code has changed since those three. */
  isPending = $state(true);
  search = $state.raw<PageSearch>();
  /** The last counterexample of this design, in any version. */
  last = $state.raw<KeptCounterexample>();
  /** The first version that has been broken since the page opened it. */
  brokenCode = $state<string>();
  #code = '';
  #latest: DesignJob | undefined;
  #running: { abort: () => void; ended: Promise<void> } | undefined;
  #pause: ReturnType<typeof setTimeout> | undefined;

  /** The counterexample that breaks the last code that ran. */
  get found(): FoundReply | undefined {
    const found = this.search?.report?.found;
    if (found?.lines.length) return found;
    return this.replay?.outcome === 'breaks' ? this.replay.found : undefined;
  }

  /** From the pause before an automatic search until something is found. */
  get isSearching(): boolean {
    const { search } = this;
    return search ? search.state === 'running' && !search.report?.found : this.#needsSearch();
  }

  /**
   * For another design, of which the last picture and counterexample say nothing.
   *
   * @param last its own last counterexample, from before a reload.
   */
  clear(last: KeptCounterexample | undefined): void {
    this.stopSearch();
    this.search = undefined;
    this.written = undefined;
    this.mistake = undefined;
    this.replay = undefined;
    this.last = last;
    this.brokenCode = undefined;
  }

  draw(code: string): void {
    this.stopSearch();
    this.#endSearch();
    this.#code = code;
    this.#latest = undefined;
    this.isPending = true;
    clearTimeout(this.#pause);
    this.#pause = setTimeout(() => void this.#judge(), this.written || this.mistake ? typingPauseMs : 0);
  }

  async startSearch(options: DesignSearchOptions = {}): Promise<void> {
    if (this.search?.state === 'running') return;
    clearTimeout(this.#pause);
    // A failure may not be the code's fault, so this tries again.
    if (this.mistake) this.isPending = true;
    if (this.isPending && !(await this.#run('draw'))) return;
    if (this.mistake) return;
    this.#endSearch();
    this.search = { state: 'running', options };
    await this.#finishSearch(options);
  }

  stopSearch(): void {
    // Straight after an edit, the search is still to come. The run as written goes on.
    if (!this.search && this.#needsSearch()) this.search = { state: 'stopped', options: {}, isAutomatic: true };
    if (this.search?.state !== 'running') return;
    clearTimeout(this.#pause);
    this.#latest = undefined;
    this.#running?.abort();
    this.search = { ...this.search, state: 'stopped' };
  }

  /** Its counterexample stands until a replay says otherwise. */
  #endSearch(): void {
    const { found } = this;
    if (found) this.replay = { outcome: 'breaks', found };
    this.search = undefined;
  }

  #needsSearch(): boolean {
    const passes = !this.mistake && this.written !== undefined && this.written.verdict.status !== 'broken';
    return this.last !== undefined && passes && !this.found;
  }

  async #judge(): Promise<void> {
    if (!(await this.#run('draw')) || !this.#needsSearch() || this.search) return;
    this.search = { state: 'running', options: {}, isAutomatic: true };
    this.#pause = setTimeout(() => void this.#finishSearch({}), searchPauseMs);
  }

  async #finishSearch(options: DesignSearchOptions): Promise<void> {
    if (await this.#run('search', options))
      this.search = { ...this.search!, state: this.search!.mistake ? 'stopped' : 'finished' };
  }

  /** @returns whether it is still the latest job when it ends. */
  async #run(is: DesignJob['is'], options?: DesignSearchOptions): Promise<boolean> {
    const job = (this.#latest = { is, code: this.#code, options, last: this.last });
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
      this.replay = reply.replay;
      this.mistake = undefined;
    } else if (reply.is === 'search') this.search = { ...this.search!, report: reply };
    else if (job.is === 'search') this.search = { ...this.search!, mistake: reply };
    else this.mistake = reply;
    // Now the run itself says more than that no search was made.
    if (job.is === 'draw' && !this.#needsSearch()) this.search = undefined;
    if (!this.found) return;
    this.last = this.found.kept;
    this.brokenCode ??= job.code;
  }
}
