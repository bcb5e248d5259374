import { existsSync } from 'node:fs';
import { join } from 'node:path';

const repository = join(import.meta.dirname, '../../..');

/**
 * Names modules for a rule of the build, such as what goes into a chunk. A pattern that stops matching after a file has moved
 * would only make the site slower, so every path must exist.
 *
 * @param paths files, and folders with a final slash, from the repository's root.
 * @param exceptions files and folders within those that aren't meant.
 * @returns a test of a module's ID.
 * @throws if a path doesn't exist.
 */
export function moduleList(paths: readonly string[], exceptions: readonly string[] = []): (id: string) => boolean {
  const missing = [...paths, ...exceptions].find((path) => !existsSync(join(repository, path)));
  if (missing !== undefined)
    throw new Error(
      `The site's build names ${missing}, which doesn't exist. Correct it in vite.config.ts or web/build/plugins.`,
    );
  const isIn = (list: readonly string[], id: string): boolean => list.some((path) => id.includes(`/${path}`));
  return (id) => isIn(paths, id) && !isIn(exceptions, id);
}
