import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { machineFile } from '../../../embedding/fence/machine-file.ts';
import { readFence } from '../../../embedding/fence/read-spec.ts';
import type { FigureBlock } from '../code-block.ts';
import { figureData, type FenceOptions } from '../fence-figure.ts';
import { forgetAstroCache, recordNamedFile } from './cache-key.ts';
import { astroRuns, stopAstroBuild, withAstroDefaults } from './command.ts';

type Draw = (figure: FigureBlock) => Record<string, unknown>;

/**
 * Calls `render` with the options that apply, and a function that makes a figure's mdast data. If Astro is rendering the
 * page, a failure stops its build, and its cache depends on the files that the figures name.
 */
export function guardedInAstro<Result>(
  page: string,
  given: FenceOptions | undefined,
  render: (options: FenceOptions | undefined, draw: Draw) => Result,
): Result {
  if (!astroRuns()) return render(given, (figure) => figureData(figure.text, figure, given));
  const options = withAstroDefaults(given);
  const onFile = (file: string) => recordNamedFile(file, page, options);
  try {
    return render(options, (figure) => {
      missingFiles(figure).forEach(onFile);
      return figureData(figure.text, { ...figure, onFile }, options);
    });
  } catch (error) {
    stopAstroBuild(error, page);
    // Astro may now cache the page without its content.
    forgetAstroCache();
    throw error;
  }
}

/** An author may write the fence first, and its error must go away when the file appears. */
function missingFiles({ text, file }: FigureBlock): string[] {
  const { design, machine } = readFence(text).settings;
  const paths = [design?.value, machineFile(machine?.value)?.file].flatMap((name) =>
    name ? resolve(dirname(file), name) : [],
  );
  return paths.filter((path) => !existsSync(path));
}
