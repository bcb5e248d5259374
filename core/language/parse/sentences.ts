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
