import { textWidth, wrapLines } from '../figure/shape.ts';
import { headlineOf } from './words.ts';

/** In pixels. The build reserves room with these, and the page draws with them. */
export const chartText = { size: 13, line: 15 };

/** The width at which a state's words wrap, and an arrow's. */
const wrapWidths = { state: 96, label: 62 };

export function stateLines(words: string): string[] {
  return wrapLines(words, wrapWidths.state, chartText.size);
}

/** @param clause a trigger's words. */
export function labelLines(clause: string): string[] {
  return wrapLines(headlineOf(clause), wrapWidths.label, chartText.size);
}

/** @returns the room that lines take, even when they are bold. */
export function sizeOfLines(lines: readonly string[]): { width: number; height: number } {
  const widths = lines.map((line) => Math.ceil(textWidth(line, chartText.size, true)));
  return { width: Math.max(0, ...widths), height: lines.length * chartText.line };
}
