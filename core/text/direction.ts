const rightToLeft = /[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}]/u;

/** As in HTML's `dir="auto"`, the first letter decides. */
const isRightToLeft = (text: string): boolean => rightToLeft.test(/\p{L}/u.exec(text)?.[0] ?? '');

/** An isolate ends with its line, so each line gets one (Unicode Standard Annex 9). */
const isolated = (text: string): string => (isRightToLeft(text) ? text.replace(/.+/g, '\u2067$&\u2069') : text);

/** @returns the lines of a text, with the marks that make it, or a quotation in it, run from right to left if its script does. */
export function withDirection(lines: readonly string[]): readonly string[] {
  const text = lines.join('\n');
  if (!rightToLeft.test(text)) return lines;
  return (isRightToLeft(text) ? isolated(text) : text.replace(/(?<=“)[^”]+/g, isolated)).split('\n');
}
