/** The rest of the program, which the listings import. */

interface Hybrid {
  time: number;
  count: number;
}
type Vector = Record<string, number>;
type Stamp = number | Hybrid | Vector;

interface Row {
  address: string;
  stamp?: Stamp;
  version?: number;
}

/** A replica's or a database's own copy. Before the first write, its stamp and version are the lowest there are. */
export const db: {
  readonly row: { stamp: Stamp; version: number };
  store(row: Row): void;
  /** Keeps the stored address too, for a person to choose. */
  keepBoth(row: Row): void;
};
/** Has this replica's `onWrite` called at once, and the other's when the message arrives. */
export function sendToBoth(write: Row): void;
/** Whether the stamps are equal, and the write comes from the region whose name sorts last. */
export function winsTie(write: Row): boolean;
/** Compares the times, then the counts, and between replicas then their names. */
export function isHigher(stamp: Hybrid, other: Stamp): boolean;
export function compare(stamp: Vector, other: Stamp): 'before' | 'same' | 'after' | 'concurrent';
/** A replica's hybrid clock, and its vector clock. */
export const seen: Readonly<Hybrid> & { movePast(stamp: Hybrid): void };
export const vector: { next(): Vector; merge(stamp: Vector): void };
/** Calls East's `onWrite`, from either region. */
export const east: { write(address: string, version: number): Promise<boolean> };

/** The single database, as an app server sees it. */
export const database: {
  put(address: string, stamp: Stamp): void;
  putIf(address: string, version: number): Promise<boolean>;
};
/** This server's name. */
export const me: 'ana' | 'bo';
/** For each server, how many of its events this server has heard of. */
export const counts: Record<'ana' | 'bo', number> & Vector;
export const lastRead: { version: number };
/** Shows the stored address to the person, who may then save again. */
export function readAndDecideAgain(): Promise<void>;
