import { printable } from './printable.ts';

/** @returns text escaped for markup, including inside double quotes, and without control characters. */
export function escaped(text: string): string {
  const signs: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
  return printable(text).replace(/[&<>"]/g, (sign) => signs[sign]!);
}
