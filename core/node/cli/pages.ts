/** `check` and `figure` for pages with fences and elements. */
import { settingIn } from '../../../lessons/kit/element/settings.ts';
import { counted } from '../../text/count.ts';
import { checkElement, type CheckedElement, withoutClaims } from '../docs/check-element.ts';
import type { DesignReport } from '../design/design-report.ts';
import { checkDesign } from '../docs/check-design.ts';
import {
  designJson,
  designStatus,
  located,
  printDesignWarnings,
  verdictLines,
  withoutClaim,
} from '../docs/design-verdict.ts';
import { hasPageExtension } from './find-pages.ts';
import { checkFigure } from '../docs/check-figure.ts';
import type { PageElement } from '../docs/elements.ts';
import type { Fence, FlawedFence } from '../docs/fences.ts';
import { machineReader } from '../docs/fence-machine.ts';
import { readFence } from '../../embedding/fence/read-spec.ts';
import { syntaxOf } from '../docs/markdown.ts';
import type { LineWarning } from '../../authoring/language/parse/script.ts';
import { prove } from '../../authoring/language/prove.ts';
import {
  resultLines,
  diagnosticLines,
  exitStatus,
  jsonReport,
  printSkipped,
  printWarnings,
  paintedMark,
  printUntested,
} from '../docs/report.ts';
import { isDesign, largestPageMb, readContent, withoutDrawingSettings } from '../docs/text-file.ts';
import { pictureSuffix } from '../docs/picture-line.ts';
import { designVerdictLine, verdictEdits, verdictLine, type VerdictLine } from '../docs/verdict-line.ts';
import { exactText, fileBytes, fileText } from '../wire/file-lines.ts';
import { withVisibleControls, writeErr, writeOut } from '../wire/terminal.ts';
import { UsageError } from '../../text/usage-error.ts';
import { exitStatusOf, notTested, wordsOf } from '../../text/verdict.ts';
import { collectGarbage } from './collect-garbage.ts';
import type { Options } from './options.ts';
import { ownFigures, planPages, type AssembledFigure, type PagePlan, type PlacedFlaw } from './page-plan.ts';
import { saveText } from './out-file.ts';
import { withProgress } from './progress.ts';
import { editPage } from './edit-page.ts';
import { checkPictures, drawPictures, type PictureRemark, type TakenFiles } from './page-pictures.ts';
import { ChangedFileError } from './update-file.ts';
import { drawnPage, FenceError } from '../docs/fence-figure.ts';

/** `zootrope check docs`. A text that rules harm out runs with many seeds, since a claim that holds by luck would fail later. */
export async function checkPages(files: string[], options: Options): Promise<number> {
  const { seeds = '20', json, write, site } = options;
  if (!/^\d+$/.test(seeds) || Number(seeds) < 1 || Number(seeds) > 1000)
    throw new UsageError(`--seeds takes a number of runs from 1 to 1000, not "${seeds}"`);
  if (site !== undefined && !write) throw new UsageError('--site requires --write');
  const results: FigureResult[] = [];
  const taken: TakenFiles = new Map();
  const plans = planPages(files);
  for (const [at, plan] of plans.entries()) {
    const { checked, samples, pictures } = await againIfChanged(async () => {
      const page = withProgress((bar) =>
        checkPage(plan, options, (label, part) => bar.update(label, (at + part) / plans.length)),
      );
      return { ...page, pictures: await picturesOf(page, options, taken) };
    });
    for (const { file, line, flaw } of samples) printSkipped(flaw, { file, firstLine: line + 1 });
    for (const figure of checked) {
      const result = 'design' in figure ? reportDesign(figure, options) : report(figure, options);
      results.push(withPicture(result, pictures.get(figure), json));
    }
  }
  const isEmpty = results.every(({ outcome }) => outcome === 'skipped') && !options['allow-empty'];
  if (json) writeOut(`${JSON.stringify({ texts: results.map(({ summary }) => summary) })}\n`);
  else if (results.length > 0 || !isEmpty) writeOut(`${summaryLine(plans.length, results)}\n`);
  if (!isEmpty) return results.reduce((worst, { status }) => Math.max(worst, status), 0);
  const verdict = notTested({
    code: 'no-figure',
    says: `Found no fence named zootrope and no <zootrope-figure> to check in ${counted(files.length, 'pages')}.`,
    advice:
      'Check the path, and name any .txt or .js file, since folders are searched only for pages. To allow this, add --allow-empty.',
  });
  writeErr(`zootrope: ${wordsOf(verdict)}\n`);
  return exitStatusOf(verdict);
}

