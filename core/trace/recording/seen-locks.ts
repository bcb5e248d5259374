/** The locks that were seen, each with a history of its own, and the choice of the one to show. */

import { Contenders } from './contenders.ts';
import type { Histories } from './histories.ts';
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
}

/** Idle locks are forgotten beyond this number. */
const mostLocks = 32;
/** The busiest lock changes only for one with this many times its turns, so that two busy locks don't alternate. */
const clearLead = 1.5;

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));

export class SeenLocks {
  readonly #histories: Histories;
  readonly #byPath = new Map<string, SeenLock>();
  #busiest: SeenLock | undefined;
  #chosen: string | undefined;
  /** Until when a forgotten lock was used. A lock that seems new may be one of those. */
  #forgottenMs: number | undefined;

  constructor(histories: Histories) {
    this.#histories = histories;
  }

  get(path: string): SeenLock | undefined {
    return this.#byPath.get(path);
  }

  get all(): SeenLock[] {
    return this.#byTurns();
  }

  use(path: string, atMs: number): SeenLock {
    let lock = this.#byPath.get(path);
    if (!lock) {
      this.#makeRoom();
      const history = this.#histories.newHistory('lock', this.#forgottenMs);
      const contenders = new Contenders(path, history, this.#histories, this.#forgottenMs);
      lock = { path, history, contenders, turns: 0, openTurns: 0, usedMs: atMs, troubledMs: -Infinity };
      this.#byPath.set(path, lock);
    }
    lock.usedMs = Math.max(lock.usedMs, atMs);
    return lock;
  }

  /** @returns the path of the lock to show: the given one, or else the busiest. */
  choose(path: string | undefined): string | undefined {
    const [leader] = this.#byTurns();
    if (leader && leader.turns > (this.#busiest ? this.#busiest.turns * clearLead + 1 : 0)) this.#busiest = leader;
    this.#chosen = path ?? this.#chosen;
    return path ?? this.#busiest?.path;
  }

  /** @returns the busiest locks, and the one that is shown. */
  list(shown: string | undefined): { path: string; turns: number }[] {
    return this.#byTurns()
      .filter(({ path }, rank) => rank < mostLocks || path === shown)
      .map(({ path, turns }) => ({ path, turns }));
  }

  #byTurns(): SeenLock[] {
    return [...this.#byPath.values()].filter(({ turns }) => turns > 0).sort((a, b) => b.turns - a.turns);
  }

  /** Spares the busiest few and the latest few that were in trouble, so that a stream of locks that are each used once can't push them out. */
  #makeRoom(): void {
    if (this.#byPath.size < mostLocks) return;
    const busiest = this.#byTurns();
    const troubled = busiest
      .filter(({ troubledMs }) => this.#histories.landmarks.isNear(troubledMs, troubledMs))
      .sort((a, b) => b.troubledMs - a.troubledMs);
    const spared = new Set([...busiest.slice(0, mostLocks / 4), ...troubled.slice(0, mostLocks / 4), this.#busiest]);
    const idle = [...this.#byPath.values()]
      .filter((lock) => lock.openTurns === 0 && !spared.has(lock) && lock.path !== this.#chosen)
      .sort((a, b) => Math.sign(a.turns) - Math.sign(b.turns) || a.usedMs - b.usedMs);
    for (const { path, usedMs } of idle.slice(0, this.#byPath.size - mostLocks + 1)) {
      this.#byPath.delete(path);
      this.#forgottenMs = Math.max(this.#forgottenMs ?? -Infinity, usedMs);
    }
  }
}
