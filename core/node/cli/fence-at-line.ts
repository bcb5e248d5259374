import { checkFigure } from '../docs/check-figure.ts';
import { fencesIn } from '../docs/fences.ts';
import { readFence } from '../docs/figure-spec.ts';
import { syntaxOf } from '../docs/markdown.ts';
import { withPrimerSettings } from '../docs/named-lesson.ts';
import { diagnosticLines, printWarnings } from '../docs/report.ts';
import { readContent } from '../docs/text-file.ts';
import type { ResolvedRun } from '../views/index.ts';
import { UsageError } from '../wire/usage-error.ts';
import type { Options } from './options.ts';

/**
 * @param line any line of the fence.
 * @returns the fence's run, unless it shows a machine alone, and its settings as options of `figure`.
 * @throws {UsageError}
 */
export async function fenceAtLine(file: string, line: string): Promise<{ run?: ResolvedRun; options: Options }> {
  const fences = fencesIn(await readContent(file), syntaxOf(file));
  const fence = fences.find((fence) => Number(line) >= fence.line - 1 && Number(line) <= fence.lastLine);
  if (!fence) {
    const others = fences.length > 0 ? `try ${fences.map((fence) => fence.line).join(', ')}` : 'it has none';
    throw new UsageError(`${file} has no zootrope fence at line ${line}; ${others}`);
  }
  const spec = readFence(fence.text);
  const checked = checkFigure(spec);
  const [problem] = diagnosticLines(checked, { file, firstLine: fence.line });
  if (problem !== undefined) throw new UsageError(problem);
  printWarnings(checked.played.script, { file, firstLine: fence.line });
  const { view, machine, beat, at = beat } = withPrimerSettings(spec).settings;
  return { run: checked.run, options: { view: view?.value, machine: machine?.value, at: at?.value } };
}
