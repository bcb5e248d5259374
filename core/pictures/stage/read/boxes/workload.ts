/** Calls that wait for a worker or a thread, and those that have one. */

import type { StageJob, StageQueue } from '../../stage.ts';
import { type Instant, instantOf, type Track } from '../../track.ts';
import type { Feed } from '../../../../trace/feed.ts';
import { textOf } from '../../../../trace/fields.ts';
import { add, Channel, oncePerFeed, openList, openTrack } from '../open-tracks.ts';

/** The calls whose callers have stopped waiting. An open run remembers each until the feed forgets that time. */
export const cancellationsOf = oncePerFeed((feed: Feed) => {
  const [times, news] = [new Map<string, number>(), new Channel<{ call: string; now: Instant }>()];
  feed.records('step').forEach((step) => {
    for (const effect of step.effects) {
      const call = effect.type === 'cancel' ? textOf(effect, 'call') : undefined;
      if (call === undefined || times.has(call)) continue;
      times.set(call, step.atMs);
      news.send({ call, now: step });
    }
  });
  feed.onForget((beforeMs) => times.forEach((atMs, call) => atMs < beforeMs && times.delete(call)));
  return { has: (call: string) => times.has(call), news };
});

/** With a higher limit than this, a queue is drawn only as long as it gets. */
const mostPlaces = 40;

export class Workload {
  readonly jobs: StageJob[];
  readonly queue: Required<StageQueue>;
  readonly busy: Track<number>;
  /** For each call that waits, oldest first: whether it is abandoned. */
  readonly #waiting = new Map<string, boolean>();
  readonly #slots: (StageJob | undefined)[] = [];
  /** A message that is delivered twice makes two jobs. */
  readonly #byCall = new Map<string, StageJob[]>();
  readonly #isCancelled: (call: string) => boolean;

  /** @param limit of the queue's length. */
  constructor(feed: Feed, limit = Infinity) {
    const { has, news } = cancellationsOf(feed);
    this.jobs = openList(feed);
    this.busy = openTrack(feed, 0);
    this.queue = { length: openTrack(feed, 0), abandoned: openTrack(feed, 0), places: limit > mostPlaces ? 0 : limit };
    this.#isCancelled = has;
    news.forEach(({ call, now }) => this.#abandon(call, now));
  }

  get oldest(): string | undefined {
    return this.#waiting.keys().next().value;
  }

  jobsOf(call: string): StageJob[] {
    return this.#byCall.get(call) ?? [];
  }

  enqueue(call: string, now: Instant): void {
    if (this.#waiting.has(call)) return;
    this.#waiting.set(call, false);
    add(this.queue.length, now, 1);
    if (this.#isCancelled(call)) this.#abandon(call, now);
  }

  dequeue(call: string, now: Instant): void {
    if (this.#waiting.get(call)) add(this.queue.abandoned, now, -1);
    if (this.#waiting.delete(call)) add(this.queue.length, now, -1);
  }

  /** Call it after a step: a call that came and went within it needs no place. */
  measure(): void {
    this.queue.places = Math.max(this.queue.places, this.#waiting.size);
  }

  begin(call: string, now: Instant): StageJob {
    const free = this.#slots.indexOf(undefined);
    const job: StageJob = { call, slot: free < 0 ? this.#slots.length : free, from: instantOf(now) };
    if (this.#isCancelled(call)) job.abandoned = job.from;
    this.dequeue(call, now);
    this.#slots[job.slot] = job;
    this.#byCall.set(call, [...this.jobsOf(call), job]);
    this.jobs.push(job);
    add(this.busy, now, 1);
    return job;
  }

  end(call: string, now: Instant): void {
    const job = this.jobsOf(call).shift();
    if (!job) return;
    if (this.jobsOf(call).length === 0) this.#byCall.delete(call);
    job.to = instantOf(now);
    this.#slots[job.slot] = undefined;
    add(this.busy, now, -1);
  }

  /** A restarted process has forgotten its work. */
  clear(now: Instant): void {
    for (const job of this.#slots) if (job) this.end(job.call!, now);
    for (const call of this.#waiting.keys()) this.dequeue(call, now);
  }

  #abandon(call: string, now: Instant): void {
    for (const job of this.jobsOf(call)) job.abandoned ??= instantOf(now);
    if (this.#waiting.get(call) !== false) return;
    this.#waiting.set(call, true);
    add(this.queue.abandoned, now, 1);
  }
}
