/** Reads the times and counts in English prose, whether they are in digits or in words. */
import { isNumber, sourceText, tokenize, type Token } from '../../authoring/language/parse/tokens.ts';
import { dayMs } from '../../text/duration.ts';

export interface Quantity {
  kind: 'time' | 'count' | 'share';
  /** Milliseconds for a time. */
  value: number;
  /** Half of its last digit: how far rounding may have moved it. */
  rounding: number;
  text: string;
  /** The two words before it, and the one after it. */
  before: string;
  after: string;
}

const ones = `zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen
  seventeen eighteen nineteen`.split(/\s+/);
const tens = 'twenty thirty forty fifty sixty seventy eighty ninety'.split(' ');
const scales: Readonly<Record<string, number>> = { dozen: 12, hundred: 100, thousand: 1000 };
const small = `(?:(?:${tens.join('|')})(?:[ -](?:${ones.slice(1, 10).join('|')}))?|${ones.join('|')})\\b`;
const scale = `(?:${Object.keys(scales).join('|')})\\b`;
const numeral = new RegExp(`\\b(?:${small}|a(?= ${scale}))(?: ${scale}(?:(?: and)? ${small})?)*`, 'g');

function valueOf(words: string): number {
  return words.split(/[ -]/).reduce((sum, word) => {
    const factor = scales[word];
    if (factor) return sum + (sum % 1000) * (factor - 1);
    if (tens.includes(word)) return sum + 20 + 10 * tens.indexOf(word);
    return word === 'a' ? 1 : sum + Math.max(0, ones.indexOf(word));
  }, 0);
}

/** Rewrites prose so that the tokenizer of sentences finds all its numbers. */
function inDigits(prose: string): string {
  return prose
    .toLowerCase()
    .replace(/[*_`"“”]|(?<=\d)[,\u2009\u202F](?=\d{3}\b)|\.(?!\d)/g, '')
    .replace(/\s+/g, ' ')
    .replace(
      /\b(?:no|the|that|each|other|first|last|new|old) one\b|\bone (?:of the|of them|another|after|at a|by one)\b/g,
      '',
    )
    .replace(/\bthrice\b/g, '3 times')
    .replace(/\bhalf an? (?=second|minute|hour)/g, '0.5 ')
    .replace(/(?<=\b(?:after|for|than|within|about|waits|takes) )an? (?=(?:second|minute|hour)\b)/g, '1 ')
    .replace(numeral, (words) => String(valueOf(words)))
    .replace(/(?<=\d) point((?: \d\b)+)/g, (_, digits: string) => `.${digits.replaceAll(' ', '')}`)
    .replace(/(?<=\d)( [a-z]+)? and a half\b/g, '.5$1')
    .replace(/ per ?cent\b/g, '%');
}

/** @param clockMs the time of day at which the run starts. Times of day become times since then. */
export function quantitiesIn(prose: string, clockMs?: number): Quantity[] {
  const source = inDigits(prose);
  const tokens = tokenize(source);
  return tokens.flatMap((found, at): Quantity | [] => {
    if (!isNumber(found)) return [];
    const token = clockMs === undefined ? found : (found.asClock ?? found);
    const text = sourceText(source, [token]);
    return {
      kind: token.kind === 'number' ? 'count' : token.kind === 'share' ? 'share' : 'time',
      value: token.kind === 'clock' ? (token.value - (clockMs ?? 0) + dayMs) % dayMs : token.value,
      rounding: roundingOf(token, text),
      text,
      before: `${tokens[at - 2]?.text ?? ''} ${tokens[at - 1]?.text ?? ''}`,
      after: tokens[at + 1]?.text ?? '',
    };
  });
}

function roundingOf({ kind, value, text }: Token, written: string): number {
  if (kind === 'number' || value === 0) return 0;
  const unit = kind === 'clock' ? 1000 : value / parseFloat(text);
  const decimals = /[.,](\d+)/.exec(written)?.[1]?.length ?? 0;
  return unit / 10 ** decimals / 2;
}
