/**
 * An immutable queue in chunks, so that adding or removing items doesn't copy all of it. For queues that grow to tens
 * of thousands of items under overload.
 */
export interface Fifo<T> {
  /** Parts of equal length, the oldest first. */
  parts: readonly (readonly T[])[];
  /** How many items of the first part have been removed. */
  left: number;
  /** The newest items, up to one part's length. */
  last: readonly T[];
}

const partLength = 64;

export const emptyFifo: Fifo<never> = { parts: [], left: 0, last: [] };

export function fifoLength({ parts, left, last }: Fifo<unknown>): number {
  return parts.length * partLength - left + last.length;
}

export function enqueued<T>({ parts, left, last }: Fifo<T>, item: T): Fifo<T> {
  return last.length < partLength
    ? { parts, left, last: [...last, item] }
    : { parts: [...parts, last], left, last: [item] };
}

/** @returns the item at this index from the front, if there is one. */
export function fifoAt<T>({ parts, left, last }: Fifo<T>, index: number): T | undefined {
  const place = index + left;
  const part = parts[Math.floor(place / partLength)];
  return part ? part[place % partLength] : last[place - parts.length * partLength];
}

export function without<T>(line: Fifo<T>, count: number): Fifo<T> {
  const left = line.left + Math.min(count, fifoLength(line));
  const gone = Math.min(line.parts.length, Math.floor(left / partLength));
  const parts = gone === 0 ? line.parts : line.parts.slice(gone);
  const rest = left - gone * partLength;
  return parts.length === 0 ? { parts, left: 0, last: line.last.slice(rest) } : { parts, left: rest, last: line.last };
}

export function fifoItems<T>({ parts, left, last }: Fifo<T>): T[] {
  return [...parts.flat(), ...last].slice(left);
}

export function fifoOf<T>(items: readonly T[]): Fifo<T> {
  return items.reduce<Fifo<T>>(enqueued, emptyFifo);
}
