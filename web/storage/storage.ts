/** Browser storage. Every key has this prefix, and nothing is sent anywhere. */

const prefix = 'zootrope:';

/** Storage may be blocked or full, as in a private window. Pages work without it. */
function tryStorage<T>(access: () => T): T | undefined {
  try {
    return access();
  } catch {
    return undefined;
  }
}

/** @returns the stored value, or null if there is none or storage is unavailable. */
export function readStored(key: string): string | null {
  return tryStorage(() => localStorage.getItem(prefix + key)) ?? null;
}

export function storedKeys(start: string): string[] {
  const keys = tryStorage(() => Object.keys(localStorage)) ?? [];
  return keys.filter((key) => key.startsWith(prefix + start)).map((key) => key.slice(prefix.length));
}

export function writeStored(key: string, value: string): void {
  tryStorage(() => localStorage.setItem(prefix + key, value));
}

/** For each beat, in the order of the story: its number, then those of the beats that it has replaced. */
export type BeatNumbers<Id = number> = readonly (readonly Id[])[];

/** How many beats of a lesson the reader has reached. Only the furthest beat's number is stored. */
export function seenOf(lesson: string, beats: BeatNumbers<number | string>): number {
  const furthest = readStored(`seen:${lesson}/story`);
  return beats.findIndex((own) => own.some((id) => String(id) === furthest)) + 1;
}

/** Records that the reader has reached the beat at this index. */
export function markSeen(lesson: string, beats: BeatNumbers<number | string>, at: number): void {
  if (at + 1 > seenOf(lesson, beats)) writeStored(`seen:${lesson}/story`, String(beats[at]?.[0]));
}

export interface StoryPlace {
  /** A lesson's or a primer's id. */
  story: string;
  /** Undefined for its beginning. */
  beat: string | undefined;
}

/** Records where the reader is, for the home page's “Continue”. */
export function writeLastPlace(story: string, beat: string): void {
  writeStored('last-place', `${story}#${beat}`);
}

export function readLastPlace(): StoryPlace | undefined {
  const [story, beat] = readStored('last-place')?.split('#') ?? [];
  return story ? { story, beat } : undefined;
}