/** An editor may save a page while it is checked. Its new text then gets the verdicts and pictures. */
async function againIfChanged<T>(check: () => Promise<T>, retries = 2): Promise<T> {
  try {
    return await check();
  } catch (error) {
    if (error instanceof ChangedFileError && retries > 0) return againIfChanged(check, retries - 1);
    throw error;
  }
}

/** In the order of the summary. An illustration passes, and so does a figure that was skipped without leaving a claim unchecked. */
const outcomes = ['passed', 'failed', 'not tested', 'with no “expect” to check', 'skipped'] as const;
const outcomeOfStatus = { holds: 'passed', broken: 'failed', unknown: 'not tested' } as const;

interface FigureResult {
  status: number;
  outcome: (typeof outcomes)[number];
  /** For `--json`. */
  summary: { file: string; outdated?: number | undefined; warnings?: readonly object[]; [field: string]: unknown };
}

function summaryLine(pageCount: number, results: readonly FigureResult[]): string {
  const counts = outcomes.flatMap((outcome) => {
    const { length } = results.filter((result) => result.outcome === outcome);
    return length > 0 ? `${length} ${outcome}` : [];
  });
  return `${counted(results.length, 'figures')} in ${counted(pageCount, 'pages')}: ${counts.join(', ') || 'nothing to check'}`;
}

type PageFigure = Fence | PageElement | AssembledFigure | Pick<Fence, 'line' | 'text' | 'isDesign'>;

/** Any other file is one text or design. */
function figuresIn(plan: PagePlan, page: string): { figures: PageFigure[]; flawed: FlawedFence[] } {
  if (!hasPageExtension(plan.file))
    return { figures: [{ line: 1, text: page, isDesign: isDesign(plan.file, page) }], flawed: [] };
  const { figures, flawed } = ownFigures(plan, page);
  return { figures: [...figures, ...plan.assembled], flawed };
}

interface CheckedPage {
  plan: PagePlan;
  /** With the verdicts that `--write` has added. */
  bytes: Buffer;
  checked: (Checked | PageDesign)[];
  /** The fences that only have our name as their title. They get a warning, but never fail. */
  samples: PlacedFlaw[];
}

function checkPage(
  plan: PagePlan,
  { seeds = '20', write, draw, site, 'run-modules': runModules }: Options,
  show: (label: string, part: number) => void,
): CheckedPage {
  const { file } = plan;
  const bytes = fileBytes(file, largestPageMb);
  const isRewritten = (write || draw) && syntaxOf(file) !== 'html';
  const page = isRewritten ? exactText(file, bytes) : fileText(file, bytes);
  const { figures, flawed } = figuresIn(plan, page);
  // A letter that is lost in a page's prose does no harm, but one that is lost in a figure could change its verdict.
  for (const source of new Set(figures.filter(hasReplacementCharacter).flatMap((figure) => sourcesOf(figure, file))))
    exactText(source, source === file ? bytes : fileBytes(source, largestPageMb));
  const lines = page.split('\n');
  const check = (figure: PageFigure, at: number): Checked => {
    const place = placeOf(figure, file);
    const onSeed = (done: number) => {
      collectGarbage();
      show(`${place.file}:${place.line} · seed ${done + 1} of ${seeds}`, (at + done / Number(seeds)) / figures.length);
    };
    const runs = { seeds: Number(seeds), ticks: true, onSeed };
    if ('attributes' in figure) return { ...place, ...checkElement(figure, runs) };
    const { text } = figure;
    const isFence = 'before' in figure;
    const sentences = withoutDrawingSettings(text);
    if (!isFence && !place.origins && !sentences.split('\n').some(settingIn))
      return { ...place, text, proof: prove(sentences, { ...runs, draws: false }) };
    const proof = checkFigure(readFence(text), {
      ...runs,
      draws: false,
      readMachine: machineReader(place.file, { runModules }),
    });
    return { ...place, text, proof, verdict: isFence ? verdictLine(lines, figure, proof, site) : undefined };
  };
  const checked = figures.map((figure, at): Checked | PageDesign => {
    if ('attributes' in figure || !figure.isDesign) return withoutTrace(check(figure, at));
    const place = placeOf(figure, file);
    show(`${place.file}:${place.line}`, at / figures.length);
    const { mistake, verdict, claims, findings, gaps, warnings, evidence } = checkDesign(figure.text, undefined, {
      page: place.file,
    });
    const design = { mistake, verdict, claims, findings, gaps, warnings, evidence, logs: [] };
    return {
      ...place,
      design,
      verdict: 'before' in figure ? designVerdictLine(lines, figure, design) : undefined,
    };
  });
  const hiding = flawed.filter(({ flaw }) => flaw.hidesFigure);
  const flaws = [
    ...flawed
      .filter(({ line }) => !figures.some((figure) => 'before' in figure && figure.line === line))
      .map(({ line, flaw }) => ({ file, line: line - 1, flaw })),
    ...plan.flaws,
  ];
  const verdicts = checked.flatMap(({ verdict }) => verdict ?? []);
  return {
    plan,
    bytes: write ? editPage(file, bytes, verdictEdits(verdicts)) : bytes,
    checked: [
      ...checked.map((result, at) => {
        const isFence = 'before' in figures[at]!;
        const flaw = isFence && hiding.find(({ line }) => line === result.line)?.flaw;
        return { ...result, isFence, ...(flaw && { skipped: [flaw], skippedLine: result.line - 1 }) };
      }),
      ...flaws
        .filter(({ flaw }) => flaw.hidesFigure)
        .map(({ flaw, ...place }) => ({ ...place, text: '', proof: withoutClaims(), skipped: [flaw] })),
    ],
    samples: flaws.filter(({ flaw }) => !flaw.hidesFigure),
  };
}

