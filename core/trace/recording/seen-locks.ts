/** The locks that were seen, each with a history of its own, and the choice of the one to show. */

import { Contenders } from './contenders.ts';
import type { KeptFailure } from './failures.ts';
import type { Histories } from './histories.ts';
import { emptyTally, type LockJudging } from './lock-tally.ts';
import type { BoundedHistory } from './bounded-history.ts';

export interface SeenLock {
  path: string;
  history: BoundedHistory;
  contenders: Contenders;
  /** How often it was asked for, and how many of those turns aren't over. */
  turns: number;
  openTurns: number;
  usedMs: number;
  /** When it was last lost or in doubt, or a process died in its line. */
  troubledMs: number;
  judging: LockJudging;
}

/** Idle locks are forgotten beyond this number, unless they have a failure that is kept. */
export const mostLocks = 32;
/** The busiest lock changes only for one with this many times its turns, so that two busy locks don't alternate. */
const clearLead = 1.5;

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));

export class SeenLocks {
  readonly #histories: Histories;
  readonly #isJudged: boolean;
  readonly #byPath = new Map<string, SeenLock>();
  #busiest: SeenLock | undefined;
  #chosen: string | undefined;
  /** Until when a forgotten lock was used. A lock that seems new may be one of those. */
  #forgottenMs: number | undefined;

  /** @param isJudged whether a lock's history has to wait for a judge before it forgets anything. */
  constructor(histories: Histories, isJudged: boolean) {
    this.#isJudged = isJudged;
    this.#histories = histories;
  }

  get(path: string): SeenLock | undefined {
    return this.#byPath.get(path);
  }

  /** Some may have been seen only on the server. */
  get all(): SeenLock[] {
    return [...this.#byPath.values()];
  }

  use(path: string, atMs: number): SeenLock {
    let lock = this.#byPath.get(path);
    if (!lock) {
      const history = this.#histories.newLockHistory(path, this.#forgottenMs);
      const contenders = new Contenders(path, history, this.#histories, this.#forgottenMs);
      const untilMs = this.#isJudged ? (this.#forgottenMs ?? -Infinity) : -Infinity;
      const judging = { tally: emptyTally, firstMs: atMs, untilMs, counted: [], hasLateSteps: false };
      if (this.#isJudged) history.judgedMs = untilMs;
      lock = { path, history, contenders, turns: 0, openTurns: 0, usedMs: atMs, troubledMs: -Infinity, judging };
      this.#byPath.set(path, lock);
    }
    lock.usedMs = Math.max(lock.usedMs, atMs);
    lock.judging.firstMs = Math.min(lock.judging.firstMs, atMs);
    return lock;
  }

  /** @returns the path of the lock to show: the given one, or else the first that came to harm, or else the busiest. */
  choose(path: string | undefined, harmed: string | undefined): string | undefined {
    const [leader] = this.#byTurns();
    if (leader && leader.turns > (this.#busiest ? this.#busiest.turns * clearLead + 1 : 0)) this.#busiest = leader;
    this.#chosen = path ?? this.#chosen;
    return path ?? harmed ?? this.#busiest?.path;
  }

  /** @returns the locks that are worth keeping, busiest first. */
  list(failures: readonly KeptFailure[]): SeenLock[] {
    const surplus = new Set(this.surplus(failures));
    return this.#byTurns().filter((lock) => !surplus.has(lock));
  }

  /**
   * Spares the busiest few and the latest few that were in trouble, so that a stream of locks that are each used once can't push them out.
   *
   * @returns the idle locks that are to be forgotten.
   */
  surplus(failures: readonly KeptFailure[]): SeenLock[] {
    if (this.#byPath.size <= mostLocks) return [];
    const failed = new Set(failures.flatMap(({ call, place }) => (call ? [] : place)));
    const busiest = this.#byTurns();
    const troubled = busiest
      .filter(({ troubledMs }) => this.#histories.landmarks.isNear(troubledMs, troubledMs))
      .sort((a, b) => b.troubledMs - a.troubledMs);
    const spared = new Set([...busiest.slice(0, mostLocks / 4), ...troubled.slice(0, mostLocks / 4), this.#busiest]);
    const others = this.all.filter(({ path }) => !failed.has(path));
    return others
      .filter((lock) => lock.openTurns === 0 && !spared.has(lock) && lock.path !== this.#chosen)
      .sort((a, b) => Math.sign(a.turns) - Math.sign(b.turns) || a.usedMs - b.usedMs)
      .slice(0, Math.max(0, others.length - mostLocks));
  }

  forget({ path, usedMs }: SeenLock): void {
    this.#byPath.delete(path);
    this.#forgottenMs = Math.max(this.#forgottenMs ?? -Infinity, usedMs);
  }

  #byTurns(): SeenLock[] {
    return this.all.filter(({ turns }) => turns > 0).sort((a, b) => b.turns - a.turns);
  }
}
