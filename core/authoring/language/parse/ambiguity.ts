/** Numbers that people in different countries read differently. */
import { limits } from './limits.ts';
import { sourceText, tokenize, type Token } from './tokens.ts';

/** A comma separates thousands in `15,000 ms`, and a point marks decimals in `1.250 s` and `1.234 ms`, so those are clear. */
const unclearPoint = /(?<![\d.,])[1-9]\d{0,2}\.\d\d0(?= ?(?:ms|milli|$))/i;

/**
 * @param sentence the one that has the token.
 * @param clockMs the time of day at which the run starts, if it has one.
 */
export function ambiguityOf(
  token: Token,
  sentence: string,
  clockMs = Infinity,
): { says: string; advice: string } | undefined {
  const written = sourceText(sentence, [token]);
  const says = `“${written}” could mean two things.`;
  if (/^0:\d\d$/.test(written) && Math.abs(60 * token.value - clockMs) <= limits.runMs)
    return { says, advice: `Write “${token.text}”, or “${written}:00” for a time of day.` };
  if (token.kind !== 'time' && token.kind !== 'share' && token.kind !== 'number') return undefined;
  const digits = token.hasUnclearComma ? /[\d,]+/.exec(written)?.[0] : unclearPoint.exec(written)?.[0];
  if (digits === undefined) return undefined;
  const [small, large] = [Number(digits.replace(',', '.')), digits.replace(/[.,]/, '')];
  return { says, advice: `Write “${written.replace(digits, String(small))}” or “${written.replace(digits, large)}”.` };
}

/** For a fault that is injected without a scenario around it. @throws {RangeError} */
export function refuseAmbiguity(sentence: string): void {
  for (const token of tokenize(sentence)) {
    const ambiguity = ambiguityOf(token, sentence);
    if (ambiguity) throw new RangeError(`${ambiguity.says} ${ambiguity.advice.slice(0, -1)}`);
  }
}
