/** The line at a gate in ZooKeeper, from which every source works out when the server had granted a permit. */

/**
 * A contender holds a permit once fewer are ahead of it than it and all of those allow. A lock or a candidate allows one
 * holder, a semaphore as many as it has permits, and a reader any number.
 */
export class GateLine<Contender> {
  readonly holders = new Set<Contender>();
  readonly #line: Contender[] = [];
  readonly #permitsOf: (contender: Contender) => number;

  constructor(permitsOf: (contender: Contender) => number) {
    this.#permitsOf = permitsOf;
  }

  /** @param isAhead by default, everybody who has joined already is ahead of it. */
  join(contender: Contender, isAhead: (other: Contender) => boolean = () => true): void {
    this.#line.splice(this.#line.findLastIndex(isAhead) + 1, 0, contender);
  }

  /** @returns whether it held a permit. */
  leave(contender: Contender): boolean {
    const place = this.#line.indexOf(contender);
    if (place >= 0) this.#line.splice(place, 1);
    return this.holders.delete(contender);
  }

  waiters(): Contender[] {
    return this.#line.filter((contender) => !this.holders.has(contender));
  }

  /** Gives a permit to those whose turn has come. @returns them, in order. */
  promote(): Contender[] {
    const promoted: Contender[] = [];
    let limit = Infinity;
    for (const [ahead, contender] of this.#line.entries()) {
      limit = Math.min(limit, this.#permitsOf(contender));
      if (ahead >= limit) break;
      if (!this.holders.has(contender)) promoted.push(contender);
      this.holders.add(contender);
    }
    return promoted;
  }
}

/** A contender's znode is created or deleted. */
export interface LineChange<Contender> {
  contender: Contender;
  joins: boolean;
}

/**
 * @param changes in order.
 * @returns for each contender that had a turn, the changes with which it began and ended, in order of the first.
 */
export function turnsIn<Change extends LineChange<{ sequence: number }>>(
  changes: readonly Change[],
  permitsOf: (contender: Change['contender']) => number,
): { contender: Change['contender']; from: Change; to?: Change }[] {
  const line = new GateLine(permitsOf);
  const turns = new Map<Change['contender'], { contender: Change['contender']; from: Change; to?: Change }>();
  for (const change of changes) {
    const { contender, joins } = change;
    if (joins) line.join(contender, ({ sequence }) => sequence <= contender.sequence);
    else if (line.leave(contender)) turns.get(contender)!.to = change;
    for (const next of line.promote()) turns.set(next, { contender: next, from: change });
  }
  return [...turns.values()];
}
