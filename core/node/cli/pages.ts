/** `check` and `figure` for pages with fences and elements. */
import { counted } from '../../text/count.ts';
import {
  type Checked,
  type CheckedFigures,
  checkFigures,
  type PageDesign,
  type PageFigure,
  placeOf,
  runStatus,
  statusOf,
} from '../docs/check-page.ts';
import { designJson, located, printDesignWarnings, verdictLines, withoutClaim } from '../docs/design-verdict.ts';
import { type FlawedFence, lostLetter } from '../docs/fences.ts';
import { hasPageExtension, isMarkdown } from '../docs/markdown.ts';
import { hasFigures } from '../docs/page-figures.ts';
import type { LineWarning } from '../../authoring/language/parse/script.ts';
import {
  resultLines,
  diagnosticLines,
  jsonReport,
  printSkipped,
  printWarnings,
  paintedMark,
  printUntested,
} from '../docs/report.ts';
import { isDesign, largestPageMb, readContent } from '../docs/text-file.ts';
import { pictureSuffix } from '../docs/picture-line.ts';
import { verdictEdits } from '../docs/verdict-line.ts';
import { exactText, fileBytes, fileText } from '../wire/file-lines.ts';
import { withVisibleControls, writeErr, writeOut } from '../wire/terminal.ts';
import { UsageError } from '../../text/usage-error.ts';
import { exitStatusOf, notTested, wordsOf } from '../../text/verdict.ts';
import { collectGarbage } from './collect-garbage.ts';
import type { Options } from './options.ts';
import { ownFigures, planPages, type PagePlan } from './page-plan.ts';
import { saveText } from './out-file.ts';
import { withProgress } from './progress.ts';
import { editPage } from './edit-page.ts';
import { checkPictures, drawPictures, type PictureRemark, type TakenFiles } from './page-pictures.ts';
import { ChangedFileError } from './update-file.ts';
import { checkBuiltPage } from '../docs/built-page.ts';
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

/** Any other file is one text or design. */
function figuresIn(plan: PagePlan, page: string): { figures: PageFigure[]; flawed: FlawedFence[] } {
  if (!hasPageExtension(plan.file) && !hasFigures(plan.file, page))
    return { figures: [{ line: 1, text: page, isDesign: isDesign(plan.file, page) }], flawed: [] };
  const { figures, flawed } = ownFigures(plan, page);
  return { figures: [...figures, ...plan.assembled], flawed };
}

interface CheckedPage extends CheckedFigures {
  plan: PagePlan;
  /** With the verdicts that `--write` has added. */
  bytes: Buffer;
}

function checkPage(
  plan: PagePlan,
  { seeds = '20', write, draw, site, 'run-modules': runModules }: Options,
  show: (label: string, part: number) => void,
): CheckedPage {
  const { file } = plan;
  const bytes = fileBytes(file, largestPageMb);
  const isRewritten = (write || draw) && isMarkdown(file);
  const page = isRewritten ? exactText(file, bytes) : fileText(file, bytes);
  const { figures, flawed } = figuresIn(plan, page);
  // A figure with a lost letter would fail anyway, but this names the byte's line.
  for (const source of new Set(figures.filter(hasLostLetter).flatMap((figure) => sourcesOf(figure, file))))
    exactText(source, source === file ? bytes : fileBytes(source, largestPageMb));
  const { checked, samples } = checkFigures(
    { file, lines: page.split('\n'), figures, flawed, flaws: plan.flaws },
    {
      seeds: Number(seeds),
      site,
      runModules,
      onStep(place, at, done) {
        if (done !== undefined) collectGarbage();
        const seed = done === undefined ? '' : ` · seed ${done + 1} of ${seeds}`;
        show(`${place.file}:${place.line}${seed}`, (at + (done ?? 0) / Number(seeds)) / figures.length);
      },
    },
  );
  if (!write || !isRewritten) return { plan, bytes, checked, samples };
  const edits = verdictEdits(checked.flatMap(({ verdict }) => verdict ?? []));
  const updated = checked.map((result) => ({ ...result, verdict: undefined }));
  return { plan, bytes: editPage(file, bytes, edits), checked: updated, samples };
}

