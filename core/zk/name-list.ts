/**
 * An immutable list of names. Successive listings of a set share their unchanged parts, so listing a hundred thousand
 * children again costs no more than listing a few.
 */
export class NameList implements Iterable<string> {
  readonly length: number;
  /** The total length of all names. */
  readonly characters: number;
  readonly #parts: readonly (readonly string[])[];

  constructor(parts: readonly (readonly string[])[], length: number, characters: number) {
    this.#parts = parts;
    this.length = length;
    this.characters = characters;
  }

  at(index: number): string | undefined {
    const [part, place] = this.#find(index);
    return this.#parts[part]?.[place];
  }

  /** @returns a copy without the name at this index. */
  without(index: number): NameList {
    const [part, place] = this.#find(index);
    const left = this.#parts[part];
    const gone = left?.[place];
    if (gone === undefined) return this;
    const parts = this.#parts.with(part, left!.toSpliced(place, 1));
    return new NameList(parts, this.length - 1, this.characters - gone.length);
  }

  *[Symbol.iterator](): Iterator<string> {
    for (const part of this.#parts) yield* part;
  }

  toJSON(): string[] {
    return this.#parts.flat();
  }

  #find(index: number): [part: number, place: number] {
    let [part, place] = [0, index];
    for (let names = this.#parts[0]; names && place >= names.length; names = this.#parts[++part]) place -= names.length;
    return [part, place];
  }
}

/** A list of children. The simulator returns long ones as a `NameList`. */
export type Names = readonly string[] | NameList;

export function charactersIn(names: Names): number {
  if (names instanceof NameList) return names.characters;
  let characters = 0;
  for (const name of names) characters += name.length;
  return characters;
}

export function withoutName(names: Names, index: number): Names {
  return names instanceof NameList ? names.without(index) : names.toSpliced(index, 1);
}
