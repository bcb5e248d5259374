/** Hands out numbers that aren't in use. It prefers low ones, so that a picture needs few addresses. */

/** Beyond these, any free number will do, since a search for the lowest would take longer the more are in use. */
const mostSearched = 32;

export class Indexes {
  readonly #taken = new Set<number>();
  readonly #freeBeyond: number[] = [];

  get isEmpty(): boolean {
    return this.#taken.size === 0;
  }

  has(index: number): boolean {
    return this.#taken.has(index);
  }

  take(): number {
    let index = 0;
    while (index < mostSearched && this.#taken.has(index)) index++;
    if (index === mostSearched) index = this.#freeBeyond.pop() ?? this.#taken.size;
    this.#taken.add(index);
    return index;
  }

  vacate(index: number): void {
    if (this.#taken.delete(index) && index >= mostSearched) this.#freeBeyond.push(index);
  }
}
