import { isSuccess } from '../../core/analysis/facts/calls.ts';
import type { Step } from '../../core/analysis/facts/steps.ts';
import type { Feed } from '../../core/trace/feed.ts';
import { numberOf } from '../../core/trace/fields.ts';

/** What the clients have been through so far. An instant that hasn't come is -Infinity. */
export class RetryFacts {
  /** The clients that have a request, and those of them that have had a try fail. */
  readonly busy = new Set<string>();
  readonly retrying = new Set<string>();
  /** Calls that are on the wire or at the service, wanted or not. */
  underway = 0;
  /** Requests that have ended in an error. */
  gaveUp = 0;
  /** When each of these last happened. */
  readonly lastMs = { answer: -Infinity, error: -Infinity, lateAnswer: -Infinity, givingUp: -Infinity };
  /** Since the reader last sent something: when, the calls made, and the number of the latest try. */
  burst = { atMs: -Infinity, calls: 0, attempt: 0 };

  constructor(feed: Feed) {
    feed.records('step').forEach((step) => {
      if (step.event.type === 'burst' && this.busy.size === 0) this.burst = { atMs: step.atMs, calls: 0, attempt: 0 };
      else if (step.actor.endsWith('/retry')) this.#readRetry(step);
      else if (step.actor.endsWith('/call')) this.#readWire(step);
    });
  }

  #readRetry({ actor, atMs, from, to, event }: Step): void {
    if (from === null || from === to) return;
    if (to !== 'idle') return void (to === 'trying' ? this.busy : this.retrying).add(actor);
    this.busy.delete(actor);
    this.retrying.delete(actor);
    if (!isSuccess(event)) this.gaveUp++;
    this.lastMs[isSuccess(event) ? 'answer' : 'givingUp'] = atMs;
  }

  #readWire({ atMs, from, event, effects }: Step): void {
    if (from === null || event.type === 'cancel') return;
    this.underway += event.type === 'call' ? 1 : -1;
    if (event.type === 'call') {
      this.burst.calls++;
      this.burst.attempt = numberOf(event, 'attempt')!;
    } else if (event.type !== 'answered') this.lastMs.error = atMs;
    else if (effects.length === 0) this.lastMs.lateAnswer = atMs;
  }
}
