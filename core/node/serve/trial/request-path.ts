/** The ways to spell the path of an HTTP request. */
import { matchPath } from './path-pattern.ts';

/** Removes the differences that every server ignores. Source: RFC 3986, section 6.2.2, and RFC 9112, section 3.2.2. */
export function normalizePath(target: string): string {
  const path = target
    .replace(/^https?:\/\/[^/]*/i, '')
    .replace(/%[\da-f]{2}/gi, (escape) => (/^[\w.~-]$/.test(decodePath(escape)) ? decodePath(escape) : escape));
  return withoutDotSegments(path);
}

/**
 * Matches a path as those servers do that ignore case, extra slashes, escapes or a suffix such as `.json`.
 *
 * @returns what each `*` stands for; undefined if no server would route the path to the pattern.
 */
export function looseItemsIn(path: string, pattern: string): string[] | undefined {
  const loose = loosen(normalizePath(path));
  return (matchPath(loosen(pattern), loose) ?? matchPath(loosen(pattern), loose.replace(/\.\w*$/, '')))?.items;
}

/** Leaves a path with an invalid escape as it is. */
export function decodePath(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

function loosen(path: string): string {
  const names = decodePath(path)
    .toLowerCase()
    .replace(/#.*|;[^/]*/g, '')
    .split(/[/\\]/)
    .filter((name) => name !== '');
  return withoutDotSegments(`/${names.join('/')}`);
}

function withoutDotSegments(path: string): string {
  const names: string[] = [];
  for (const name of path.split('/').slice(1)) {
    if (name === '..') names.pop();
    else if (name !== '.') names.push(name);
  }
  return `/${names.join('/')}`;
}
