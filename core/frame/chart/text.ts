import { textWidth, wrapLines } from '../figure/shape.ts';

/** In pixels. The build reserves room with these, and the page draws with them. */
export const chartText = { size: 13, line: 15 };

export function stateLines(words: string): string[] {
  return wrapLines(words, 96, chartText.size);
}

export function sizeOfLines(lines: readonly string[], isBold = true): { width: number; height: number } {
  const widths = lines.map((line) => Math.ceil(textWidth(line, chartText.size, isBold)));
  return { width: Math.max(0, ...widths), height: lines.length * chartText.line };
}
