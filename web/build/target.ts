/** The text for each double-brace placeholder of a page's template. */
export type Placeholders = Record<string, string>;

interface Recipe<T> {
  /** Targets to make first, in parallel. They only fill the cache: without them the result is the same, and slower. */
  needs?: readonly string[];
  /** The lesson whose runs it simulates. Its targets go to one worker, which simulates each run once. */
  lesson?: string;
  make(): T | Promise<T>;
}

/** Something that the site needs and that comes from running the lessons. */
export type Target =
  /** Named like its file: `two-holders.html`. */
  | ({ kind: 'page'; template: string } & Recipe<Placeholders>)
  /** Named as it is imported: `zootrope:search`. */
  | ({ kind: 'module' } & Recipe<string>)
  /** Named like its file: `two-holders.png`. */
  | ({ kind: 'file' } & Recipe<string | Uint8Array>)
  /** Work that other targets need: `story/two-holders`. Its result stays in the cache. */
  | ({ kind: 'step' } & Recipe<unknown>);

export type Targets = Record<string, Target>;

/** A target without its code, as Vite's plugins see it. */
export interface Listing extends Pick<Target, 'kind' | 'lesson'> {
  needs: readonly string[];
  template?: string;
}

/** @returns one target for each item. */
export function targetsFor<T>(items: readonly T[], named: (item: T) => Targets): Targets {
  return Object.fromEntries(items.flatMap((item) => Object.entries(named(item))));
}
