import { textWidth } from '../../shapes/shape.ts';

/** In pixels. */
export const chartText = { size: 13, line: 15 };

export function sizeOfLines(lines: readonly string[], isBold = true): { width: number; height: number } {
  const widths = lines.map((line) => Math.ceil(textWidth(line, chartText.size, isBold)));
  return { width: Math.max(0, ...widths), height: lines.length * chartText.line };
}
