import type { DesignDiagnostic } from '../../authoring/design/design.ts';
import type { DesignSearchOptions } from '../../authoring/design/search/search-design.ts';
import type { SearchSlice } from '../design/design-report.ts';
import { searchInThread } from '../design/run-in-thread.ts';
import { checkDesign } from '../docs/check-design.ts';
import { located, oneLine, printDesignDoubts } from '../docs/design-verdict.ts';
import { markOf, type TextLocation } from '../docs/report.ts';
import { writeErr, writeTo } from '../wire/terminal.ts';
import { readFormat } from './figure-format.ts';
import { type Options, refuse } from './options.ts';
import { isStandardOutput, saveText } from './out-file.ts';
import { renderSequence } from './render-sequence.ts';
import { untilStopped } from './search-progress.ts';
import { sequenceLines } from './sequence-lines.ts';

interface Searched extends SearchSlice {
  /** The design's own faults and starts that have no effect. */
  writtenGaps: string[];
}

/** `zootrope break DESIGN.js` */
export async function breakDesign(source: string, place: TextLocation, options: Options): Promise<number> {
  refuse(options, ['seed', 'set'], 'a design; change its code instead');
  const { out, json } = options;
  const format = readFormat(options);
  const output = process[out !== undefined && isStandardOutput(out) ? 'stderr' : 'stdout'];
  const search = await searchSource(source, place, {
    another: options.another?.length ?? 0,
    longer: options.longer?.length ?? 0,
  });
  if ('mistake' in search) {
    writeErr(`${located(search.mistake, place)}\n`);
    return 2;
  }
  const { found } = search;
  const lines = found ? counterexampleLines(found, place, output.isTTY) : summaryLines(search);
  writeTo(output, `${json ? JSON.stringify(searchAsJson(search)) : lines.join('\n')}\n`);
  if (out !== undefined && found) {
    saveText(out, renderSequence(found.sequence, format, {}));
  } else if (out !== undefined) writeErr(`zootrope: there is no counterexample to draw, so ${out} was not written\n`);
  return found ? 1 : 0;
}

async function searchSource(
  source: string,
  place: TextLocation,
  options: DesignSearchOptions,
): Promise<Searched | { mistake: DesignDiagnostic }> {
  const { mistake, warnings, findings, untested } = checkDesign(source);
  if (mistake) return { mistake };
  const unused = findings.filter(({ kind }) => kind === 'untested');
  // The search says for itself which claims it has put at risk, and which lines it has reached.
  const missed = untested.filter(({ of }) => of === 'fault');
  printDesignDoubts({ warnings: [...warnings, ...unused], untested: missed }, place);
  const slices = searchInThread(options);
  let last = await untilStopped(slices, { best: () => undefined });
  // Without a summary it has found something, which Ctrl-C must not lose.
  while (!('mistake' in last) && !last.hasEnded && last.summary.length === 0) last = slices.next().value;
  return { ...last, writtenGaps: [...unused, ...missed].map(({ line, message }) => `Line ${line}: ${message}`) };
}

const asCode = (lines: readonly string[] = []): string[] => lines.map((line) => `  ${line}`);

function counterexampleLines(found: NonNullable<SearchSlice['found']>, place: TextLocation, color: boolean): string[] {
  const { heading, notes, sequence, line, message, lines, assumed } = found;
  return [
    oneLine(heading),
    ...notes.map(oneLine),
    '',
    ...sequenceLines(sequence),
    '',
    located({ line, message: `${markOf('fails', color)} ${message}` }, place),
    ...assumed.map(oneLine),
    ...(lines.length > 0 ? ['To see it, add:', ...asCode(lines)] : []),
  ];
}

function summaryLines({ summary, hasEnded, isCutShort }: SearchSlice): string[] {
  const paragraphs = summary.flatMap(({ text, lines }) => [oneLine(text), ...asCode(lines)]);
  if (!hasEnded) return ['The search was stopped, so there is more to try.', ...paragraphs];
  return isCutShort ? [...paragraphs, 'Each --longer makes the search five times as long.'] : paragraphs;
}

/** The first four fields are those of a text. */
function searchAsJson(search: Searched) {
  const { found, hasEnded, runs, unjudged, isCutShort, summary } = search;
  return {
    harm: found?.message ?? null,
    add: found?.lines ?? [],
    runs,
    isDone: hasEnded && !isCutShort,
    line: found?.line,
    unjudged,
    untested: [...search.writtenGaps, ...summary.flatMap(({ isGap, text }) => (isGap ? text : []))],
    notes: found?.notes,
    says: found?.heading ?? summaryLines(search).join('\n'),
  };
}
