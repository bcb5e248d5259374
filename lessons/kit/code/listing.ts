/** Turns a file of a lesson's code into the listing of one run. */
import type { MachineId } from '../../../core/machines/catalogue.ts';
import type { ListingLine, ProgramCode } from '../../../core/pictures/stage/read/code/listing.ts';

/** A file of code without its imports, and with its marks as fields. `npm run listings` writes these into `printed.ts`. */
export interface Printed<Name extends string = never> extends Pick<ProgramCode, 'language'> {
  lines: readonly (Pick<ListingLine, 'text' | 'at'> & { name?: Name })[];
}

/** What a run adds to a line. */
export interface LineDetail extends Omit<ListingLine, 'text'> {
  /** The run's settings. Numbers replace the line's numbers, and strings its strings, from left to right. */
  literals?: readonly (number | string)[];
}

/**
 * @param main the machine that the code is about.
 * @param details by the names that the file gives its lines with `@name`.
 */
export function listing<Name extends string>(
  main: MachineId,
  { lines, language }: Printed<Name>,
  details: Partial<Record<NoInfer<Name>, LineDetail>> = {},
): ProgramCode {
  const detailed = lines.map(({ name, ...line }): ListingLine => {
    const { literals, ...detail }: LineDetail = (name && details[name]) ?? {};
    return { ...line, ...detail, text: literals ? withLiterals(line.text, literals) : line.text };
  });
  return { main, language, lines: detailed };
}

function withLiterals(text: string, literals: readonly (number | string)[]): string {
  const numbers = literals.filter((literal) => typeof literal === 'number');
  const strings = literals.filter((literal) => typeof literal === 'string');
  return text.replace(/(['"]).*?\1|\b\d[\d_]*(?:\.\d+)?/g, (literal, quote?: string) => {
    const value = (quote ? strings : numbers).shift();
    if (value === undefined) return literal;
    return typeof value === 'string' ? `${quote}${value}${quote}` : numeral(value);
  });
}

/** Both languages group the digits of a long number with underscores. */
function numeral(value: number): string {
  return value < 10_000 ? String(Number(value.toFixed(3))) : String(Math.round(value)).replace(/\B(?=(\d{3})+$)/g, '_');
}
