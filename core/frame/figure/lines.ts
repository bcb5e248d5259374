import { textWidth } from './shape.ts';

/** @returns bold text wrapped into as few lines as possible, of about equal length. */
export function wrapLines(text: string, width: number, size: number): string[] {
  const within = (most: number) =>
    text.split(' ').reduce<string[]>((lines, word) => {
      const longer = `${lines.at(-1) ?? ''} ${word}`.trim();
      if (lines.length > 0 && textWidth(longer, size, true) <= most) return [...lines.slice(0, -1), longer];
      return [...lines, word];
    }, []);
  const fewest = within(width);
  const narrower = Array.from({ length: 20 }, (_, i) => within((width * (20 - i)) / 20));
  return narrower.findLast((lines) => lines.length === fewest.length) ?? fewest;
}
