/** What the page remembers for its reader, on the reader's machine and nowhere else. */

const prefix = 'zootrope:';

/** @returns what was kept, or null: a browser may refuse, and then nothing was. */
export function readStored(key: string): string | null {
  try {
    return localStorage.getItem(prefix + key);
  } catch {
    return null;
  }
}

export function keysKept(beginning: string): string[] {
  try {
    const keys = Object.keys(localStorage).filter((key) => key.startsWith(prefix + beginning));
    return keys.map((key) => key.slice(prefix.length));
  } catch {
    return [];
  }
}

export function writeStored(key: string, value: string): void {
  try {
    localStorage.setItem(prefix + key, value);
  } catch {
    // Private windows may refuse: the page works without a memory.
  }
}

/** For each beat, in the order of the story: its number, then those of the beats that it has replaced. */
export type BeatNumbers = readonly (readonly number[])[];

/** How many beats of a lesson the reader has reached. Only the furthest beat's number is stored. */
export function seenOf(lesson: string, beats: BeatNumbers): number {
  const furthest = Number(readStored(`seen:${lesson}/story`));
  return beats.findIndex((own) => own.includes(furthest)) + 1;
}

/** The reader has reached the beat at this index. */
export function see(lesson: string, beats: BeatNumbers, at: number): void {
  if (at + 1 > seenOf(lesson, beats)) writeStored(`seen:${lesson}/story`, String(beats[at]?.[0]));
}
