/** The lexer: a text becomes lines, a line sentences, and a sentence tokens. */
import { editGrammar, idOfName, isNote, plainWords, quotedName, withoutJoiners } from './quotes.ts';

/** A sentence without its bullet and full stop. */
export interface SourceSentence {
  /** From 1. */
  line: number;
  text: string;
  /** The rest of its line, which may have several sentences. */
  before: string;
  after: string;
}

/** Emoji and scripts such as Persian need joiners. After ASCII, a space or punctuation, they join nothing. */
const strayJoiners = /(?<=^|[\p{ASCII}\p{P}\s])\p{Join_Control}+/gu;

/** Removes what pasting brings along: odd line ends and spaces, stray quotes and bullets. Titles and notes keep their punctuation. */
export function normalizedLines(text: string, quotesAreNames = true): string[] {
  return text
    .replace(/^\uFEFF/, '')
    .split(/\r\n|[\n\r\u2028\u2029]/)
    .map((line) => {
      const spaced = line
        .replace(/[\u200B\u2060\uFEFF]/g, '')
        .replace(strayJoiners, '')
        .replace(/[\t\u00A0\u1680\u2000-\u200A\u202F\u205F\u3000]/g, ' ')
        .trim();
      if (spaced.startsWith('#')) return spaced;
      return editGrammar(spaced, normalize, quotesAreNames && !isQuotedLine(spaced));
    });
}

/** Quotes around a whole line don't make it a name. */
export const isQuotedLine = (line: string): boolean => /^[^\p{L}"“`]*["“`][^"“”`]* [^"“”`]*["”`][.,;\s]*$/u.test(line);

function normalize(line: string): string {
  return (
    withoutJoiners(line)
      .replace(/[\u2018\u2019\u02BC]/g, "'")
      .replace(/["\u201C-\u201F`]/g, '')
      // `ana takes /lock; works 5 s; writes the report`
      .replace(/;(?= (?:then |and )*(?:works?|writes?|saves?|updates?|gives? up|tries|try|repeats?)\b)/gi, ',')
      .replace(/\bcircuit[- ]?breaker\b|\bcircuit\b/gi, 'breaker')
      // A bullet, or the number of an item; `2 s: …` and `5 workers …` are neither.
      .replace(/^([-*+•·‣◦–—>]|\(?\d+[.)])\s+/, '')
      .trim()
  );
}

/** A sentence ends with its line or with a full stop. */
export function splitSentences(lines: readonly string[]): SourceSentence[] {
  return lines.flatMap((whole, at) => {
    const line = at + 1;
    if (whole === '') return [];
    if (whole.startsWith('#')) return [{ line, text: whole, before: '', after: '' }];
    const found = editGrammar(whole, (text) => text.replace(/(?<=[.;!?])\s+(?=[\p{L}\d/])/gu, '\n')).split('\n');
    return found.map((sentence, i) => ({
      line,
      text: isNote(sentence) ? sentence : sentence.replace(/\s*[.;!]+$/, ''),
      before: [...found.slice(0, i), ''].join(' '),
      after: ['', ...found.slice(i + 1)].join(' '),
    }));
  });
}

export interface Token {
  kind: 'time' | 'clock' | 'number' | 'share' | 'path' | 'word' | 'mark';
  /** The canonical spelling: `10 s` for `10 seconds`. */
  text: string;
  /** A word as its author spelled it, without quotes. */
  spelling?: string;
  isQuoted?: boolean;
  /** Milliseconds of a time or since midnight, the number, or a percentage. */
  value: number;
  /** Its comma was read as a decimal sign, but could separate thousands. */
  hasUnclearComma?: boolean;
  /** The date before a time of day, as written. */
  date?: string | undefined;
  /** For `14:03`, which is minutes and seconds unless the text has a start: its reading as a time of day. */
  asClock?: Token;
  /** Offsets in the line. */
  from: number;
  to: number;
}

export const isNumber = ({ kind }: Token): boolean => ['time', 'clock', 'number', 'share'].includes(kind);

const units = new Map<string, [unit: string, ms: number]>(
  (
    [
      ['ms', 1, 'ms msec msecs milli millis millisecond milliseconds'],
      ['s', 1000, 's sec secs second seconds'],
      ['min', 60_000, 'min mins minute minutes m'],
      ['h', 3_600_000, 'h hr hrs hour hours'],
    ] as const
  ).flatMap(([unit, ms, names]) => names.split(' ').map((name) => [name, [unit, ms]])),
);

