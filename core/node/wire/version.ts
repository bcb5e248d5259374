import { existsSync, readFileSync } from 'node:fs';

export function version(): string {
  return (JSON.parse(readFileSync(packageFile('package.json'), 'utf8')) as { version: string }).version;
}

/** @returns a file of this package by its path there. The root is one folder further up for built code than for source. */
export function packageFile(path: string): URL {
  const found = ['../../../', '../../../../'].map((root) => new URL(root + path, import.meta.url));
  return found.find((path) => existsSync(path))!;
}
