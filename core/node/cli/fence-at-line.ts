import type { Diagram } from '../../pictures/statechart/diagram.ts';
import type { Sequence } from '../../pictures/sequence/sequence.ts';
import { checkDesign } from '../docs/check-design.ts';
import { located, printDesignDoubts } from '../docs/design-verdict.ts';
import { checkFigure, type CheckedFigure } from '../docs/check-figure.ts';
import { machineReader } from '../docs/fence-machine.ts';
import { fencesIn } from '../docs/fences.ts';
import type { FenceSpec } from '../../embedding/fence/figure-spec.ts';
import { readFence } from '../../embedding/fence/read-spec.ts';
import { syntaxOf } from '../docs/markdown.ts';
import { withPrimerSettings } from '../../embedding/fence/named-lesson.ts';
import { diagnosticLines, printUntested, printWarnings, type TextLocation } from '../docs/report.ts';
import { locationOf, readContent } from '../docs/text-file.ts';
import type { ResolvedRun } from '../../embedding/fence/resolved-run.ts';
import { catalog } from '../views/package-data.ts';
import { UsageError } from '../../text/usage-error.ts';
import type { Options } from './options.ts';

export interface PlayedFence {
  /** Absent for a machine alone. */
  run?: ResolvedRun;
  /** For a machine from a file. */
  diagram?: Diagram | undefined;
  /** For the view `ending`. */
  ending?: { lesson: string; heading: string | undefined };
  design?: { sequence: Sequence; caption: string | undefined };
  /** Its settings as options of `figure`. */
  options: Options;
}

/** `--line` may be any line of the fence. A page with only one fence needs none. @throws {UsageError} */
export async function fenceAtLine(file: string, options: Options): Promise<PlayedFence> {
  const { line } = options;
  const fences = fencesIn(await readContent(file), syntaxOf(file));
  const name = locationOf(file).file;
  const lines = fences.map((fence) => fence.line).join(', ');
  if (fences.length === 0) throw new UsageError(`${name} has no fence named zootrope, so there is nothing to draw`);
  if (line === undefined && fences.length > 1)
    throw new UsageError(`${name} has ${fences.length} zootrope fences; pick one with --line (${lines})`);
  const fence = fences.find(
    (fence) => line === undefined || (Number(line) >= fence.line - 1 && Number(line) <= fence.lastLine),
  );
  if (!fence) throw new UsageError(`${name} has no zootrope fence at line ${line}; try ${lines}`);
  const place = { file: name, firstLine: fence.line };
  return fence.isDesign ? playDesign(fence.text, place, options.page) : playFence(fence.text, place, options);
}

/** Like a text, it is drawn whether or not its claims hold. @throws {UsageError} */
export function playDesign(source: string, place: TextLocation, page = place.file): PlayedFence {
  const design = checkDesign(source, undefined, { page });
  const { sequence, spec, mistake } = design;
  if (!sequence) throw new UsageError(located(mistake!, place));
  printDesignDoubts(design, place);
  return playedDesign(sequence, spec);
}

export function playedDesign(sequence: Sequence, spec: FenceSpec): PlayedFence {
  const { caption, at } = spec.settings;
  return { design: { sequence, caption: caption?.value }, options: { at: at?.value } };
}

/** @throws {UsageError} */
export function playFence(text: string, place: TextLocation, options: Options): PlayedFence {
  const spec = readFence(text);
  const readMachine = machineReader(options.page ?? place.file, { runModules: options['run-modules'] });
  const isEnding = spec.settings.view?.value === 'ending';
  const checked = checkFigure(spec, { readMachine, draws: !isEnding });
  const [problem] = diagnosticLines(checked, place);
  if (problem !== undefined) throw new UsageError(problem);
  printWarnings(checked.played.script, place);
  printUntested(checked, place);
  return playedFence(spec, checked);
}

export function playedFence(spec: FenceSpec, checked: CheckedFigure): PlayedFence {
  const { lesson, view, machine, caption, beat, at = beat } = withPrimerSettings(catalog, spec).settings;
  if (view?.value === 'ending')
    return { ending: { lesson: lesson!.value, heading: caption?.value ?? checked.played.script.title }, options: {} };
  return {
    run: checked.run && { ...checked.run, heading: caption?.value ?? checked.run.heading },
    diagram: checked.ownMachine?.diagram,
    options: { view: view?.value, machine: machine?.value, at: at?.value },
  };
}