const numberWords = 'zero one two three four five six seven eight nine ten eleven twelve'.split(' ');

/** `15,000`, `4.5`, `4,5` or `.5`. */
const amount = String.raw`[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?|\d+(?:[.,]\d+)?|(?<![\w.])\.\d+`;

const month = '(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*';
const calendarDate = String.raw`\d{4}-[01]\d-[0-3]\d|(?:\d\d? ${month}|${month} \d\d?)(?:,? \d{4})?`;
const zone = String.raw`Z| (?:(?:UTC|GMT)(?:[+-]\d\d?(?!:\d))?|[CEW]ES?T|(?:A?[EC]|[MP]|NZ)[SD]?T|[BIJK]ST)|(?: ?\+|(?<=T[\d:.]+)-)\d\d:?\d\d`;
const timeOfDay = String.raw`(?:[01]?\d|2[0-3]):[0-5]\d(?::[0-5]\d(?:[.,]\d+)?)?`;

const tokenPattern = new RegExp(
  [
    `(?<quoted>${quotedName})(?:'s\\b)?`,
    `(?:(?<date>${calendarDate})(?:T|,? (?:at )?))?(?<clock>${timeOfDay})(?: ?(?<half>[ap])m)?(?:${zone})?(?!\\w|:\\d)`,
    // `1 min 10 s`, `for 1m10s`. Anywhere else, `1m10s` is a name.
    `(?:(?<=\\bfor )|(?!\\d+[a-z]+\\d))(?<sum>(?:\\d+ ?(?:h|hours?|m|mins?|minutes?)(?: and | ?)){1,2}\\d+(?:\\.\\d+)? ?(?:${[...units.keys()].join('|')}))(?![\\w-])`,
    // `90:20`, in minutes and seconds.
    '(?<minutes>\\d+:[0-5]\\d)(?!\\w|:\\d)',
    `(?<share>${amount}) ?%`,
    `(?<time>${amount})[ -]?(?<unit>[a-z]+)(?![\\w-])`,
    '(?<number>\\d+(?:\\.\\d+)?)(?![\\w.])',
    // A path, or a key such as lock:order:42 or lock:report; a key with a single colon counts only after a word such as `takes`.
    '(?<path>/(?:[^\\s,:]*[^\\s,:;.?!)])?|(?<=\\b(?:takes?|holds?|has|gets?|go of|set|locks?) )[a-z][\\w-]*(?::[\\w-]+)+|[a-z][\\w-]*(?::[\\w-]+){2,}|lock:[\\w-]+)',
    "(?<word>[\\p{L}\\d][\\p{L}\\p{M}\\d_-]*(?:['][a-z]+)?)",
    '(?<mark>[^\\s])',
  ].join('|'),
  'giu',
);

/**
 * Never fails: a character that fits nothing else becomes a `mark`. Words are composed (NFC), so that names that look the same are
 * the same. A path stays as written, because ZooKeeper tells the two forms apart.
 */
export function tokenize(line: string): Token[] {
  const tokens: Token[] = [];
  tokenPattern.lastIndex = 0;
  for (let found = tokenPattern.exec(line); found; found = tokenPattern.exec(line)) {
    const { quoted, clock, minutes, sum, share, time, unit = '', number, path, word, mark } = found.groups!;
    const range = { from: found.index, to: found.index + found[0].length };
    const known = units.get(unit.toLowerCase());
    if (quoted !== undefined) {
      const spelling = plainWords(quoted.slice(1, -1).normalize());
      tokens.push({ kind: 'word', text: idOfName(spelling), spelling, isQuoted: true, value: 0, ...range });
    } else if (clock ?? minutes) tokens.push(colonTime(found, range));
    else if (sum !== undefined) {
      const parts = [...sum.toLowerCase().matchAll(/([\d.]+) ?([a-z]+)/g)];
      const value = parts.reduce((ms, [, count, name]) => ms + Number(count) * units.get(name!)![1], 0);
      tokens.push({ kind: 'time', text: `${value / 1000} s`, value, ...range });
    } else if (share !== undefined) tokens.push({ ...measure('share', share, '%', 1), ...range });
    else if (time !== undefined && known) tokens.push({ ...measure('time', time, ...known), ...range });
    else if (time !== undefined) {
      // `50 workers`: a number, and then a word.
      const [digits = ''] = thousands.exec(time) ?? /^\d*\.?\d+/.exec(time)!;
      const value = Number(digits.replaceAll(',', ''));
      tokenPattern.lastIndex = range.from + digits.length;
      tokens.push({ kind: 'number', text: String(value), value, ...range, to: tokenPattern.lastIndex });
    } else if (number !== undefined) tokens.push({ kind: 'number', text: number, value: Number(number), ...range });
    else if (path !== undefined) tokens.push({ kind: 'path', text: path, value: 0, ...range });
    else if (mark !== undefined) tokens.push({ kind: 'mark', text: mark, value: 0, ...range });
    // `at once`, `no one` and `a new one` are not numbers.
    else if (
      tokens.at(-1)?.text === 'at' ||
      /\b(?:no|new|other|first|second|third|last|next|old|each|every) one$/i.test(line.slice(0, range.to))
    )
      tokens.push({ kind: 'word', text: word!.toLowerCase(), value: 0, ...range });
    else tokens.push(...wordTokens(word!.normalize(), range));
  }
  return tokens;
}

