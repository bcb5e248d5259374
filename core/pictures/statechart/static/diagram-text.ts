/** How much room the text of a diagram takes. Layouts reserve it, and the drawing fills it. */
import { type Box, fillLines, textWidth } from '../../shapes/shape.ts';
import type { DiagramArrow, DiagramState } from '../diagram.ts';

type Size = Pick<Box, 'width' | 'height'>;

/** In pixels. */
export const diagramText = { size: 13, line: 17, nameSize: 15, nameLine: 20, codeGap: 3 };
export const padding = { x: 12, y: 9 };
export const startDot = 12;

/** The letters of common monospaced faces are 0.6 of the font size wide. */
export function codeWidth(line: string): number {
  return line.length * 0.6 * diagramText.size;
}

/** The parts of a state's or an arrow's text that aren't wrapped. */
export type FixedText = Pick<DiagramArrow, 'heading' | 'code'>;

export function sizeOfText(lines: readonly string[], { heading, code = [] }: FixedText): Size {
  const widths = [
    ...(heading === undefined ? [] : [textWidth(heading, diagramText.size, true)]),
    ...lines.map((line) => textWidth(line, diagramText.size)),
    ...code.map(codeWidth),
  ];
  const gap = code.length > 0 ? diagramText.codeGap : 0;
  return { width: Math.ceil(Math.max(0, ...widths)), height: widths.length * diagramText.line + gap };
}

/** @param lines its wrapped details. @returns the size of a state's box, or of a group's title. */
export function sizeOfState({ name, code }: DiagramState, lines: readonly string[]): Size {
  const { width, height } = sizeOfText(lines, { code });
  const nameWidth = Math.ceil(textWidth(name, diagramText.nameSize, true));
  return { width: Math.max(width, nameWidth) + 2 * padding.x, height: diagramText.nameLine + height + 2 * padding.y };
}

/** Wraps each text into as few lines as possible, of about equal length. */
export function wrapTexts(texts: readonly string[], width: number): string[] {
  return texts.flatMap((text) => {
    const within = (most: number): string[] => fillLines(text, most, diagramText.size);
    const fewest = within(width).length;
    let most = width;
    while (most > width / 2 && within(most - 4).length === fewest) most -= 4;
    return within(most);
  });
}

/** Joins labels in English into one clause, and wraps it. */
export function wrapLabels({ labels }: Pick<DiagramArrow, 'labels'>, width: number): string[] {
  return labels.length === 0 ? [] : wrapTexts([labels.join(', or ')], width);
}
