import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { machineFile } from '../../../embedding/fence/machine-file.ts';
import { readFence } from '../../../embedding/fence/read-spec.ts';
import { checkBuiltPage } from '../built-page.ts';
import type { FigureBlock } from '../code-block.ts';
import { figureData, type FenceOptions } from '../fence-figure.ts';
import { forgetAstroCache, recordNamedFile } from './cache-key.ts';
import { astroRuns, stopAstroBuild } from './command.ts';

/** What a plugin does with a page. */
interface PageTools {
  /** @returns a figure's mdast data. */
  draw: (figure: FigureBlock) => Record<string, unknown>;
  /** Checks the page's whole text. */
  check: (source: string) => void;
}

/** If Astro is rendering the page, a failure stops its build, and its cache depends on the files that the figures name. */
export function guardedInAstro<Result>(
  page: string,
  options: FenceOptions | undefined,
  render: (tools: PageTools) => Result,
): Result {
  const onFile = (file: string) => astroRuns() && recordNamedFile(file, page, options ?? {});
  try {
    return render({
      draw(figure) {
        if (astroRuns()) missingFiles(figure).forEach(onFile);
        return figureData(figure.text, { ...figure, onFile }, options);
      },
      check: (source) => checkBuiltPage(source, page, { ...options, onFile }),
    });
  } catch (error) {
    if (!astroRuns()) throw error;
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
