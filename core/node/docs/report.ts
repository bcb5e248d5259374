import { styleText } from 'node:util';
import type { Diagnostic } from '../../language/parse/script.ts';
import type { LineResult, Proof } from './prove.ts';

/** A text, and where it stands. */
export interface TextLocation {
  /** As messages call it. */
  file: string;
  /** The line of the file that is the text’s first. */
  firstLine: number;
}

/** @returns the exit status of a text: 2 for one that isn't understood, 1 if something isn't as it says. */
export function exitStatus({ played, expected, idle }: Proof): 0 | 1 | 2 {
  if (played.diagnostics.length > 0) return 2;
  return idle.length === 0 && expected.every(({ holds }) => holds) ? 0 : 1;
}

/** @returns what is wrong with a text, with places that editors and terminals can open, and how it would be right. */
export function mistakeLines({ played }: Proof, { file, firstLine }: TextLocation): string[] {
  return played.diagnostics.map(({ line, message: says, suggestion: instead, replacesText: isAll }) => {
    const [offer = '', ...more] = instead?.split('\n') ?? [];
    const what = isAll ? 'try this for all of it' : 'try';
    const tip = more.length === 0 ? offer : ['', offer, ...more].join('\n    ');
    return `${file}:${line + firstLine - 1}: ${says}${instead === undefined ? '' : `\n  ${what}: ${tip}`}`;
  });
}

/** @returns a line for each `expect`, and for each fault that never comes. @param runs of how many each was tried in. */
export function findingLines(
  { expected, idle }: Proof,
  place: TextLocation,
  runs: number,
  coloured: boolean,
): string[] {
  return [...expected, ...idle].map((finding) => findingLine(finding, place, runs, coloured));
}

function findingLine(
  { line, text, holds, says, failed }: LineResult,
  place: TextLocation,
  runs: number,
  coloured: boolean,
) {
  const sign = holds ? '✓' : '✗';
  const mark = coloured ? styleText(holds ? 'green' : 'red', sign) : sign;
  const isLuck = failed.length > 0 && failed.length < runs;
  const share = isLuck ? ` (fails in ${failed.length} of ${runs} runs, one of them with seed ${failed[0]})` : '';
  return `${place.file}:${line + place.firstLine - 1}: ${mark} ${text}${share}: ${says}`;
}

/** @returns what `--json` says of a text: of each `expect` whether it is true, or null when the text could not be run. */
export function jsonReport({ played, expected, idle }: Proof, text: string, firstLine = 1) {
  const untried = text.split('\n').flatMap((line) => (/^\s*expect\b/i.test(line) ? [null] : []));
  // `mistakes`, `says` and `instead` are released field names.
  const toJson = ({ line, message, suggestion }: Diagnostic) => ({
    line: line + firstLine - 1,
    says: message,
    ...(suggestion !== undefined && { instead: suggestion }),
  });
  return {
    expect: played.diagnostics.length > 0 ? untried : expected.map(({ holds }) => holds),
    mistakes: played.diagnostics.map(toJson),
    ...(idle.length > 0 && { idle: idle.map(({ line, says }) => ({ line: line + firstLine - 1, says })) }),
  };
}
