/** Compares a written verdict with what Zootrope says of the run. Nothing here understands prose, so any other sentence fails. */

/** The first part of a written verdict that isn't known to be true. */
export interface UnsupportedWords {
  text: string;
  /** It is a time or a count, in a sentence that is otherwise ours. */
  isNumber: boolean;
}

/** Digits in a name or a path, such as worker-6, are a part of the wording. */
const number = /(?<![\p{L}\d/_-])\d+(?:[.,:]\d+)*(?: m?s\b)?/gu;

const sentencesIn = (prose: string): string[] => prose.split(/(?<=[.?!…]) +/).filter(Boolean);

/** A formatter may change the quotation marks. */
const wordingOf = (sentence: string): string =>
  sentence.replace(number, '#').replace(/[‘’]/g, "'").replace(/[“”]/g, '"');

/** @param facts all that is known to be true of the run. A release may have said only some of it. */
export function unsupportedWords(written: string, facts: readonly string[]): UnsupportedWords | undefined {
  const known = facts.flatMap(sentencesIn);
  for (const sentence of sentencesIn(written)) {
    const alike = known.filter((fact) => wordingOf(fact) === wordingOf(sentence));
    if (alike.length === 0) return { text: sentence, isNumber: false };
    const wrong = alike.map((fact) =>
      sentence.match(number)?.find((each, at) => !isSame(each, fact.match(number)?.[at])),
    );
    if (wrong.every(Boolean)) return { text: wrong[0]!, isNumber: true };
  }
  return undefined;
}

/** Message delays differ by a few milliseconds between releases, which can tip a tenth of a second. From 20 s, we round to seconds. */
function isSame(written: string, fact = ''): boolean {
  const factMs = millisecondsIn(fact);
  const allowedMs = factMs < 1000 ? 10 : factMs < 20_000 ? 100 : 500;
  return (
    written.replaceAll(',', '') === fact.replaceAll(',', '') ||
    Math.abs(millisecondsIn(written) - factMs) <= allowedMs + 1e-6
  );
}

/** @returns NaN for a count or a time of day. */
function millisecondsIn(quantity: string): number {
  const [value = '', unit] = quantity.replaceAll(',', '').split(' ');
  return Number(value) * (unit === 's' ? 1000 : unit === 'ms' ? 1 : NaN);
}
