/**
 * Znode paths.
 *
 * Source: `org.apache.zookeeper.common.PathUtils.validatePath` of Apache ZooKeeper 3.8.
 */

export const rootPath = '/';

/**
 * @param sequential the server appends digits before it validates, so such a path may end in a slash.
 * @returns why the path is invalid, or undefined if it is valid. Indices count UTF-16 units, as in Java.
 */
export function validatePath(path: string, { sequential = false } = {}): string | undefined {
  const whole = sequential ? `${path}1` : path;
  if (whole === '') return 'a path has at least one character';
  if (!whole.startsWith('/')) return 'a path starts with /';
  if (whole === rootPath) return undefined;
  if (whole.endsWith('/')) return 'a path does not end with /';
  for (let at = 1; at < whole.length; at++) {
    if (whole[at] === '/' && whole[at - 1] === '/') return `an empty name at ${at}`;
    if (isForbidden(whole.charCodeAt(at))) return `a character that no name may have at ${at}`;
  }
  return whole.split('/').some((name) => name === '.' || name === '..') ? 'a relative path' : undefined;
}

/** @returns undefined for the root. */
export function parentOf(path: string): string | undefined {
  if (path === rootPath) return undefined;
  return path.slice(0, Math.max(1, path.lastIndexOf('/')));
}

/** @returns the ancestors from the top down, without the root. */
export function ancestorsOf(path: string): string[] {
  const names = path.split('/').slice(1, -1);
  return names.map((_name, at) => `/${names.slice(0, at + 1).join('/')}`);
}

/** @returns the last component of a path, which is empty for the root. */
export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

export function joinPath(parent: string, name: string): string {
  return parent === rootPath ? `/${name}` : `${parent}/${name}`;
}

/** Control characters, surrogates, private use and specials. Checked by UTF-16 unit, which also rules out emoji. */
function isForbidden(unit: number): boolean {
  return (
    unit <= 0x1f ||
    (unit >= 0x7f && unit <= 0x9f) ||
    (unit >= 0xd800 && unit <= 0xf8ff) ||
    (unit >= 0xfff0 && unit <= 0xffff)
  );
}
