/** Paths in checks and triggers, where a `*` stands for any text within one name: `/orders/*`, `/locks/order-*`. */
import { editDistance } from '../../../text/did-you-mean.ts';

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

/** Whether a path would fit the pattern, or be the parent of its items, but for one typo or a chroot. */
export function isNearMiss(path: string, pattern: string): boolean {
  const wanted = pattern.split('/').slice(1);
  const names = path.split('/').slice(1);
  if (names.some((_, at) => at > 0 && fitsPattern(`/${names.slice(at).join('/')}`, pattern))) return true;
  if (wanted.slice(names.length).some((name) => starsIn(name) === 0)) return false;
  const [typo, ...others] = wanted.flatMap((name, at) =>
    at >= names.length || fitsPattern(`/${names[at]}`, `/${name}`) ? [] : { name, used: names[at]! },
  );
  if (!typo || others.length > 0) return false;
  const [prefix = '', suffix] = typo.name.split('*');
  const meant = suffix === undefined ? [typo.used] : [-1, 0, 1].map((more) => typo.used.slice(0, prefix.length + more));
  // Names that differ in a number, or are very short, are usually different things.
  const letters = (name: string): string => name.replace(/\d/g, '');
  const isTypo = (name: string): boolean =>
    Math.abs(name.length - prefix.length) <= 1 && editDistance(letters(name), letters(prefix)) === 1;
  return prefix.length >= 3 && meant.some(isTypo);
}

/** Replaces the stars in order, as far as there are items. */
export function fillPattern(pattern: string, items: readonly string[]): string {
  let next = 0;
  return pattern.replaceAll('*', (star) => items[next++] ?? star);
}
