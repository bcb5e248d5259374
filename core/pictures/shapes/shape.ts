import { graphemesOf } from '../../text/graphemes.ts';

/**
 * What a painter draws, in order: everything is already computed. `look` is a list of words that `looks.ts` has styles
 * for; coordinates are pixels.
 */
export type Shape =
  | { is: 'rect'; look: string; x: number; y: number; width: number; height: number; radius: number }
  | { is: 'path'; look: string; d: string }
  | {
      is: 'text';
      look: string;
      x: number;
      y: number;
      size: number;
      text: string;
      anchor: 'start' | 'middle' | 'end';
      /** It is stretched to this width, so that it fits its place in every face. */
      width?: number;
    };

export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export function touch(a: Box, b: Box): boolean {
  const across = a.x < b.x + b.width && b.x < a.x + a.width;
  return across && a.y < b.y + b.height && b.y < a.y + a.height;
}

export function isInside(a: Box, b: Box): boolean {
  const across = a.x >= b.x - 0.01 && a.x + a.width <= b.x + b.width + 0.01;
  return across && a.y >= b.y - 0.01 && a.y + a.height <= b.y + b.height + 0.01;
}

/** A tenth of a pixel is finer than any screen shows. */
export function px(value: number): number {
  return Math.round(value * 10) / 10;
}

/** Arial’s letter widths as fractions of the font size. None of the fonts a reader may have is wider. */
const widths: readonly [RegExp, number][] = [
  [/[ijl.,:;'’|!]/, 0.25],
  [/[ frt()\-/[\]]/, 0.32],
  [/[mwMW%]/, 0.88],
  [/[A-Z<>=+−–]/, 0.68],
  [/[cksvxyz]/, 0.51],
  [/[\u2e80-\ud7ff\uff00-\uff60\u{1f000}-\u{3ffff}]/u, 1],
];

const letterWidth = (letter: string): number => widths.find(([letters]) => letters.test(letter))?.[1] ?? 0.57;
const asciiWidths = Array.from({ length: 128 }, (_, code) => letterWidth(String.fromCharCode(code)));

/** @returns about how wide a text will be, in pixels; never much less than it is. */
export function textWidth(text: string, size: number, isBold = false): number {
  let width = 0;
  for (const letter of text) width += asciiWidths[letter.charCodeAt(0)] ?? letterWidth(letter);
  return width * size * (isBold ? 1.06 : 1);
}

/** @returns text wrapped so that each line is as full as it can be. */
export function fillLines(text: string, width: number, size: number, isBold = false): string[] {
  return text.split(' ').reduce<string[]>((lines, word) => {
    const longer = `${lines.at(-1) ?? ''} ${word}`.trim();
    if (lines.length > 0 && textWidth(longer, size, isBold) <= width) return [...lines.slice(0, -1), longer];
    return [...lines, word];
  }, []);
}

/** @returns text wrapped into as few lines as possible, of about equal length. */
export function wrapLines(text: string, width: number, size: number, isBold = true): string[] {
  const within = (most: number) => fillLines(text, most, size, isBold);
  const fewest = within(width);
  const narrower = Array.from({ length: 20 }, (_, i) => within((width * (20 - i)) / 20));
  return narrower.findLast((lines) => lines.length === fewest.length) ?? fewest;
}

/** Breaks a line that has no spaces to wrap at, such as a URL. */
export function breakLine(line: string, width: number, size: number, isBold = false): string[] {
  if (textWidth(line, size, isBold) <= width) return [line];
  const lines = [''];
  for (const letter of graphemesOf(line))
    lines.push(textWidth(lines.at(-1)! + letter, size, isBold) <= width ? lines.pop()! + letter : letter);
  return lines;
}

/** Shortens a bold name in the middle, since names often differ only at the end. */
export function elided(name: string, width: number, size: number): string {
  const letters = graphemesOf(name);
  let text = name;
  for (let kept = Math.min(40, letters.length >> 1); kept > 0 && textWidth(text, size, true) > width; kept--)
    text = [...letters.slice(0, kept), '…', ...letters.slice(-kept)].join('');
  return text;
}

/**
 * Fixes the width of Latin text, so that it stays in its box on a computer that has only a wider face.
 * @param pattern of the texts to fix. By default, short ones keep their natural width.
 */
export function pinned(shapes: readonly Shape[], pattern = /^[ -ſ‘-”…]{4,}$/): Shape[] {
  return shapes.map((shape) => {
    if (shape.is !== 'text' || shape.width || !pattern.test(shape.text)) return shape;
    return { ...shape, width: px(textWidth(shape.text, shape.size, shape.look.includes('strong'))) };
  });
}

/** @returns a shape's SVG attributes, apart from its look. */
export function geometryOf(shape: Shape): Record<string, string | number> {
  switch (shape.is) {
    case 'rect': {
      const { x, y, width, height, radius } = shape;
      return { x, y, width, height, ...(radius > 0 && { rx: radius }) };
    }
    case 'path':
      return { d: shape.d };
    case 'text': {
      const { x, y, size, anchor, width } = shape;
      const end = anchor !== 'start' && { 'text-anchor': anchor };
      const stretched = width ? { textLength: width, lengthAdjust: 'spacingAndGlyphs' } : undefined;
      return { x, y, 'font-size': size, ...end, ...stretched };
    }
  }
}

/** The smallest type in a figure. */
export const smallest = 13;
