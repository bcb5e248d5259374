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

/** @returns false if storage is full or blocked. */
export function writeStored(key: string, value: string): boolean {
  tryStorage(() => localStorage.setItem(prefix + key, value));
  return readStored(key) === value;
}

export function removeStored(key: string): void {
  tryStorage(() => localStorage.removeItem(prefix + key));
}

/** Like `readStored`, for a value that belongs to this tab alone, and survives its reload. */
export function readInTab(key: string): string | null {
  return tryStorage(() => sessionStorage.getItem(prefix + key)) ?? null;
}

export function writeInTab(key: string, value: string): void {
  tryStorage(() => sessionStorage.setItem(prefix + key, value));
}

/** Where the reader's answer to a lesson's new case is stored. */
export const caseAnswerKey = (lesson: string): string => `said:${lesson}/case`;

/** For each beat, in the order of the story: its number, then those of the beats that it has replaced. */
export type BeatNumbers<Id = number> = readonly (readonly Id[])[];

/** @returns a name among a beat's numbers which says that a reader whose furthest slide is `id` has come this far. */
export const passedOnTheWayTo = (id: string): string => `>${id}`;

/** @returns the id of the furthest beat that the reader has come to without leaving one out. */
export function furthestIn(story: string): string {
  return readStored(`seen:${story}/story`) ?? '';
}

/** How many beats of a story the reader has reached or passed. */
export function reachedIn(story: string, beats: BeatNumbers<number | string>): number {
  const furthest = furthestIn(story);
  const countUpTo = (id: string): number => beats.findIndex((own) => isAmong(own, [id])) + 1;
  return countUpTo(passedOnTheWayTo(furthest)) || countUpTo(furthest.replace(/^=/, ''));
}

/**
 * @returns for each beat, whether the reader has seen it: they have come that far, or have played it ahead of its turn.
 * In 0.8.0 the route led readers past some beats, which stay unseen until they are played.
 */
export function seenIn(story: string, beats: BeatNumbers<number | string>): boolean[] {
  const reached = reachedIn(story, beats);
  const [skipped, ahead] = [storedIds(`skipped:${story}`), storedIds(`ahead:${story}`)];
  return beats.map((own, at) => (at < reached ? !isAmong(own, skipped) : isAmong(own, ahead)));
}

/**
 * Records that the reader has played a beat. It says nothing about the beats before it, which a link may have left out.
 *
 * @param at its index.
 */
export function markSeen(story: string, beats: BeatNumbers<string>, at: number): void {
  const before = reachedIn(story, beats);
  const seen = seenIn(story, beats).map((was, index) => was || index === at);
  const gap = beats.findIndex((_, index) => index >= before && !seen[index]);
  const furthestSeen = seen.findLastIndex((was, index) => was && (gap === -1 || index < gap));
  const reached = Math.max(before, furthestSeen + 1);
  const store = (key: string, isListed: (index: number) => boolean): void => {
    const ids = beats.filter((_, index) => isListed(index)).map(([id]) => id);
    if (ids.length > 0 || readStored(key)) writeStored(key, ids.join(' '));
  };
  store(`skipped:${story}`, (index) => index < reached && !seen[index]);
  store(`ahead:${story}`, (index) => index >= reached && seen[index]!);
  if (reached <= before) return;
  const id = beats[reached - 1]![0]!;
  // A primer's figure has the id of its slide, and that id alone may stand for another place in the column.
  writeStored(`seen:${story}/story`, beats.flat().includes(passedOnTheWayTo(id)) ? `=${id}` : id);
}

function storedIds(key: string): string[] {
  return readStored(key)?.split(' ') ?? [];
}

function isAmong(own: readonly (number | string)[], ids: readonly string[]): boolean {
  return own.some((id) => ids.includes(String(id)));
}

export interface StoryPlace {
  /** A lesson's or a primer's id. */
  story: string;
  /** Undefined for its beginning. */
  beat: string | undefined;
}

type LastPlace = StoryPlace & { isOnRoute: boolean };

/** Records where the reader is, for the home page's “Continue”. */
export function writeLastPlace({ story, beat = '', isOnRoute }: LastPlace): void {
  writeStored('last-place', `${story}#${beat}${isOnRoute ? '#route' : ''}`);
}

export function readLastPlace(): LastPlace | undefined {
  const [story, beat, way] = readStored('last-place')?.split('#') ?? [];
  return story ? { story, beat, isOnRoute: way === 'route' } : undefined;
}
