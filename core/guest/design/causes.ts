/**
 * An error's `cause` often holds a library's request or response, with functions and cycles in it. The error must still
 * arrive, so whatever can't be packed is left out of its cause.
 */

/** Marks a value as a cause, for `pack`. */
export class Cause {
  readonly value: unknown;
  /** By depth, the objects that lead to the one that is being packed. */
  readonly #path: object[] = [];
  readonly #seen = new Set<object>();
  #hasCycle = false;

  constructor(value: unknown) {
    this.value = value;
  }

  /**
   * Call it for each object in the order of packing. Once there is a cycle, every object that occurs again counts as
   * part of one, since the paths through a web of objects grow exponentially.
   */
  closesCycle(object: object, depth: number): boolean {
    this.#path.length = depth;
    if (this.#path.includes(object)) this.#hasCycle = true;
    if (this.#hasCycle && this.#seen.has(object)) return true;
    this.#path.push(object);
    this.#seen.add(object);
    return false;
  }
}
