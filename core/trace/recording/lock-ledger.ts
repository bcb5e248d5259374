/**
 * Has every lock judged, period by period, before any of its history is forgotten.
 *
 * A late line can change what earlier ones mean, so only a period that has settled is judged for good. For a trace, the rest is
 * judged too, and that result is then thrown away.
 */

import type { LockTally } from '../record.ts';
import type { Failures } from './failures.ts';
import type { Histories } from './histories.ts';
import { promptlyMs } from './lease-evidence.ts';
import { emptyTally, sumOfTallies, type LockJudge, type LockJudging } from './lock-tally.ts';
import type { SeenLock, SeenLocks } from './seen-locks.ts';
import { selectUnjudged } from './select.ts';
import { traceOf } from './trace-of.ts';

/** By this time, the observer has heard of whatever a client knew. */
const settleMs = 2 * promptlyMs;
/** A lock that is in use is judged about this often. */
const periodMs = 2000;
/** Overdue lines, or an observer that has stalled, are waited for until this many entries have piled up. They take some 50 MB. */
const mostWaitingEntries = 100_000;
const mostCounted = 100;

export interface LedgerReading {
  /** By path. */
  tallies: ReadonlyMap<string, LockTally>;
  forgotten: LockTally;
  harms: Failures;
}

export class LockLedger {
  readonly #histories: Histories;
  readonly #locks: SeenLocks;
  readonly #judge: LockJudge;
  readonly #mostWaiting: number;
  #forgotten = emptyTally;

  constructor(histories: Histories, locks: SeenLocks, judge: LockJudge, scale: number) {
    this.#histories = histories;
    this.#locks = locks;
    this.#judge = judge;
    this.#mostWaiting = mostWaitingEntries * scale;
  }

  /**
   * Judges what has settled, and forgets the locks that there is no room for.
   *
   * @param linesMs the time up to which the lines of every process have arrived.
   */
  settle(nowMs: number, linesMs: number): void {
    const stall = this.#histories.observer.stalls.find(({ toMs }) => toMs > nowMs - settleMs);
    const heardMs = Math.min(linesMs, stall?.fromMs ?? Infinity);
    const { all } = this.#locks;
    const waiting = () =>
      all.flatMap(({ history }) => history.unjudged()).reduce((sum, { entries }) => sum + entries.length, 0);
    const waits = heardMs < nowMs - settleMs && waiting() < this.#mostWaiting;
    const untilMs = waits ? heardMs : nowMs - settleMs;
    for (const lock of all) {
      const { history, judging } = lock;
      const isDue = history.lastMs <= untilMs || Math.max(judging.firstMs, judging.untilMs) + periodMs <= untilMs;
      if (!isDue || history.lastMs <= judging.untilMs || untilMs <= judging.untilMs) continue;
      lock.judging = this.#judged(lock, untilMs, nowMs, this.#histories.harms);
      history.judgedMs = untilMs;
    }
    for (const lock of this.#locks.surplus(this.#histories.failures())) {
      if (lock.usedMs > untilMs || lock.history.lastMs > lock.judging.untilMs) continue;
      this.#forgotten = sumOfTallies(this.#forgotten, lock.judging.tally);
      this.#locks.forget(lock);
    }
  }

  /** @returns what the whole run has shown so far. */
  read(nowMs: number): LedgerReading {
    const harms = this.#histories.harms.copy();
    const tallies = new Map<string, LockTally>();
    for (const lock of this.#locks.all) {
      const isOpen = lock.history.isRunning || lock.history.lastMs > lock.judging.untilMs;
      tallies.set(lock.path, (isOpen ? this.#judged(lock, Infinity, nowMs, harms) : lock.judging).tally);
    }
    return { tallies, forgotten: this.#forgotten, harms };
  }

  /** Adds the failures up to `untilMs` to `harms`. @returns the lock's judging as of that time. */
  #judged(lock: SeenLock, untilMs: number, nowMs: number, harms: Failures): LockJudging {
    const { path, judging, turns } = lock;
    if (turns === 0) return { ...judging, untilMs };
    const trace = traceOf(
      this.#histories,
      selectUnjudged(this.#histories, lock, nowMs),
      { fromMs: judging.firstMs, toMs: nowMs },
      path,
    );
    const { zeroMs } = trace.header.recording!;
    // Records have their times in whole microseconds, so a boundary halfway between two puts each in exactly one period.
    const since = (hostMs: number) => Math.round((hostMs - zeroMs) * 1000) / 1000 + 0.0005;
    const period = { fromMs: since(Math.max(judging.untilMs, judging.firstMs - 1)), toMs: since(untilMs) };
    const { tally, failures } = this.#judge(trace, period);
    for (const { id, isOverLimit, fromMs, toMs } of failures)
      harms.add({ id: `${path} ${id}`, place: path, isOverLimit, fromMs: zeroMs + fromMs, toMs: zeroMs + toMs });
    const found = new Set(failures.flatMap(({ id, isFalseBelief }) => (isFalseBelief ? id : [])));
    const earlier = judging.counted.filter((id) => !found.has(id));
    const falseBeliefs = found.size - (judging.counted.length - earlier.length);
    const counted = [...earlier.slice(-mostCounted), ...found];
    const gaps = judging.hasLateSteps ? [...tally.gaps, 'recording-late'] : tally.gaps;
    return { ...judging, untilMs, counted, tally: sumOfTallies(judging.tally, { ...tally, falseBeliefs, gaps }) };
  }
}
