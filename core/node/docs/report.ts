import type { Diagnostic } from '../../authoring/language/parse/diagnostic.ts';
import type { LineWarning } from '../../authoring/language/parse/script.ts';
import { inColour, writeErr } from '../wire/terminal.ts';
import { exitStatusOf, type Gap, markOf, notTested, type Verdict, wordsOf } from '../../text/verdict.ts';
import type { Proof } from '../../authoring/language/prove.ts';

/** Where a text comes from. */
export interface TextLocation {
  file: string;
  /** The line of the file that is the text’s first. */
  firstLine: number;
  /** For a text that was put together from several files: `file:line` of its fence's opening line, and of each line after it. */
  origins?: readonly string[];
}

/** @param line of the text, from 1; 0 is its fence's opening line. @returns `file:line`, which editors and terminals can open. */
export function fileAndLine({ file, firstLine, origins }: TextLocation, line: number): string {
  return origins?.[line] ?? `${file}:${line + firstLine - 1}`;
}

/** @returns the exit status of a text: 2 if it has diagnostics, and 0 for an illustration, which claims nothing. */
export function exitStatus({ played, headline }: Pick<Proof, 'played' | 'headline'>): 0 | 1 | 2 {
  if (played.diagnostics.length > 0) return 2;
  return headline?.verdict ? exitStatusOf(headline.verdict) : 0;
}

/** @returns the diagnostics with their suggestions, each with a `file:line` that editors and terminals can open. */
export function diagnosticLines({ played }: Pick<Proof, 'played'>, place: TextLocation): string[] {
  return played.diagnostics.map(({ line, message, headline = message, notes = [], suggestion, replacesText }) => {
    const says = replacesText ? [headline, ...notes].join('\n  ') : message;
    const [first = '', ...more] = suggestion?.split('\n') ?? [];
    const what = replacesText ? 'try this for the whole scenario' : 'try';
    const tip = more.length === 0 ? first : ['', first, ...more].join('\n    ');
    return `${fileAndLine(place, line)}: ${says}${suggestion === undefined ? '' : `\n  ${what}: ${tip}`}`;
  });
}

/** Writes to standard error, so that it never mixes with a figure or JSON. */
export function printWarnings(
  { warnings = [] }: { warnings?: readonly Omit<LineWarning, 'code'>[] },
  place: TextLocation,
): void {
  for (const { line, says } of warnings) writeErr(`${fileAndLine(place, line)}: warning: ${says}\n`);
}

/** Points at the fence's opening line, which is the one before its text. */
export function printSkipped({ says, advice }: Gap, place: TextLocation): void {
  printWarnings({ warnings: [{ line: 0, says: `${says} ${advice}` }] }, place);
}

/** For a figure that is drawn although its run lacks evidence. */
export function printUntested({ untested }: Pick<Proof, 'untested'>, place: TextLocation): void {
  printWarnings({ warnings: untested.map((gap) => ({ line: gap.line, says: wordsOf(notTested(gap)) })) }, place);
}

const colours = { '✓': 'green', '✗': 'red', '?': 'yellow', '!': 'yellow' } as const;

export function paintedMark(verdict: Verdict, color: boolean): string {
  const sign = markOf(verdict);
  return color ? inColour(colours[sign], sign) : sign;
}

/** @returns a line for each `expect`, and then one for each piece of evidence that is missing. */
export function resultLines(
  { expected, untested }: Pick<Proof, 'expected' | 'untested'>,
  place: TextLocation,
  color: boolean,
): string[] {
  const located = (line: number, verdict: Verdict, words: string): string =>
    `${fileAndLine(place, line)}: ${paintedMark(verdict, color)} ${words}`;
  // The line that follows gives the reason, so it isn't said twice.
  const isSaidBelow = (says: string): boolean => untested.some((gap) => says.endsWith(gap.says));
  return [
    ...expected.map(({ line, text, verdict, says, failsIn }) =>
      located(
        line,
        verdict,
        `${text}${failsIn ? ` (${failsIn})` : ''}${says === '' || isSaidBelow(says) ? '' : `: ${says}`}`,
      ),
    ),
    ...untested.map((gap) => located(gap.line, notTested(gap), wordsOf(notTested(gap)))),
  ];
}

/** @returns a line for each warning that qualifies the verdict. */
export function caveatLines(caveats: readonly LineWarning[], place: TextLocation, color: boolean): string[] {
  return caveats.map(
    ({ line, says }) => `${fileAndLine(place, line)}: ${color ? inColour(colours['!'], '!') : '!'} ${says}`,
  );
}

/** @returns the `--json` report. An `expect` is true only if it was tested, false if a run doesn't meet it, and otherwise null. */
export function jsonReport(
  { played, expected, untested }: Proof,
  text: string,
  firstLine = 1,
  warnings = played.script.warnings ?? [],
) {
  const untried = Array.from(text.matchAll(/^[^\S\n]*expect\b/gim), () => null);
  // `mistakes`, `says` and `instead` are released field names.
  const toJson = ({ line, code, message, suggestion }: Diagnostic) => ({
    line: line + firstLine - 1,
    code,
    says: message,
    ...(suggestion !== undefined && { instead: suggestion }),
  });
  const idle = (played.idle ?? []).map(({ line }) => ({
    line: line + firstLine - 1,
    says: 'What it waits for never happens.',
  }));
  return {
    expect:
      played.diagnostics.length > 0
        ? untried
        : expected.map(({ verdict, isUnmet }) => (verdict.status === 'holds' ? true : isUnmet ? false : null)),
    mistakes: played.diagnostics.map(toJson),
    untested: untested.map(({ line, code, says, advice }) => ({ line: line + firstLine - 1, code, says, advice })),
    ...(warnings.length > 0 && { warnings: warnings.map((each) => ({ ...each, line: each.line + firstLine - 1 })) }),
    ...(idle.length > 0 && { idle }),
  };
}
