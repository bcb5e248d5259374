/** The names that a reader's code can use. It is plain data, so the build can make it. */

/** What completion knows about a value. */
export interface ValueShape {
  /** Offered after a dot, and as the keys of an object literal. */
  members?: ApiWord[];
  /** Offered inside a string. */
  strings?: string[];
}

export interface ApiWord extends ValueShape {
  label: string;
  /** A function's parameters: `(who, options?)`. */
  detail?: string | undefined;
  info?: string | undefined;
  parameters?: ValueShape[];
  result?: ValueShape;
  /** The index of the argument whose keys become members of the result, as those of a participant do. */
  definitionAt?: number;
}
