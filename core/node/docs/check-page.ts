/** Judges the figures of one page, and the verdicts under them. `zootrope check` and every build go by this. */
import { settingIn } from '../../../lessons/kit/element/settings.ts';
import { prove } from '../../authoring/language/prove.ts';
import { readFence } from '../../embedding/fence/read-spec.ts';
import type { DesignReport } from '../design/design-report.ts';
import { checkDesign } from './check-design.ts';
import { checkElement, type CheckedElement, withoutClaims } from './check-element.ts';
import { checkFigure, type CheckedFigure } from './check-figure.ts';
import { designStatus } from './design-verdict.ts';
import type { PageElement } from './elements.ts';
import { machineReader } from './fence-machine.ts';
import type { Fence, FlawedFence } from './fences.ts';
import type { AssembledFigure, PlacedFlaw } from './page-figures.ts';
import { exitStatus } from './report.ts';
import { withoutDrawingSettings } from './text-file.ts';
import { designVerdictLine, verdictLine, type VerdictLine } from './verdict-line.ts';

export type PageFigure = Fence | PageElement | AssembledFigure | Pick<Fence, 'line' | 'text' | 'isDesign'>;

interface Place {
  file: string;
  line: number;
  origins?: readonly string[];
}

interface Placed extends Place, Pick<CheckedElement, 'skipped' | 'isIllustration'> {
  isFence?: boolean;
  /** The line that `skipped` is about, if that is a fence's opening line. */
  skippedLine?: number;
  verdict?: VerdictLine | undefined;
}

export interface Checked extends Placed, CheckedElement {}

export interface PageDesign extends Placed {
  design: DesignReport;
}

interface ScannedPage {
  file: string;
  lines: readonly string[];
  figures: readonly PageFigure[];
  flawed: readonly FlawedFence[];
  /** Those of its includes and components. */
  flaws: readonly PlacedFlaw[];
}

interface PageCheckOptions {
  seeds: number;
  /** Whether other timings of ZooKeeper's tick are tried, as they are by default. */
  ticks?: boolean;
  /** Where written verdicts link to. */
  site?: string | undefined;
  runModules?: boolean | undefined;
  /** For a caller that also draws the fences, so that they run only once. */
  runFence?: (text: string, file: string) => CheckedFigure;
  /** Called before each design, and before each seed of a text. */
  onStep?: (place: Place, figureAt: number, seedsDone?: number) => void;
}

export interface CheckedFigures {
  /** A result for each figure in order, and then for each flaw that hides one. */
  checked: (Checked | PageDesign)[];
  /** The fences that only have our name as their title. They get a warning, but never fail. */
  samples: PlacedFlaw[];
}

export function checkFigures(page: ScannedPage, options: PageCheckOptions): CheckedFigures {
  const { file, figures, flawed } = page;
  const checked = figures.map((figure, at): Checked | PageDesign => {
    const result = checkOne(page, at, options);
    const isFence = 'before' in figure;
    const flaw = isFence && flawed.find(({ line, flaw }) => line === figure.line && flaw.hidesFigure)?.flaw;
    return { ...result, isFence, ...(flaw && { skipped: [flaw], skippedLine: result.line - 1 }) };
  });
  const flaws = [
    ...flawed
      .filter(({ line }) => !figures.some((figure) => 'before' in figure && figure.line === line))
      .map(({ line, flaw }) => ({ file, line: line - 1, flaw })),
    ...page.flaws,
  ];
  const hidden = flaws
    .filter(({ flaw }) => flaw.hidesFigure)
    .map(({ flaw, ...place }) => ({ ...place, text: '', proof: withoutClaims(), skipped: [flaw] }));
  return { checked: [...checked, ...hidden], samples: flaws.filter(({ flaw }) => !flaw.hidesFigure) };
}

function checkOne({ file, lines, figures }: ScannedPage, at: number, options: PageCheckOptions): Checked | PageDesign {
  const { seeds, ticks = true, site, runModules, runFence, onStep } = options;
  const figure = figures[at]!;
  const place = placeOf(figure, file);
  const runs = { seeds, ticks, onSeed: (done: number) => onStep?.(place, at, done) };
  if ('attributes' in figure) return withoutTrace({ ...place, ...checkElement(figure, runs) });
  const { text } = figure;
  const isFence = 'before' in figure;
  if (figure.isDesign) {
    onStep?.(place, at);
    const { mistake, verdict, claims, findings, gaps, warnings, evidence } = checkDesign(text, undefined, {
      page: place.file,
    });
    const design = { mistake, verdict, claims, findings, gaps, warnings, evidence, logs: [] };
    return { ...place, design, verdict: isFence ? designVerdictLine(lines, figure, design) : undefined };
  }
  const sentences = withoutDrawingSettings(text);
  if (!isFence && !place.origins && !sentences.split('\n').some(settingIn))
    return withoutTrace({ ...place, text, proof: prove(sentences, { ...runs, draws: false }) });
  const proof =
    runFence?.(text, place.file) ??
    checkFigure(readFence(text), { ...runs, draws: false, readMachine: machineReader(place.file, { runModules }) });
  return withoutTrace({
    ...place,
    text,
    proof,
    verdict: isFence ? verdictLine(lines, figure, proof, site) : undefined,
  });
}

export function placeOf(figure: PageFigure, page: string): Place {
  const file = 'file' in figure ? figure.file : page;
  return { file, line: figure.line, ...('origins' in figure && { origins: figure.origins }) };
}

/** Keeps only what is reported, so that a page's runs aren't all in memory at once. */
function withoutTrace(checked: Checked): Checked {
  const { played, expected, headline, untested, undecided, caveats } = checked.proof;
  const { script, diagnostics, idle } = played;
  return {
    ...checked,
    proof: { played: { script, diagnostics, idle }, expected, headline, untested, undecided, caveats },
  };
}

/** @returns the exit status of a figure's own run. */
export const runStatus = (result: Checked | PageDesign): number =>
  'design' in result ? designStatus(result.design) : exitStatus(result.proof);

/** @returns the exit status of a figure and its written verdict. */
export function statusOf(result: Checked | PageDesign): number {
  const fails = result.verdict?.failure !== undefined || (result.skipped !== undefined && !result.isIllustration);
  return Math.max(fails ? 1 : 0, runStatus(result));
}
