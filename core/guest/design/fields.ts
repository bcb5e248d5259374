import { volatileFields, type FieldChange } from '../../machines/program/design-protocol.ts';
import { copyOf, hasCode, hasLostGetter, packFields, packGraph, refersToField, unpack, unpackFields } from './pack.ts';
import { running } from './process.ts';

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
  /** The fields whose packed value refers to an object in another field. */
  readonly #referring = new Set<string>();
  /** The first values, each packed on its own. */
  #declared = new Map<string, string | null>();

  /** Copies the first values, so that participants share nothing. One with code in it can't be copied. */
  declare(fields: readonly [string, unknown][]): void {
    const packed = packFields(fields, volatileFields.memory);
    const copied = [...packed.keys()].filter((name) => !hasCode(packed.get(name)!));
    const isLinked = copied.some((name) => refersToField(packed.get(name)!));
    const copies = isLinked
      ? unpackFields(copied, (name) => packed.get(name)!)
      : new Map(copied.map((name) => [name, unpack(packed.get(name)!)]));
    for (const [name, value] of fields) {
      this.#values.set(name, copies.has(name) ? copies.get(name) : value);
      this.#written.add(name);
    }
  }

  /** Ends the declarations. */
  seal(): void {
    this.#declared = new Map(this.takeChanges());
    for (const name of this.#referring) this.#declared.set(name, packGraph(this.peek(name)));
    this.#link();
  }

  /** Whether any two fields share an object. */
  get isLinked(): boolean {
    return this.#referring.size > 0;
  }

  wasDeclared(name: string): boolean {
    return this.#declared.has(name);
  }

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

  /** The objects that the author's code has held. */
  held(): unknown[] {
    return [...this.#shared].map((name) => this.peek(name));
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
    const names = [...new Set([...this.#written, ...this.#shared])];
    const present = names.filter((name) => this.#values.has(name));
    const packed = packFields(
      present.map((name) => [name, this.peek(name)]),
      volatileFields.memory,
    );
    for (const name of names) {
      const json = packed.get(name) ?? null;
      if (json === (this.#packed.get(name) ?? null)) continue;
      changes.push([name, json]);
      this.#setPacked(name, json);
    }
    this.#written.clear();
    return changes;
  }

  /** Applies a change that has already been reported. */
  restore([name, json]: FieldChange): void {
    this.#setPacked(name, json);
    this.#shared.delete(name);
    if (json === null) this.#values.delete(name);
    else this.#values.set(name, stillPacked);
  }

  /** @returns a function that undoes all changes that are restored from now on. */
  checkpoint(): () => void {
    const saved = [...this.#values.keys()].map((name): FieldChange => [name, this.#packed.get(name) ?? null]);
    return () => {
      for (const names of [this.#values, this.#packed, this.#shared, this.#referring]) names.clear();
      for (const change of saved) this.restore(change);
    };
  }

  /** Resets what a crash erases: memory, the status, and any field that held a function or a promise. */
  crash(saved: readonly FieldChange[]): void {
    const isJudging = running().stage === 'judging';
    const referring = [...this.#referring].map((name): FieldChange => [name, this.#packed.get(name)!]);
    for (const [name, json] of new Map([...referring, ...saved])) {
      const isLost = Object.values(volatileFields).includes(name) || hasCode(json ?? '');
      if (!isLost && !isJudging && hasLostGetter(json ?? ''))
        throw new TypeError(
          `A getter in "${name}" can’t survive a crash. Make it read only this, in a class or a literal`,
        );
      if (!isLost) this.restore([name, json]);
      else if (isJudging || this.#referring.has(name)) this.restore([name, this.#declared.get(name) ?? null]);
    }
    if (!isJudging) this.#link();
  }

  /** Prepares for a claim. It undoes what the last one has done to the objects that it read, such as sorting them. */
  revert(): void {
    for (const name of this.#shared) this.restore([name, this.#packed.get(name) ?? null]);
    this.#link();
  }

  #setPacked(name: string, json: string | null): void {
    this.#packed.set(name, json);
    if (json !== null && refersToField(json)) this.#referring.add(name);
    else this.#referring.delete(name);
  }

  /** Fields that share an object are unpacked together. A change through one changes the others. */
  #link(): void {
    if (!this.isLinked) return;
    for (const [name, value] of unpackFields(this.#referring, (name) => this.#packed.get(name)!)) {
      this.#values.set(name, value);
      this.#shared.add(name);
    }
  }
}
