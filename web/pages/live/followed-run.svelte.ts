import { statusPath, tracePath, type WatchStatus } from '../../../core/trace/recording/watch-protocol.ts';
import { askOnce, createWorker, failureMessage } from '../../worker.ts';
import type { LiveJob, LiveReading } from './live.worker.ts';

/** A trace that has been fetched, and what was read from it. */
export interface Snapshot extends LiveReading {
  file: Blob;
  /** The lock that was asked for; null for the busiest. */
  wanted: string | null;
}

/** The least rest between two redraws. A slow machine rests three times as long as the redraw took, so that the program gets its share. */
const restMs = 400;
/** `watch` waits for a page at its end only if that page has asked lately. */
const longestRestMs = 1500;
/** A `watch` that has been suspended accepts a request and never answers it. The page mustn't claim to be live meanwhile. */
const answerWithinMs = 10_000;

const get = (path: string): Promise<Response> => fetch(path, { signal: AbortSignal.timeout(answerWithinMs) });

/** Follows `zootrope watch`: one request at a time, and none while the page is hidden. */
export class FollowedRun {
  /** The last that `watch` said. */
  status = $state.raw<WatchStatus>();
  /** Whether the last request found no `watch`. */
  isGone = $state(false);
  shown = $state.raw<Snapshot>();
  isPaused = $state(false);
  /** Why the latest trace can't be shown. */
  problem = $state('');
  #wanted: string | null = null;
  /** What arrived during a pause. */
  #held = $state.raw<Snapshot>();
  /** Names the last trace that was fetched, if its program had ended, so that it can't change. */
  #finalKey: string | undefined;
  #wake: (() => void) | undefined;
  readonly #show: (snapshot: Snapshot) => void;
  readonly #worker = createWorker<LiveJob, LiveReading>(
    () => new Worker(new URL('./live.worker.ts', import.meta.url), { type: 'module' }),
  );

  /** @param afterShowing is called as soon as `shown` has changed, before anything is drawn. */
  constructor(afterShowing: () => void) {
    this.#show = (snapshot) => {
      this.shown = snapshot;
      afterShowing();
    };
  }

  /** Whether a pause is keeping a later part of the run from the reader. */
  get hasMore(): boolean {
    return this.#held !== undefined;
  }

  pause(): void {
    this.isPaused = true;
  }

  resume(): void {
    this.isPaused = false;
    if (this.#held?.wanted === this.#wanted) this.#show(this.#held);
    this.#held = undefined;
    this.#wake?.();
  }

  /** @param lock null for the busiest. */
  choose(lock: string | null): void {
    this.#wanted = lock;
    this.#finalKey = undefined;
    this.resume();
  }

  async follow(signal: AbortSignal): Promise<void> {
    document.addEventListener('visibilitychange', () => this.#wake?.(), { signal });
    signal.addEventListener('abort', this.#worker.stop);
    while (!signal.aborted) {
      const beganMs = performance.now();
      if (!document.hidden) await this.#refresh(signal);
      await new Promise<void>((resolve) => {
        const tookMs = performance.now() - beganMs;
        const waitMs = this.isGone ? longestRestMs : Math.min(longestRestMs, Math.max(restMs, 3 * tookMs));
        const timer = document.hidden ? undefined : setTimeout(resolve, waitMs);
        this.#wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
  }

  async #refresh(signal: AbortSignal): Promise<void> {
    const status = await fetchStatus();
    this.isGone = status === undefined;
    if (!status) return;
    this.status = status;
    const wanted = this.#wanted;
    const finalKey = status.exit === undefined ? undefined : JSON.stringify([status.runId, wanted]);
    // The final trace is fetched even during a pause, because `watch` may be about to exit.
    if (finalKey === undefined ? this.isPaused : finalKey === this.#finalKey) return;
    try {
      const file = await fetchTrace(wanted);
      if (!file) return;
      this.#finalKey = finalKey;
      const reading = await askOnce(this.#worker, { file, isLive: finalKey === undefined }, signal);
      const snapshot = { ...reading, file, wanted };
      this.problem = '';
      if (this.isPaused) this.#held = snapshot;
      else if (wanted === this.#wanted) this.#show(snapshot);
    } catch (error) {
      this.problem = failureMessage(error);
    }
  }
}

/** @returns undefined if nothing answers, or a server other than `watch` does. */
async function fetchStatus(): Promise<WatchStatus | undefined> {
  // On any other site the request could only fail.
  if (location.protocol !== 'http:') return undefined;
  try {
    const status = (await (await get(statusPath)).json()) as WatchStatus;
    return typeof status.runId === 'string' ? status : undefined;
  } catch {
    return undefined;
  }
}

/** @returns undefined if `watch` has just stopped. @throws what `watch` says, if it can't make the trace. */
async function fetchTrace(lock: string | null): Promise<Blob | undefined> {
  const query = lock === null ? '' : `?${new URLSearchParams({ lock }).toString()}`;
  const response = await get(tracePath + query).catch(() => undefined);
  if (response?.ok === false) throw new Error(await response.text());
  return response?.blob().catch(() => undefined);
}