/** Two bare numbers are minutes and seconds, except as the start. Anything more makes a time of day, whose zone is ignored. */
function colonTime({ 0: written, groups, input }: RegExpExecArray, range: Pick<Token, 'from' | 'to'>): Token {
  const { clock: text = written, date, half, minutes } = groups!;
  const [first = 0, second = 0, third = 0] = text.replace(',', '.').split(':').map(Number);
  const hours = half ? (first % 12) + (/p/i.test(half) ? 12 : 0) : first;
  const value = 3_600_000 * hours + 60_000 * second + 1000 * third;
  const clock: Token = { kind: 'clock', text, value, date, ...range };
  if (!/^\d+:\d\d$/.test(written) || (!minutes && isStart(input))) return clock;
  const seconds = 60 * first + second;
  const mayBeClock = !minutes && !written.startsWith('0:');
  return { kind: 'time', text: `${seconds} s`, value: 1000 * seconds, ...range, ...(mayBeClock && { asClock: clock }) };
}

export const isStart = (sentence: string): boolean => /^starts? +at\b/i.test(sentence);

const thousands = /^[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$/;

/** A comma separates thousands in `15,000 ms`, and decimals in `4,5 s`. `1,500 s` could be either. */
function measure(kind: 'time' | 'share', digits: string, unit: string, factor: number): Omit<Token, 'from' | 'to'> {
  const hasUnclearComma = unit !== 'ms' && /^[1-9]\d{0,2},\d{3}$/.test(digits);
  const isGrouped = !hasUnclearComma && thousands.test(digits);
  const value = Number(isGrouped ? digits.replaceAll(',', '') : digits.replace(',', '.'));
  return { kind, text: `${value} ${unit}`, value: value * factor, ...(hasUnclearComma && { hasUnclearComma }) };
}

function wordTokens(written: string, range: Pick<Token, 'from' | 'to'>): Token[] {
  const word = written.toLowerCase();
  const value = numberWords.indexOf(word);
  if (value >= 0) return [{ kind: 'number', text: String(value), value, ...range }];
  const times = ['once', 'twice'].indexOf(word) + 1;
  // In `ana's session`, only the name matters.
  const spelling = written.replace(/'s$/i, '');
  if (times === 0) return [{ kind: 'word', text: word.replace(/'s$/, ''), spelling, value: 0, ...range }];
  return [
    { kind: 'number', text: String(times), value: times, ...range },
    { kind: 'word', text: 'times', value: 0, from: range.to, to: range.to },
  ];
}

/** Writes a time so that `tokenize` reads back the same value: `20 s`, `500 ms`, `2 min`. */
export function formatTime(ms: number): string {
  if (ms >= 60_000 && ms % 60_000 === 0) return `${ms / 60_000} min`;
  return ms >= 1000 || ms === 0 ? `${ms / 1000} s` : `${ms} ms`;
}

/** @returns the part of the line from the first of these tokens to the last. */
export function sourceText(line: string, tokens: readonly Token[]): string {
  return line.slice(tokens[0]?.from, tokens.at(-1)?.to);
}

export function replaceTokens(line: string, tokens: readonly Token[], text: string): string {
  return (line.slice(0, tokens[0]?.from) + text + line.slice(tokens.at(-1)?.to)).trim();
}
