import type { Design } from '../../design/design.ts';
import { designSequence } from '../../design/diagram/design-sequence.ts';
import { type DesignCounterexample, type DesignSearch, searchDesign } from '../../design/search/search-design.ts';
import { readDesign } from '../../fence/design-spec.ts';
import { ProgramError } from '../../sandbox/program-error.ts';
import { counted } from '../../text/count.ts';
import { computeLimitMs } from '../design/design-report.ts';
import { openDesign } from '../design/open-design.ts';
import { located, oneLine, printDesignWarnings } from '../docs/design-verdict.ts';
import { markOf, type TextLocation } from '../docs/report.ts';
import { withinTime } from '../sandbox.ts';
import { writeErr, writeTo } from '../wire/terminal.ts';
import { readFormat } from './figure-format.ts';
import { type Options, refuse } from './options.ts';
import { isStandardOutput, saveText } from './out-file.ts';
import { untilStopped } from './search-progress.ts';
import { sequenceLines } from './sequence-lines.ts';

/** `zootrope break DESIGN.js` */
export async function breakDesign(source: string, place: TextLocation, options: Options): Promise<number> {
  refuse(options, ['seed', 'set'], 'a design; change its code instead');
  refuse(options, ['another'], 'a design; fix or remove the claim that breaks, and search again');
  const { out, json } = options;
  const format = readFormat(options);
  const output = process[out !== undefined && isStandardOutput(out) ? 'stderr' : 'stdout'];
  const search = await searchSource(source, place);
  if (!search) return 2;
  const found = search.counterexample;
  const lines = found ? counterexampleLines(found, place, output.isTTY) : summaryLines(search);
  writeTo(output, `${json ? JSON.stringify(searchAsJson(search)) : lines.join('\n')}\n`);
  if (out !== undefined && found) {
    const { renderSequence } = await import('./render-sequence.ts');
    saveText(out, renderSequence(designSequence([found.run], found.heading), format, {}));
  } else if (out !== undefined) writeErr(`zootrope: there is no counterexample to draw, so ${out} was not written\n`);
  return found ? 1 : 0;
}

/** @returns undefined for a design with a mistake, after printing it. */
async function searchSource(source: string, place: TextLocation): Promise<DesignSearch | undefined> {
  const { text, mistakes: [mistake] = [] } = readDesign(source);
  try {
    if (mistake) throw new ProgramError(mistake.message, 'code', mistake.line);
    const design = await openDesign(text);
    const idleFaults = design.findings.filter(({ kind }) => kind === 'untested');
    printDesignWarnings({ warnings: [...design.warnings, ...idleFaults] }, place);
    return await untilStopped(timedSearch(design), { best: () => undefined });
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    writeErr(`${located({ line: error.line ?? 1, message: error.message }, place)}\n`);
    return undefined;
  }
}

/** Node starts a thread for each time limit, so one limit covers the runs of this long a slice. */
const sliceMs = 50;

function* timedSearch(design: Design): Generator<DesignSearch, DesignSearch> {
  const search = searchDesign(design);
  const runSlice = (): IteratorResult<DesignSearch, DesignSearch> => {
    const endsAt = performance.now() + sliceMs;
    let next = search.next();
    while (!next.done && performance.now() < endsAt) next = search.next();
    return next;
  };
  for (;;) {
    const { done, value } = withinTime(runSlice, computeLimitMs);
    if (done) return value;
    yield value;
  }
}

const asCode = (lines: readonly string[] = []): string[] => lines.map((line) => `  ${line}`);

function counterexampleLines(found: DesignCounterexample, place: TextLocation, color: boolean): string[] {
  const { heading, run, line, message, lines } = found;
  return [
    oneLine(heading),
    '',
    ...sequenceLines(designSequence([run], heading)),
    '',
    located({ line, message: `${markOf('fails', color)} ${message}` }, place),
    ...(lines.length > 0 ? ['To see it, add:', ...asCode(lines)] : []),
  ];
}

const wasStopped = ({ counterexample, summary }: DesignSearch): boolean => !counterexample && summary.length === 0;

function summaryLines(search: DesignSearch): string[] {
  if (wasStopped(search))
    return [`Stopped after ${counted(search.runs, 'runs')}, without a result. There is more to try.`];
  return search.summary.flatMap(({ text, lines }) => [oneLine(text), ...asCode(lines)]);
}

/** The first four fields are those of a text. */
function searchAsJson(search: DesignSearch) {
  const { counterexample: found, runs, unjudged, isCutShort } = search;
  return {
    harm: found?.message ?? null,
    add: found?.lines ?? [],
    runs,
    isDone: !isCutShort && !wasStopped(search),
    line: found?.line,
    unjudged,
    says: found?.heading ?? summaryLines(search).join('\n'),
  };
}
