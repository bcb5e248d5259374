/** Paths in checks and triggers, where a `*` stands for any text within one name: `/orders/*`, `/locks/order-*`. */

export interface PathMatch {
  /** The znode that the pattern names: the path itself, or one of its ancestors. */
  root: string;
  /** What each `*` stands for. */
  items: string[];
}

export function starsIn(pattern: string): number {
  return pattern.split('*').length - 1;
}

/** @throws {RangeError} */
export function checkPattern(pattern: string): void {
  if (pattern.split('/').some((name) => starsIn(name) > 1))
    throw new RangeError(`"${pattern}" has more than one * in a name; try /orders/*, which includes everything below`);
}

/** @returns undefined unless the path is at or below a znode that fits the pattern. */
export function matchPath(pattern: string, path: string): PathMatch | undefined {
  if (pattern === '/') return { root: pattern, items: [] };
  const wanted = pattern.split('/');
  const names = path.split('/', wanted.length);
  if (names.length < wanted.length) return undefined;
  const items: string[] = [];
  for (const [at, name] of names.entries()) {
    const [prefix = '', suffix] = wanted[at]!.split('*');
    if (suffix === undefined) {
      if (name !== prefix) return undefined;
      continue;
    }
    const item = name.slice(prefix.length, name.length - suffix.length);
    if (name !== prefix + item + suffix) return undefined;
    items.push(item);
  }
  return { root: names.join('/'), items };
}

export function isAtOrBelow(path: string, pattern: string): boolean {
  return matchPath(pattern, path) !== undefined;
}

export function fitsPattern(path: string, pattern: string): boolean {
  return matchPath(pattern, path)?.root === path;
}

/** Replaces the stars in order, as far as there are items. */
export function fillPattern(pattern: string, items: readonly string[]): string {
  let next = 0;
  return pattern.replaceAll('*', (star) => items[next++] ?? star);
}
