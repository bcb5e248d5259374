import type { PageParts } from '../html.ts';

/** A page's parts as HTML, which is how the generator returns them. */
export type Placeholders = Record<string, string>;

/** What Vite's plugins need to know about a row of `pages.ts`. */
export interface Template {
  /** In `web/pages`. It contains `page.html`. */
  folder: string;
  /** When the folder's `prerender.ts` adds its parts. The dev server skips `build`. */
  prerender?: 'always' | 'build';
}

interface Recipe<T> {
  /** Targets to make first, in parallel. They only fill the cache: without them the result is the same, and slower. */
  needs?: readonly string[];
  /**
   * The lesson whose runs it simulates, or else a library that is slow until it has warmed up. A worker keeps to one group, so
   * that each run is simulated once, and each library warms up once.
   */
  group?: string;
  make(): T | Promise<T>;
}

/** A part of the site that is generated, usually by running lessons. */
export type Target =
  /** Named like its file: `two-holders.html`. `pages.ts` adds the template. */
  | ({ kind: 'page'; template?: Template } & Recipe<PageParts>)
  /** Named as it is imported: `zootrope:search`. */
  | ({ kind: 'module' } & Recipe<string>)
  /** Named like its file: `two-holders.png`. */
  | ({ kind: 'file' } & Recipe<string | Uint8Array>)
  /** Work that other targets need: `story/two-holders`. Its result stays in the cache. */
  | ({ kind: 'step' } & Recipe<unknown>);

export type Targets = Record<string, Target>;

/** A target without its code, as Vite's plugins see it. */
export interface Listing extends Pick<Target, 'kind' | 'group'> {
  needs: readonly string[];
  template?: Template;
}

/** @returns the code of an object with a lazy import for each key. The specifiers are literals, so that a bundler can follow them. */
export function lazyImports(keys: readonly string[], specifierOf: (key: string) => string): string {
  return `{ ${keys.map((key) => `${JSON.stringify(key)}: () => import('${specifierOf(key)}')`).join(', ')} }`;
}

/** @returns the targets of all items. */
export function targetsFor<T>(items: readonly T[], named: (item: T) => Targets): Targets {
  return Object.fromEntries(items.flatMap((item) => Object.entries(named(item))));
}

/** @returns the code of a module that exports `data` under `name`. Bundlers and browsers parse JSON faster than a literal. */
export function dataModule(data: unknown, name = 'default'): string {
  return `const data = JSON.parse(${JSON.stringify(JSON.stringify(data))});
export { data as ${name} };`;
}
