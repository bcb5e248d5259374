import { breaking, type Broken, type JudgedSearch } from '../../authoring/language/search-faults.ts';
import { failureIn } from '../../authoring/language/search-goal.ts';
import { run } from '../../authoring/language/index.ts';
import { kindNames } from '../../analysis/search/candidates.ts';
import { formatCount } from '../../text/count.ts';
import { formatList } from '../../text/sentence.ts';
import type { Verdict } from '../../text/verdict.ts';
import { diagnosticLines } from '../docs/report.ts';
import { isDesign, readContent, readText, locationOf } from '../docs/text-file.ts';
import { writeErr, writeOut } from '../wire/terminal.ts';
import { UsageError } from '../../text/usage-error.ts';
import { earlyAnswer, effortOf, searchStatus, searchStatusAsJson, untilStopped } from './search-progress.ts';
import { type Options, refuse } from './options.ts';
import { withProgress } from './progress.ts';
import { quietAnswer } from './quiet-search.ts';
import { simulateShowing } from './simulate-showing.ts';

/** `zootrope break TEXT.txt` or `DESIGN.js`, or `-` for standard input */
export async function breakFile(file: string, options: Options): Promise<number> {
  const content = await readContent(file);
  if (!isDesign(file, content)) return breakText(file, content, options);
  return (await import('./break-design.ts')).breakDesign(content, locationOf(file), options);
}

async function breakText(
  file: string,
  content: string,
  { json, another = [], longer, ...others }: Options,
): Promise<number> {
  refuse(others, ['out'], 'a scenario; add the lines that it prints, and use "zootrope figure"');
  const [unsupported] = Object.keys(others);
  if (unsupported !== undefined)
    throw new UsageError(`--${unsupported} goes with a lesson; in a scenario, write a line for it`);
  const text = await readText(file, content);
  const played = withProgress((bar) => run(text, { simulate: simulateShowing(bar) }));
  if (played.diagnostics.length > 0) {
    writeErr(`${diagnosticLines({ played }, locationOf(file)).join('\n')}\n`);
    return 2;
  }
  const known: string[] = [];
  const early = earlyAnswer();
  const runSearch = () =>
    untilStopped(breaking(text, known, effortOf({ longer })), {
      best: ({ lines }) => lines?.join(', '),
      answer: json || known.length < another.length ? undefined : (found) => early.show(faultLines(found)),
    });
  let broken = await runSearch();
  while (known.length < another.length && broken?.harm !== undefined) {
    known.push(broken.harm);
    broken = await runSearch();
  }
  const { runs = 1, isDone = true, harm = broken ? undefined : failureIn(played), lines = [], notes } = broken ?? {};
  const link = broken?.text === undefined ? undefined : linkTo(broken.text);
  const verdict: Verdict = broken?.verdict ?? { status: 'broken', says: harm! };
  const report = { ...searchStatusAsJson(verdict), harm: harm ?? null, add: lines, link, runs, isDone, notes };
  if (json) writeOut(`${JSON.stringify(report)}\n`);
  else if (broken) early.finish(formatAnswer(broken, known));
  else early.finish(`It goes wrong as it stands: ${harm}\n`);
  return searchStatus(verdict, broken?.hasEnded ?? true);
}

function formatAnswer(broken: JudgedSearch, known: readonly string[]): string {
  const { verdict, runs, pairs, isDone, text, notes = [] } = broken;
  const kinds = broken.kinds.map((kind) => kindNames[kind]);
  if (kinds.length === 0) return quietAnswer(verdict, 'Nothing was tried.', []);
  const withTwo = pairs > 0 ? `, and ${formatCount(pairs)} with two` : '';
  const tried = `${formatCount(runs - pairs)} runs with one fault${withTwo}: ${formatList(kinds)}, none longer than a minute.`;
  const rest = isDone ? '' : ' There is more to try.';
  const result = `Nothing ${known.length > 0 ? 'else ' : ''}broke it in ${tried} That’s no proof.${rest}`;
  if (text === undefined) return quietAnswer(verdict, result, notes);
  return `${faultLines(broken)}Tried ${tried}${rest}\n`;
}

/** The harm, the lines that cause it, and a link to the text with them. */
function faultLines({ text = '', harm, lines = [] }: Broken): string {
  return [`${harm} To see it, add:`, ...lines.map((line) => `  ${line}`), `Or open ${linkTo(text)}\n`].join('\n');
}

const linkTo = (text: string) => `write.html#${new URLSearchParams({ text }).toString()}`;
