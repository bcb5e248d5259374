/** What `zootrope check` does for a page, for a build. It reads the text that the tool has, in which includes are already followed. */
import { notTested, wordsOf } from '../../text/verdict.ts';
import { writeErr } from '../wire/terminal.ts';
import { type Checked, checkFigures, type PageDesign, runStatus, statusOf } from './check-page.ts';
import { failureLines } from './design-verdict.ts';
import { isDevServer } from './dev-server.ts';
import { alertFor, type FenceOptions, provenFence, runsOf } from './fence-figure.ts';
import type { Fence } from './fences.ts';
import { tracedLines } from './includes/fence-locator.ts';
import { isFile, locationIn, type SourceLine } from './includes/source-lines.ts';
import { componentsIn, figuresIn, mayHaveFigure } from './page-figures.ts';
import { pictureUnder } from './picture-line.ts';
import { pictureFailure, pictureFile, savedAt, stampedRun } from './picture-stamp.ts';
import { diagnosticLines, fileAndLine, resultLines, type TextLocation } from './report.ts';

interface BuildOptions extends FenceOptions {
  /** Learns of each picture that is read, for the tool's cache. */
  onFile?: ((file: string) => void) | undefined;
}

/** @param file where the text is from. It may not exist. @throws {FenceError} with every failure, if `strict`. */
export function checkBuiltPage(text: string, file: string, options: BuildOptions = {}): void {
  if (!mayHaveFigure(text)) return;
  let traced: SourceLine[] | undefined;
  const sources = (): SourceLine[] => (traced ??= tracedLines(text, file));
  checkTracedPage({ text, file, sources, fileOf: (fence) => locationIn(sources(), fence).file }, options);
}

interface TracedPage {
  text: string;
  file: string;
  /** Where each line is written. Finding out takes much memory, and most pages don't need it. */
  sources: () => readonly SourceLine[];
  /** The file that a fence's `machine` or `design` is relative to. */
  fileOf: (fence: Fence) => string;
}

/** @throws {FenceError} */
export function checkTracedPage({ text, file, sources, fileOf }: TracedPage, options: BuildOptions): void {
  const { strict = !isDevServer(), runModules } = options;
  const lines = text.split(/\r\n?|\n/);
  const own = figuresIn(file, text);
  const components = componentsIn(file, text);
  const figures = own.figures.map((figure) =>
    'before' in figure
      ? { ...figure, file: /(machine|design)\s*:/i.test(figure.text) ? fileOf(figure) : file }
      : figure,
  );
  const { checked } = checkFigures(
    { file, lines, figures: [...figures, ...components.figures], flawed: own.flawed, flaws: components.flaws },
    { ...runsOf(options), runModules, runFence: (fence, at) => provenFence(fence, { file: at }, options) },
  );
  const failures = checked.flatMap((result, at) => {
    const figure = figures[at];
    const failure = statusOf(result) > 0 ? failuresOf(result, sources()) : [];
    if (!figure || !('before' in figure) || runStatus(result) > 0) return failure;
    return [...failure, ...stalePicture(figure, sources, lines, options)];
  });
  alertFor(failures, strict);
  for (const failure of failures) writeErr(`${failure}\n`);
}

const originOf = ({ file, line }: SourceLine): string => `${file}:${line}`;

function failuresOf(result: Checked | PageDesign, sources: readonly SourceLine[]): string[] {
  const { line, verdict, skipped: [gap, ...gaps] = [], skippedLine = line } = result;
  const origins = [sources[Math.max(0, line - 2)]!, ...sources.slice(line - 1)].map(originOf);
  const place: TextLocation = { file: result.file, firstLine: line, origins };
  const at = (pageLine: number): string => fileAndLine(place, pageLine - line + 1);
  return [
    ...(runStatus(result) > 0 ? runFailures(result, place) : []),
    ...(gap && !result.isIllustration ? [`${at(skippedLine)}: ? ${wordsOf(notTested(gap, ...gaps))}`] : []),
    ...(verdict?.failure ? [`${at(verdict.at + 1)}: ✗ ${forBuild(verdict.failure)}`] : []),
  ];
}

function runFailures(result: Checked | PageDesign, place: TextLocation): string[] {
  if ('design' in result) return failureLines(result.design, place);
  const { proof } = result;
  const expected = proof.expected.filter(({ verdict }) => verdict.status !== 'holds');
  return [...diagnosticLines(proof, place), ...resultLines({ ...proof, expected }, place, false)];
}

function stalePicture(
  fence: Fence & { file: string },
  sources: TracedPage['sources'],
  lines: readonly string[],
  { runModules, onFile }: BuildOptions,
): string[] {
  const picture = pictureUnder(lines, fence);
  const source = picture && sources()[picture.at]!;
  // Without the page's path, there is no folder to look in.
  if (!source || !isFile(source.file)) return [];
  const file = pictureFile(source.file, picture.path);
  onFile?.(file);
  const failure = pictureFailure(savedAt(file), () => stampedRun(fence, fence.file, runModules).stamp);
  return failure ? [`${originOf(source)}: ✗ ${picture.path} ${forBuild(failure)}`] : [];
}

/** The advice names a flag, and a build's reader needs its command too. */
const forBuild = (failure: string): string => failure.replace(/ (--write|--draw)\b(?!.*--)/, ' "zootrope check $1"');
