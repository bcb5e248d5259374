import type { Diagnostic } from '../../authoring/language/parse/diagnostic.ts';
import type { LineWarning } from '../../authoring/language/parse/script.ts';
import { inColour, writeErr } from '../wire/terminal.ts';
import type { Proof } from '../../authoring/language/prove.ts';

/** Where a text comes from. */
export interface TextLocation {
  file: string;
  /** The line of the file that is the text’s first. */
  firstLine: number;
}

/** @returns the exit status of a text: 2 if it has diagnostics, 1 if an expectation fails or a fault never triggers. */
export function exitStatus({ played, expected, idle }: Proof): 0 | 1 | 2 {
  if (played.diagnostics.length > 0) return 2;
  return idle.length === 0 && expected.every(({ holds }) => holds) ? 0 : 1;
}

/** @returns the diagnostics with their suggestions, each with a `file:line` that editors and terminals can open. */
export function diagnosticLines({ played }: Pick<Proof, 'played'>, { file, firstLine }: TextLocation): string[] {
  return played.diagnostics.map(({ line, message, headline = message, notes = [], suggestion, replacesText }) => {
    const says = replacesText ? [headline, ...notes].join('\n  ') : message;
    const [first = '', ...more] = suggestion?.split('\n') ?? [];
    const what = replacesText ? 'try this for the whole text' : 'try';
    const tip = more.length === 0 ? first : ['', first, ...more].join('\n    ');
    return `${file}:${line + firstLine - 1}: ${says}${suggestion === undefined ? '' : `\n  ${what}: ${tip}`}`;
  });
}

/** Writes to standard error, so that it never mixes with a figure or JSON. */
export function printWarnings(
  { warnings = [] }: { warnings?: readonly Omit<LineWarning, 'code'>[] },
  { file, firstLine }: TextLocation,
): void {
  for (const { line, says } of warnings) writeErr(`${file}:${line + firstLine - 1}: warning: ${says}\n`);
}

/** Points at the fence's opening line, which is the one before its text. */
export function printSkipped(says: string, place: TextLocation): void {
  printWarnings({ warnings: [{ line: 0, says }] }, place);
}

/** A picture doesn't show that a fault is missing from it. */
export function printUntested({ untested }: Pick<Proof, 'untested'>, place: TextLocation): void {
  for (const { line, says } of untested)
    writeErr(`${place.file}:${line + place.firstLine - 1}: warning: Not tested. ${says}\n`);
}

const marks = {
  holds: ['✓', 'green'],
  fails: ['✗', 'red'],
  untested: ['?', 'yellow'],
  warns: ['!', 'yellow'],
} as const;

export function markOf(result: keyof typeof marks, color: boolean): string {
  const [sign, style] = marks[result];
  return color ? inColour(style, sign) : sign;
}

/** @returns a line for each `expect`, and for each fault that never triggers. @param runs how many seeds were tried. */
export function findingLines(proof: Proof, { file, firstLine }: TextLocation, runs: number, color: boolean): string[] {
  return [...proof.expected, ...proof.idle].map(({ line, text, holds, message, failed }) => {
    const warns =
      proof.played.judged?.some((judged) => judged.line === line && judged.hasWarning) ||
      proof.caveats.some((caveat) => caveat.line === line && caveat.code === 'not-at-risk');
    const passing = proof.undecided.includes(line) ? 'untested' : warns ? 'warns' : 'holds';
    const mark = markOf(holds ? passing : 'fails', color);
    const isFlaky = failed.length > 0 && failed.length < runs;
    const share = isFlaky ? ` (fails in ${failed.length} of ${runs} runs, one of them with seed ${failed[0]})` : '';
    return `${file}:${line + firstLine - 1}: ${mark} ${text}${share}: ${message}`;
  });
}

/** @returns a warning for each line that wasn't tested, except for those that `findingLines` lists. */
export function untestedLines(
  { untested, idle, played }: Proof,
  { file, firstLine }: TextLocation,
  color: boolean,
): string[] {
  return untested
    .filter(({ line }) => !idle.some((fault) => fault.line === line))
    .filter(
      (entry) => !played.judged?.some(({ unknown }) => unknown?.line === entry.line && unknown.code === entry.code),
    )
    .map(({ line, says }) => `${file}:${line + firstLine - 1}: ${markOf('untested', color)} Not tested. ${says}`);
}

/** @returns a line for each warning that qualifies the verdict. */
export function caveatLines(
  caveats: readonly LineWarning[],
  { file, firstLine }: TextLocation,
  color: boolean,
): string[] {
  return caveats.map(({ line, says }) => `${file}:${line + firstLine - 1}: ${markOf('warns', color)} ${says}`);
}

/** @returns the `--json` report. Each `expect` is true or false, or null if the text could not be run or a real run can't tell. */
export function jsonReport(
  { played, expected, idle, untested }: Proof,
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
  return {
    expect:
      played.diagnostics.length > 0
        ? untried
        : expected.map(({ holds }, at) => (played.judged?.[at]?.unknown ? null : holds)),
    mistakes: played.diagnostics.map(toJson),
    untested: untested.map(({ line, code, says }) => ({ line: line + firstLine - 1, code, says })),
    ...(warnings.length > 0 && { warnings: warnings.map((each) => ({ ...each, line: each.line + firstLine - 1 })) }),
    ...(idle.length > 0 && { idle: idle.map(({ line, message }) => ({ line: line + firstLine - 1, says: message })) }),
  };
}
