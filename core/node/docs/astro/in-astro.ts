import type { FenceOptions } from '../fence-figure.ts';
import { forgetAstroCache, recordNamedFile } from './cache-key.ts';
import { astroRuns, stopAstroBuild, withAstroDefaults } from './command.ts';

type Draw<Result> = (options: FenceOptions | undefined, onFile?: (file: string) => void) => Result;

/** Calls `draw`. If the page is being rendered by Astro, a failure stops the build, and the cache depends on the files that are read. */
export function guardedInAstro<Result>(page: string, given: FenceOptions | undefined, draw: Draw<Result>): Result {
  if (!astroRuns()) return draw(given);
  const options = withAstroDefaults(given);
  try {
    return draw(options, (file) => recordNamedFile(file, page, options));
  } catch (error) {
    stopAstroBuild(error, page);
    // Astro may now cache the page without its content.
    forgetAstroCache();
    throw error;
  }
}
