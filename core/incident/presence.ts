import type { Ephemeral } from './ephemeral.ts';

/**
 * Ephemerals that exist, in the order in which they came. A log has millions that come and go: those that have gone are told by their end
 * and dropped together, which costs less than taking each out.
 */
export class Presence {
  #all: Ephemeral[] = [];
  #first = 0;
  #gone = 0;

  get size(): number {
    return this.#all.length - this.#first - this.#gone;
  }

  add(ephemeral: Ephemeral): void {
    this.#all.push(ephemeral);
  }

  /** One of them has its end now. */
  drop(): void {
    this.#gone++;
    for (; this.#gone > 0 && this.#all[this.#first]!.toMs !== undefined; this.#gone--) this.#first++;
    if (this.#first + this.#gone < 16 || this.#first + this.#gone < this.#all.length / 2) return;
    this.#all = this.all();
    [this.#first, this.#gone] = [0, 0];
  }

  first(): Ephemeral | undefined {
    return this.#all[this.#first];
  }

  all(): Ephemeral[] {
    const there = this.#all.slice(this.#first);
    return this.#gone === 0 ? there : there.filter(({ toMs }) => toMs === undefined);
  }
}
