import { matchHeals, scheduleOf, timeOf, type TimedDecision, type TurnCues } from '../scenario/decision.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { OpenRun } from '../sim/open-run.ts';
import { Feed } from '../../trace/feed.ts';

export interface ReplaySetup<View> {
  seed: number;
  /** Its `endMs` is ignored. */
  scenario: Scenario;
  turns?: TurnCues | undefined;
  /** Subscribes to a run. A play has several runs at once, so a view must keep all of its state to itself. */
  observe: (feed: Feed) => View;
  /** Called at every multiple of 100 ms, after that instant's records, so what it decides doesn't depend on the frame rate. */
  onTick?: (view: View, atMs: number) => void;
}

export const tickMs = 100;
const forgetEveryMs = 5000;
/** How much of the past a view keeps. */
export const keptMs = 100_000;

/** One run of a play, and its view. It reads a decision only when it is due, so later ones may still change. */
export class Replay<View> {
  readonly view: View;
  nowMs = 0;
  readonly #setup: ReplaySetup<View>;
  readonly #feed = new Feed();
  readonly #run: OpenRun;
  #applied = 0;

  constructor(setup: ReplaySetup<View>) {
    this.#setup = setup;
    this.view = setup.observe(this.#feed);
    this.#run = new OpenRun(this.#feed, setup.seed, setup.scenario);
  }

  /** @param decisions in order of time. @param budget stops early after about this many records and ticks. */
  advanceTo(untilMs: number, decisions: readonly TimedDecision[], budget = Infinity): void {
    let limit = this.#feed.length + budget;
    do {
      const nextTickMs = (Math.floor(this.nowMs / tickMs) + 1) * tickMs;
      this.nowMs = Math.min(untilMs, nextTickMs);
      this.#applyDue(decisions);
      this.#run.advanceTo(this.nowMs);
      if (this.nowMs < nextTickMs) return;
      this.#setup.onTick?.(this.view, this.nowMs);
      if (this.nowMs > keptMs && this.nowMs % forgetEveryMs === 0) this.#feed.forget(this.nowMs - keptMs);
    } while (this.nowMs < untilMs && this.#feed.length < --limit);
  }

  #applyDue(decisions: readonly TimedDecision[]): void {
    const first = this.#applied;
    while (this.#applied < decisions.length && timeOf(decisions[this.#applied]!) <= this.nowMs) this.#applied++;
    if (this.#applied === first) return;
    const due = decisions.slice(first, this.#applied);
    const { scenario, turns } = this.#setup;
    this.#run.add(scheduleOf(due, matchHeals(scenario.faults, decisions.slice(0, first)).open, turns));
  }
}
