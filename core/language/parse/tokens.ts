/** A sentence of a text, without what means nothing: bullets, quotes, the kind of its spaces and its full stop. */
export interface Written {
  /** From 1. */
  line: number;
  text: string;
  /** Of the same line, what stands before and after it: a line can have several sentences. */
  before: string;
  after: string;
}

/** Longer texts are no figure that anybody can read. */
export const textLimits = { lines: 40, characters: 4000 } as const;

/** @returns the lines as one would type them, whatever they were pasted from. A title keeps its marks. */
export function normalizedLines(text: string): string[] {
  return text
    .replace(/^\uFEFF/, '')
    .split(/\r\n|[\n\r\u2028\u2029]/)
    .map((line) => {
      const spaced = line
        .replace(/[\u200B-\u200D\u2060\uFEFF]/g, '')
        .replace(/[\t\u00A0\u1680\u2000-\u200A\u202F\u205F\u3000]/g, ' ')
        .trim();
      return spaced.startsWith('#') ? spaced : typed(spaced);
    });
}

function typed(line: string): string {
  return (
    line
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

/** Each line as its sentences: one ends with the line, or with a full stop. */
export function sentencesIn(lines: readonly string[]): Written[] {
  return lines.flatMap((whole, at) => {
    const line = at + 1;
    if (whole === '') return [];
    if (whole.startsWith('#')) return [{ line, text: whole, before: '', after: '' }];
    const found = whole.split(/(?<=[.;!?])\s+(?=[\p{L}\d/])/u);
    return found.map((sentence, i) => ({
      line,
      text: sentence.replace(/\s*[.;!]+$/, ''),
      before: found
        .slice(0, i)
        .map((other) => `${other} `)
        .join(''),
      after: found
        .slice(i + 1)
        .map((other) => ` ${other}`)
        .join(''),
    }));
  });
}

/** A piece of a line: a time, a number, a share, a path, a word, or a mark such as a comma. */
export interface Token {
  kind: 'time' | 'number' | 'share' | 'path' | 'word' | 'mark';
  /** As we write it: `10 s` for `10 seconds`. */
  text: string;
  /** Milliseconds of a time, the number, or a percentage. */
  value: number;
  /** Where it stands in the line. */
  from: number;
  to: number;
}

const units: Readonly<Record<string, [unit: string, ms: number]>> = Object.fromEntries(
  (
    [
      ['ms', 1, 'ms msec msecs milli millis millisecond milliseconds'],
      ['s', 1000, 's sec secs second seconds'],
      ['min', 60_000, 'min mins minute minutes m'],
      ['h', 3_600_000, 'h hr hrs hour hours'],
    ] as const
  ).flatMap(([unit, ms, names]) => names.split(' ').map((name) => [name, [unit, ms]])),
);

const counts = 'zero one two three four five six seven eight nine ten eleven twelve'.split(' ');

const pattern = new RegExp(
  [
    // `0:20` on the clock of the run.
    '(?<minutes>\\d+):(?<seconds>[0-5]\\d)(?![\\w:])',
    '(?<share>\\d+(?:[.,]\\d+)?) ?%',
    '(?<time>\\d+(?:[.,]\\d+)?)[ -]?(?<unit>[a-z]+)(?![\\w-])',
    '(?<number>\\d+(?:\\.\\d+)?)(?![\\w.])',
    // A path, or a key such as lock:order:42 or lock:report; with one colon, only where a lock is spoken of.
    '(?<path>/(?:[^\\s,:]*[^\\s,:;.?!)])?|(?<=\\b(?:takes?|holds?|has|gets?|go of|set|locks?) )[a-z][\\w-]*(?::[\\w-]+)+|[a-z][\\w-]*(?::[\\w-]+){2,}|lock:[\\w-]+)',
    "(?<word>[\\p{L}\\d][\\p{L}\\d_-]*(?:['][a-z]+)?)",
    '(?<mark>[^\\s])',
  ].join('|'),
  'giu',
);

/** Cuts a line up; whatever it is, no character is left out. */
export function tokenize(line: string): Token[] {
  const tokens: Token[] = [];
  pattern.lastIndex = 0;
  for (let found = pattern.exec(line); found; found = pattern.exec(line)) {
    const { minutes, seconds, share, time, unit = '', number, path, word, mark } = found.groups!;
    const place = { from: found.index, to: found.index + found[0].length };
    const known = units[unit.toLowerCase()];
    if (minutes !== undefined) {
      const value = 60_000 * Number(minutes) + 1000 * Number(seconds);
      tokens.push({ kind: 'time', text: `${value / 1000} s`, value, ...place });
    } else if (share !== undefined) {
      const value = numberIn(share);
      tokens.push({ kind: 'share', text: `${value} %`, value, ...place });
    } else if (time !== undefined && known) {
      const value = numberIn(time);
      tokens.push({ kind: 'time', text: `${value} ${known[0]}`, value: value * known[1], ...place });
    } else if (time !== undefined) {
      // `50 workers`: a number, and then a word.
      const [digits = ''] = /^\d+(\.\d+)?/.exec(time)!;
      pattern.lastIndex = place.from + digits.length;
      tokens.push({ kind: 'number', text: digits, value: Number(digits), from: place.from, to: pattern.lastIndex });
    } else if (number !== undefined) tokens.push({ kind: 'number', text: number, value: Number(number), ...place });
    else if (path !== undefined) tokens.push({ kind: 'path', text: path, value: 0, ...place });
    else if (mark !== undefined) tokens.push({ kind: 'mark', text: mark, value: 0, ...place });
    // `at once` is no number, and neither is `no one` or `a new one`.
    else if (
      tokens.at(-1)?.text === 'at' ||
      /\b(?:no|new|other|first|second|third|last|next|old|each|every) one$/i.test(line.slice(0, place.to))
    )
      tokens.push({ kind: 'word', text: word!.toLowerCase(), value: 0, ...place });
    else tokens.push(...wordOf(word!.toLowerCase(), place));
  }
  return tokens;
}

/** `4.5`, and `4,5` as many people write it. */
function numberIn(text: string): number {
  return Number(text.replace(',', '.'));
}

function wordOf(word: string, place: Pick<Token, 'from' | 'to'>): Token[] {
  const value = counts.indexOf(word);
  if (value >= 0) return [{ kind: 'number', text: String(value), value, ...place }];
  const times = ['once', 'twice'].indexOf(word) + 1;
  // `ana's session`: whose it is shows from her name.
  if (times === 0) return [{ kind: 'word', text: word.replace(/'s$/, ''), value: 0, ...place }];
  return [
    { kind: 'number', text: String(times), value: times, ...place },
    { kind: 'word', text: 'times', value: 0, from: place.to, to: place.to },
  ];
}

/** Writes a time so that `tokenize` reads back the same value: `20 s`, `500 ms`, `2 min`. */
export function formatTime(ms: number): string {
  if (ms >= 60_000 && ms % 60_000 === 0) return `${ms / 60_000} min`;
  return ms >= 1000 || ms === 0 ? `${ms / 1000} s` : `${ms} ms`;
}
