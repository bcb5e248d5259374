import { isSuccess } from '../../core/analysis/facts/calls.ts';
import type { Step } from '../../core/analysis/facts/steps.ts';
import type { Feed } from '../../core/trace/feed.ts';
import { numberOf } from '../../core/trace/fields.ts';

/** What the app and its breaker have been through so far. */
export class BreakerFacts {
  threads = { busy: 0, waiting: 0 };
  state = 'closed';
  /** When it last opened. */
  openedMs = -Infinity;
  failures = 0;
  /** The count that an answer last cleared. */
  cleared = 0;
  hasTrialFailed = false;
  wasLastRefused = false;
  /** Calls that have ended since the service's health last changed. */
  recent = { failed: 0, refused: 0 };
  /** How many failed in its longest half-broken spell. */
  failedWhileHalf = 0;
  #isHalf = false;

  constructor(feed: Feed) {
    feed.steps('app/threads').forEach(({ values }) => Object.assign(this.threads, values));
    feed.steps('app/breaker').forEach((step) => this.#readBreaker(step));
    feed.steps('service').forEach(({ event, to }) => {
      this.#isHalf = to.startsWith('halfDown');
      if (event.type === 'fails') this.recent = { failed: 0, refused: 0 };
    });
  }

  #readBreaker({ atMs, event, effects, to, values }: Step): void {
    const state = to.split('.')[0]!;
    const failures = numberOf(values, 'failures') ?? this.failures;
    if (this.state === 'halfOpen' && state === 'open') this.hasTrialFailed = true;
    if (this.state !== 'open' && state === 'open') this.openedMs = atMs;
    if (failures < this.failures) this.cleared = this.failures;
    Object.assign(this, { state, failures });
    if (event.type === 'settled' && !isSuccess(event)) this.recent.failed++;
    if (this.#isHalf) this.failedWhileHalf = Math.max(this.failedWhileHalf, this.recent.failed);
    this.wasLastRefused = event.type === 'call' && effects[0]?.type === 'settled';
    if (this.wasLastRefused) this.recent.refused++;
  }
}
