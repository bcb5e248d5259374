import { SvelteMap } from 'svelte/reactivity';
import { readInTab, readStored, removeStored, storedKeys, writeInTab, writeStored } from '../storage/storage.ts';

/** A value that storage has refused, and what storage held in its place. */
type Refused = [value: string, stored: string | null];

/**
 * Storage for what a reader has made. Unlike a preference, it must not vanish when the browser's storage is full or blocked.
 * What storage refuses stays in this tab, also after a reload, and is stored as soon as there is room.
 *
 * Limitation: if the tab's storage is blocked too, it lasts only as long as the page.
 */
export class OwnWork {
  readonly #prefix: string;
  readonly #isTyped: (value: string) => boolean;
  readonly #refused: SvelteMap<string, Refused>;

  /**
   * @param prefix begins the keys, so it is a stored name.
   * @param isTyped whether a value has anything that the reader typed.
   */
  constructor(prefix: string, isTyped: (value: string) => boolean) {
    this.#prefix = prefix;
    this.#isTyped = isTyped;
    this.#refused = new SvelteMap(JSON.parse(readInTab(`unsaved:${prefix}`) ?? '[]') as [string, Refused][]);
    if (this.#refused.size > 0) this.#storeRefused();
  }

  /** Whether closing the tab would lose something that the reader typed. */
  get hasUnsaved(): boolean {
    return [...this.#refused.values()].some(([value]) => this.#isTyped(value));
  }

  isUnsaved(id: string): boolean {
    return this.#refused.has(id);
  }

  /** Whether another tab has changed the stored value since this tab's was refused. */
  isOvertaken(id: string): boolean {
    return this.isUnsaved(id) && this.#refused.get(id)![1] !== readStored(this.#prefix + id);
  }

  ids(): string[] {
    const stored = storedKeys(this.#prefix).map((key) => key.slice(this.#prefix.length));
    return [...new Set([...stored, ...this.#refused.keys()])];
  }

  read(id: string): string | null {
    return this.#refused.get(id)?.[0] ?? readStored(this.#prefix + id);
  }

  write(id: string, value: string): void {
    if (writeStored(this.#prefix + id, value)) this.#refused.delete(id);
    else this.#refused.set(id, [value, readStored(this.#prefix + id)]);
    this.#storeRefused();
  }

  /** Leaves another tab's later version alone. */
  remove(id: string): void {
    if (!this.isOvertaken(id)) removeStored(this.#prefix + id);
    this.#refused.delete(id);
    this.#storeRefused();
  }

  #storeRefused(): void {
    for (const [id, [value]] of this.#refused)
      if (!this.isOvertaken(id) && writeStored(this.#prefix + id, value)) this.#refused.delete(id);
    writeInTab(`unsaved:${this.#prefix}`, JSON.stringify([...this.#refused]));
    if (this.hasUnsaved) addEventListener('beforeunload', this.#askBeforeLeaving);
  }

  readonly #askBeforeLeaving = (event: Event): void => {
    if (this.hasUnsaved) event.preventDefault();
  };
}