function placeOf(figure: PageFigure, page: string): Pick<Checked, 'file' | 'line' | 'origins'> {
  const file = 'file' in figure ? figure.file : page;
  return { file, line: figure.line, ...('origins' in figure && { origins: figure.origins }) };
}

function hasReplacementCharacter(figure: PageFigure): boolean {
  const texts = 'attributes' in figure ? [figure.content, ...figure.attributes.values()] : [figure.text];
  return texts.some((text) => text.includes('\uFFFD'));
}

/** @returns the files in which a figure's lines are written. */
function sourcesOf(figure: PageFigure, page: string): string[] {
  const { file, origins = [] } = placeOf(figure, page);
  return [file, ...origins.map((origin) => origin.replace(/:\d+$/, ''))];
}

/** Checks the pictures under a page's fences, or draws them. It finds the fences again, since `--write` may have moved them. */
async function picturesOf(
  { plan, bytes, checked }: CheckedPage,
  { draw, 'run-modules': runModules }: Options,
  taken: TakenFiles,
): Promise<Map<Checked | PageDesign, PictureRemark | undefined>> {
  const { file } = plan;
  const results = checked.filter(({ isFence }) => isFence);
  if (results.length === 0) return new Map();
  const text = fileText(file, bytes);
  if (!draw && !text.includes(pictureSuffix)) return new Map();
  const fences = figuresIn(plan, text).figures.filter((figure) => 'before' in figure);
  const passed = results.map(
    (result) => ('design' in result ? designStatus(result.design) : exitStatus(result.proof)) === 0,
  );
  const page = { file, bytes, lines: text.split('\n'), fences, passed, runModules };
  const { edits, remarks } = draw ? await drawPictures(page, taken) : { edits: [], remarks: await checkPictures(page) };
  editPage(file, bytes, edits);
  return new Map(results.map((result, at) => [result, remarks[at]]));
}

/** A warning doesn't fail, since a new release may draw the same run differently. */
function withPicture(result: FigureResult, remark: PictureRemark | undefined, json: boolean | undefined): FigureResult {
  if (!remark) return result;
  const { summary } = result;
  const { line, is, says } = remark;
  if (is === 'warning') {
    if (!json) printWarnings({ warnings: [{ line, says }] }, { file: summary.file, firstLine: 1 });
    const warning: LineWarning = { line, code: 'stale-picture', says };
    return { ...result, summary: { ...summary, warnings: [...(summary.warnings ?? []), warning] } };
  }
  if (!json) writeOut(`${summary.file}:${line}: ${is === 'stale' ? '✗ ' : ''}${says}\n`);
  if (is === 'drawn') return result;
  return {
    outcome: 'failed',
    status: Math.max(result.status, 1),
    summary: { ...summary, outdated: summary.outdated ?? line },
  };
}

interface Checked extends CheckedElement {
  file: string;
  line: number;
  origins?: readonly string[];
  isFence?: boolean;
  /** The line that `skipped` is about, if that is a fence's opening line. */
  skippedLine?: number;
  verdict?: VerdictLine | undefined;
}

