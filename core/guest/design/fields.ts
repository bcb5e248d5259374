import { volatileFields, type FieldChange } from '../../machines/program/design-protocol.ts';
import { copyOf, pack, unpack } from './pack.ts';

/** Stands for a value that is unpacked when it is first read. Most claims read few fields. */
const stillPacked = Symbol('still packed');

/**
 * A participant's fields, or a store's keys. It finds those that changed in a turn without looking at all of them.
 *
 * Limitation: an object that the code has held is packed whole after every turn, so a list that keeps growing costs quadratic time.
 */
export class Fields {
  readonly #values = new Map<string, unknown>();
  /** The values at the end of the last turn. */
  readonly #packed = new Map<string, string | null>();
  readonly #written = new Set<string>();
  /** Objects that the author's code has held, and so can change in any turn. */
  readonly #shared = new Set<string>();

  names(): string[] {
    return [...this.#values.keys()].filter((name) => !Object.values(volatileFields).includes(name));
  }

  has(name: string): boolean {
    return this.#values.has(name);
  }

  /** For the author's code. */
  get(name: string): unknown {
    const value = this.peek(name);
    if (typeof value === 'object' && value !== null) this.#shared.add(name);
    return value;
  }

  /** For callers that don't change the value. */
  peek(name: string): unknown {
    if (this.#values.get(name) === stillPacked) this.#values.set(name, unpack(this.#packed.get(name)!));
    return this.#values.get(name);
  }

  set(name: string, value: unknown): void {
    this.#values.set(name, value);
    (typeof value === 'object' ? this.#shared : this.#written).add(name);
  }

  setCopy(name: string, value: unknown): void {
    this.#values.set(name, copyOf(value));
    this.#written.add(name);
  }

  delete(name: string): void {
    this.#values.delete(name);
    this.#shared.delete(name);
    this.#written.add(name);
  }

  takeChanges(): FieldChange[] {
    const changes: FieldChange[] = [];
    if (this.#written.size + this.#shared.size === 0) return changes;
    for (const name of new Set([...this.#written, ...this.#shared])) {
      const json = this.#values.has(name) ? pack(this.peek(name)) : null;
      if (json !== (this.#packed.get(name) ?? null)) changes.push([name, json]);
      this.#packed.set(name, json);
    }
    this.#written.clear();
    return changes;
  }

  /** Applies a change that has already been reported. */
  restore([name, json]: FieldChange): void {
    this.#packed.set(name, json);
    this.#shared.delete(name);
    if (json === null) this.#values.delete(name);
    else this.#values.set(name, stillPacked);
  }

  /** Undoes what a claim has done to the objects that it read, such as sorting them. */
  revert(): void {
    for (const name of this.#shared) this.restore([name, this.#packed.get(name) ?? null]);
  }
}
