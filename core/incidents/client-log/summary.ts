/** The answer for any number of logs, as the command and the page show it: one headline and a short list. */
import { groupBy } from '../../collections/group-by.ts';
import { firstSentence, placeOf } from './format.ts';
import type { LogLines } from './client-log.ts';
import type { DiagnosedClient } from './diagnose.ts';
import { mergeLines } from './findings.ts';
import { joinUnknownErrors, likenessOf } from './unknown-errors.ts';

interface LogSummary {
  headline: string;
  detail: string;
  /** The recognised lines of the log with the worst problem, and then the other logs' problems, each with its causes. */
  items: { says: string; where: string }[];
}

const mostLines = 5;
/** Logs that differ only in numbers count as one, so it takes many kinds of problem to reach this. */
const mostOthers = 20;

/** @returns undefined if no log has a diagnosis. */
export function summariseLogs(logs: readonly DiagnosedClient[]): LogSummary | undefined {
  // An answer from the browser's history may have only a name and a judgement.
  const [worst, ...others] = logs
    .flatMap(({ name, judgement, main, lines = [] }) => (judgement ? { name, ...judgement, ...main, lines } : []))
    .sort((a, b) => Number(b.expired) - Number(a.expired) || (b.weightMs ?? 0) - (a.weightMs ?? 0));
  if (!worst) return undefined;
  const { text, lines } = worst;
  const placeIn = ({ source, name }: typeof worst): string => (source ? placeOf(source) : name);
  const headline = firstSentence(text);
  // A problem with an explanation of its own is never left out in favour of a line that only supports the headline.
  const supporting = lines.filter(({ explanation }) => explanation === undefined);
  const omitted = supporting.length > mostLines + 1 ? supporting.slice(mostLines) : [];
  const own = lines
    .filter((line) => !omitted.includes(line))
    .map((line) => ({ says: line.explanation ?? line.says, where: describeLines(line) }));
  const said = new Set([text, ...own.map(({ says }) => says)].map((says) => likenessOf({ text: says })));
  const problems = others.flatMap((other) => [
    { text: other.text, where: placeIn(other) },
    ...other.lines.flatMap((line) => (line.explanation ? { text: line.explanation, where: placeOf(line) } : [])),
  ]);
  const elsewhere = [...groupBy(problems, likenessOf)].map(([likeness, [first, ...same]]) => {
    const isSame = likeness === likenessOf(worst);
    const known = isSame ? 'The same problem elsewhere.' : firstSentence(first!.text);
    return { says: said.has(likeness) ? known : first!.text, where: `${first!.where}${amongLogs(same.length)}` };
  });
  const items = [...own, ...elsewhere.slice(0, mostOthers)];
  const rest = [
    ...omitted.map((line) => ({ says: line.says, where: describeLines(line) })),
    ...elsewhere.slice(mostOthers),
  ];
  if (rest[0]) items.push(rest[1] ? { says: `${rest.length} more problems.`, where: `see ${rest[0].where}` } : rest[0]);
  return { headline, detail: `${text.slice(headline.length)} See ${placeIn(worst)}.`.trim(), items };
}

const amongLogs = (others: number): string => (others > 0 ? `, one of ${others + 1} such logs` : '');

function describeLines(lines: LogLines): string {
  const { count, time, lastTime } = lines;
  return count === 1
    ? placeOf(lines)
    : `${placeOf(lines)}; ${count} lines${lastTime && lastTime !== time ? ` until ${lastTime}` : ''}`;
}

export interface ErrorQuotes {
  heading: string;
  quotes: { text: string; where: string }[];
}

const mostQuotes = 5;

/** Quotes the errors about ZooKeeper that no diagnosis covers, fatal ones first. @returns undefined if there are none. */
export function quoteUnknownErrors(logs: readonly DiagnosedClient[]): ErrorQuotes | undefined {
  const { count, kept } = joinUnknownErrors(logs.map(({ unknownErrors }) => unknownErrors));
  if (count === 0) return undefined;
  const fatalFirst = kept.toSorted((a, b) => Number(b.isFatal) - Number(a.isFatal));
  const groups = [...groupBy(fatalFirst, likenessOf).values()].slice(0, mostQuotes);
  const omitted = groups.flat().reduce((rest, error) => rest - error.count, count);
  return {
    heading: `Errors about ZooKeeper that Zootrope can’t explain${omitted > 0 ? ` (${omitted} more not shown)` : ''}:`,
    quotes: groups.map((alike) => {
      const [first, ...others] = groupBy(alike, ({ file }) => file).values();
      const lines = first!.reduce(mergeLines);
      return { text: lines.text, where: `${describeLines(lines)}${amongLogs(others.length)}` };
    }),
  };
}

/** The answer if no log has a diagnosis. Unknown lines may report anything, so it never says that all was well. */
export function whyNoDiagnosis(logs: readonly DiagnosedClient[]): string {
  if (quoteUnknownErrors(logs))
    return 'These lines report an error about ZooKeeper, but Zootrope can’t tell what caused it';
  const known = logs.filter(({ isRecognised }) => isRecognised);
  if (known.length === 0) return 'Zootrope recognises none of these lines, so it can’t tell what happened';
  return known.every(({ isClosed }) => isClosed)
    ? 'The program closed its own session, and no line that Zootrope recognises reports a problem'
    : 'Zootrope recognises some of these lines as ZooKeeper’s, but can’t tell from them whether anything went wrong';
}