interface PageDesign extends Pick<Checked, 'file' | 'line' | 'origins' | 'isFence' | 'verdict'> {
  design: DesignReport;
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

const outOfDate = '✗ this verdict is out of date; --write updates it';

function report(checked: Checked, { json, write }: Options): FigureResult {
  const { file, line, text, proof, verdict, skipped: [gap, ...gaps] = [], isIllustration } = checked;
  const written = write ? undefined : verdict;
  const outdated = written && (written.isOutdated || written.falseNumber !== undefined) ? written.at + 1 : undefined;
  const warnings = [...(checked.warnings ?? []), ...(proof.played.script.warnings ?? []), ...proof.caveats];
  if (written?.stands !== undefined && outdated === undefined && written.stands !== written.due[0]) {
    const says = 'This verdict’s wording differs from Zootrope’s; --write replaces it.';
    warnings.push({ line: written.at + 2 - line, code: 'stale-verdict', says });
  }
  const skipped = gap && notTested(gap, ...gaps);
  const unchecked = isIllustration ? undefined : skipped;
  const judged = proof.headline?.verdict;
  if (!json) {
    const place = { file, firstLine: line, origins: checked.origins };
    const { isTTY } = process.stdout;
    printWarnings({ warnings }, place);
    for (const diagnostic of diagnosticLines(proof, place)) writeErr(`${diagnostic}\n`);
    if (judged) for (const found of resultLines(proof, place, isTTY)) writeOut(`${found}\n`);
    else printUntested(proof, place);
    if (unchecked)
      writeOut(`${file}:${checked.skippedLine ?? line}: ${paintedMark(unchecked, isTTY)} ${wordsOf(unchecked)}\n`);
    else if (skipped) printWarnings({ warnings: [{ line: 1, says: wordsOf(skipped) }] }, place);
    const falseNumber =
      written?.falseNumber && `✗ “${written.falseNumber}” in this verdict doesn’t match the run; --write updates it`;
    if (outdated) writeOut(`${file}:${outdated}: ${falseNumber ?? outOfDate}\n`);
  }
  const found = jsonReport(proof, text, line, warnings);
  // What held is another figure than the one that was meant.
  const expect = unchecked ? found.expect.map((answer) => (answer ? null : answer)) : found.expect;
  return {
    outcome: outdated ? 'failed' : outcomeOf(checked),
    status: Math.max(outdated ? 1 : 0, unchecked ? exitStatusOf(unchecked) : 0, exitStatus(proof)),
    summary: { file, line, ...found, expect, outdated, skipped: checked.skipped?.map(({ says }) => says).join(' ') },
  };
}

function outcomeOf({ proof: { played, headline }, skipped, isIllustration }: Checked): FigureResult['outcome'] {
  if (played.diagnostics.length > 0 || headline?.verdict?.status === 'broken') return 'failed';
  if (skipped && !isIllustration) return 'not tested';
  if (headline) return headline.verdict ? outcomeOfStatus[headline.verdict.status] : 'with no “expect” to check';
  return skipped ? 'skipped' : 'passed';
}

function reportDesign(checked: PageDesign, { json, write }: Options): FigureResult {
  const { file, line, design, verdict } = checked;
  const outdated = !write && verdict?.isOutdated ? verdict.at + 1 : undefined;
  if (!json) {
    const place = { file, firstLine: line, origins: checked.origins };
    printDesignWarnings(design, place);
    if (design.mistake) writeErr(`${located(design.mistake, place)}\n`);
    else if (design.claims.length === 0) writeOut(`${file}:${line}: ${withoutClaim}\n`);
    for (const found of verdictLines(design, place, process.stdout.isTTY)) writeOut(`${found}\n`);
    if (outdated) writeOut(`${file}:${outdated}: ${outOfDate}\n`);
  }
  const status = Math.max(outdated ? 1 : 0, designStatus(design));
  return {
    outcome: design.verdict.status === 'unknown' ? 'not tested' : status > 0 ? 'failed' : 'passed',
    status,
    summary: { file, line, ...designJson(design, line), outdated },
  };
}

/** `zootrope figure PAGE.md`, for site generators that we have no plugin for. */
export async function figuresInPage(
  file: string,
  { out, page = file, 'run-modules': runModules }: Options,
): Promise<number> {
  try {
    const text = await readContent(file);
    const drawn = withProgress((bar) =>
      drawnPage(text, page, { runModules }, (line, part) => bar.update(`${page}:${line}`, part)),
    );
    if (out !== undefined) saveText(out, drawn);
    // A site generator gets the author's own text unchanged.
    else process.stdout.write(process.stdout.isTTY ? withVisibleControls(drawn) : drawn);
    return 0;
  } catch (error) {
    if (!(error instanceof FenceError)) throw error;
    writeErr(`${error.message}\n`);
    return 1;
  }
}