function hasLostLetter(figure: PageFigure): boolean {
  const texts = 'attributes' in figure ? [figure.content, ...figure.attributes.values()] : [figure.text];
  return lostLetter(texts.join('')) !== undefined;
}

/** @returns the files in which a figure's lines are written. */
function sourcesOf(figure: PageFigure, page: string): string[] {
  const { file, origins = [] } = placeOf(figure, page);
  return [file, ...origins.map((origin) => origin.replace(/:\d+$/, ''))];
}

/** Checks the pictures under a page's fences, or draws them. It finds the fences again, since `--write` may have moved them. */
async function picturesOf(
  { plan, bytes, checked }: CheckedPage,
  options: Options,
  taken: TakenFiles,
): Promise<Map<Checked | PageDesign, PictureRemark | undefined>> {
  const { file } = plan;
  const [draw, runModules] = [options.draw && isMarkdown(file), options['run-modules']];
  const results = checked.filter(({ isFence }) => isFence);
  if (results.length === 0) return new Map();
  const text = fileText(file, bytes);
  if (!draw && !text.includes(pictureSuffix)) return new Map();
  const fences = figuresIn(plan, text).figures.filter((figure) => 'before' in figure);
  const passed = results.map((result) => runStatus(result) === 0);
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

function report(checked: Checked, { json }: Options): FigureResult {
  const { file, line, text, proof, verdict, skipped: [gap, ...gaps] = [], isIllustration } = checked;
  const outdated = verdict?.failure === undefined ? undefined : verdict.at + 1;
  const warnings = [...(checked.warnings ?? []), ...(proof.played.script.warnings ?? []), ...proof.caveats];
  if (verdict && !outdated && verdict.stands.length > 0 && verdictEdits([verdict]).length > 0) {
    const says = 'This verdict’s wording differs from Zootrope’s; --write replaces it.';
    warnings.push({ line: verdict.at + 2 - line, code: 'stale-verdict', says });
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
    if (outdated) writeOut(`${file}:${outdated}: ✗ ${verdict!.failure}\n`);
  }
  const found = jsonReport(proof, text, line, warnings);
  // What held is another figure than the one that was meant.
  const expect = unchecked ? found.expect.map((answer) => (answer ? null : answer)) : found.expect;
  return {
    outcome: outdated ? 'failed' : outcomeOf(checked),
    status: statusOf(checked),
    summary: { file, line, ...found, expect, outdated, skipped: checked.skipped?.map(({ says }) => says).join(' ') },
  };
}

function outcomeOf({ proof: { played, headline }, skipped, isIllustration }: Checked): FigureResult['outcome'] {
  if (played.diagnostics.length > 0 || headline?.verdict?.status === 'broken') return 'failed';
  if (skipped && !isIllustration) return 'not tested';
  if (headline) return headline.verdict ? outcomeOfStatus[headline.verdict.status] : 'with no “expect” to check';
  return skipped ? 'skipped' : 'passed';
}

function reportDesign(checked: PageDesign, { json }: Options): FigureResult {
  const { file, line, design, verdict } = checked;
  const outdated = verdict?.failure === undefined ? undefined : verdict.at + 1;
  if (!json) {
    const place = { file, firstLine: line, origins: checked.origins };
    printDesignWarnings(design, place);
    if (design.mistake) writeErr(`${located(design.mistake, place)}\n`);
    else if (design.claims.length === 0) writeOut(`${file}:${line}: ${withoutClaim}\n`);
    for (const found of verdictLines(design, place, process.stdout.isTTY)) writeOut(`${found}\n`);
    if (outdated) writeOut(`${file}:${outdated}: ✗ ${verdict!.failure}\n`);
  }
  const status = statusOf(checked);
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
    checkBuiltPage(text, page, { runModules });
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
