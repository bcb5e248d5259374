import { bisect } from '../../collections/bisect.ts';

/** A place in a run. Several records can share a millisecond, so `seq` says which of those at `atMs` have happened. */
export interface Instant {
  atMs: number;
  seq: number;
}

/** A value that changes during a run: each entry holds from its record until the next entry. */
export type Track<T> = [atMs: number, seq: number, value: T][];

/** @returns the instant after everything that happens at this time. */
export function instantAt(atMs: number): Instant {
  return { atMs, seq: Infinity };
}

/** Whether `event` is at or before `now`. An event that never happens is undefined. */
export function hasHappened(event: Instant | undefined, now: Instant): boolean {
  return event !== undefined && (event.atMs < now.atMs || (event.atMs === now.atMs && event.seq <= now.seq));
}

/** @returns the index of the entry that holds at `now`, or -1 before the first. */
export function indexAt(track: Track<unknown>, now: Instant): number {
  const { atMs, seq } = now;
  return bisect(track, (entry) => entry[0] > atMs || (entry[0] === atMs && entry[1] > seq)) - 1;
}

/** @returns the value at `now`; undefined before the first entry. */
export function valueAt<T>(track: Track<T>, now: Instant): T | undefined {
  const index = indexAt(track, now);
  // Reading index -1 is a slow lookup by name.
  return index < 0 ? undefined : track[index]![2];
}

/** Sets the value from a record on. Call it in the order of the trace. A value equal to the last adds no entry. */
export function setValue<T>(track: Track<T>, { atMs, seq }: Instant, value: T): void {
  if (track.at(-1)?.[1] === seq) track.pop();
  const last = track.at(-1);
  if (!last || !isEqual(last[2], value)) track.push([atMs, seq, value]);
}

/** Values are primitives, or objects of primitives. */
function isEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  for (const key in a) if (a[key as keyof object] !== b[key as keyof object]) return false;
  for (const key in b) if (a[key as keyof object] !== b[key as keyof object]) return false;
  return true;
}

/** @returns only the place of a record, to store it without the rest. */
export function instantOf({ atMs, seq }: Instant): Instant {
  return { atMs, seq };
}

/** @returns the changes of a count in the last `withinMs`, the latest first. */
export function recentChanges(count: Track<number>, now: Instant, withinMs: number): { by: number; ageMs: number }[] {
  const changes = [];
  for (let index = indexAt(count, now); index > 0 && now.atMs - count[index]![0] < withinMs; index--)
    changes.push({ by: count[index]![2] - count[index - 1]![2], ageMs: now.atMs - count[index]![0] });
  return changes;
}
