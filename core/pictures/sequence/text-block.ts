import { withDirection } from '../../text/direction.ts';
import { graphemesOf } from '../../text/graphemes.ts';
import { px } from '../shapes/shape.ts';
import type { Canvas, TextAnchor } from '../shapes/canvas.ts';
import { fonts, measure, type SequenceFont } from './measure.ts';

/** Wrapped text, and the room that it takes. */
export interface TextBlock {
  lines: string[];
  width: number;
  height: number;
  font: SequenceFont;
  /** How hard it is to read: about 1 for each line, and more for awkward breaks. */
  cost: number;
}

/** What a line break adds to the cost. One that adds more than 1 is worse than another line. */
export const breakCosts = { sentence: -0.3, clause: -0.2, operator: 0.5, key: 1.6, noun: 2.2, unit: 4, word: 20 };

const leading = 3;
const unit = /^(m?s|min|h|%|[kMG]B|(second|minute|hour|day|time)s?)(?!\w)/;
const linkingWord = /^(after|and|at|by|every|for|from|has|in|is|of|or|than|the|then|to|with|within)$|[,:.]$/i;
const number = /^[($#]?\d(?![\d.]{6})|^[A-Z](?![\w-])/;

function costOfBreak(earlier: string | undefined, before: string, after: string, later = ''): number {
  if (/[.:;?]”?$/.test(before)) return /^[\d$]|\)$/.test(after) ? 0 : breakCosts.sentence;
  if (before.endsWith(',') || after.startsWith('(')) return breakCosts.clause;
  if (/\d$/.test(before) && unit.test(after)) return breakCosts.unit;
  if ([before, after].some((word) => /^[=<>×→+]$/.test(word))) return breakCosts.operator;
  if (/^(if|WHERE|SET)$/.test(after)) return breakCosts.clause;
  // `token 5` and `Worker B`, but `after 3 tries`.
  if (number.test(after) && !linkingWord.test(before)) return unit.test(later) ? breakCosts.operator : breakCosts.noun;
  return number.test(before) && (earlier === undefined || linkingWord.test(earlier)) ? breakCosts.noun : 0;
}

/** Text that stays on one line, with any space after it, and the cost of ending the line there. */
interface Piece {
  text: string;
  cost: number;
}

/** A word that is too long breaks after the punctuation of a key or a path, or else anywhere. */
function piecesOf(text: string, fits: (text: string) => boolean): Piece[] {
  const words = text.trim().split(/\s+/);
  return words.flatMap((word, index) => {
    const parts = fits(word) ? [word] : word.split(/(?<=\w[:/_=,-]|[a-z]\.)(?=\w)|(?<=\w)(?=\()|(?<=[\u2e80-\u9fff])/);
    const pieces = parts.flatMap((part) =>
      (fits(part) ? [part] : graphemesOf(part)).map((letters, at, all) => ({
        text: letters,
        cost: at === all.length - 1 ? breakCosts.key : breakCosts.word,
      })),
    );
    const next = words[index + 1];
    const cost = next === undefined ? 0 : costOfBreak(words[index - 1], word, next, words[index + 2]);
    return [...pieces.slice(0, -1), { text: `${pieces.at(-1)?.text ?? ''} `, cost }];
  });
}

/** Chooses the cheapest line breaks, and among those the most even lines. */
export function blockOf(text: string, room: number, font: SequenceFont = fonts.plain): TextBlock {
  const whole = measure(text, font) + 1;
  const pieces = piecesOf(text, (part) => measure(part, font) <= room);
  const widths = pieces.map((piece) => measure(piece.text, font));
  const best = [{ cost: 0, start: 0 }];
  for (const [last, piece] of pieces.entries()) {
    let choice = { cost: Infinity, start: last };
    let width = piece.text.endsWith(' ') ? -measure(' ', font) : 0;
    for (let start = last; start >= 0; start--) {
      width += widths[start]!;
      if (width > room + 0.01 && start < last) break;
      const cost = best[start]!.cost + 1 + piece.cost + (width * width) / (whole * whole) / 2;
      if (cost < choice.cost) choice = { cost, start };
    }
    best.push(choice);
  }
  const texts = pieces.map((piece) => piece.text);
  const lines: string[] = [];
  for (let end = pieces.length; end > 0; end = best[end]!.start)
    lines.unshift(texts.slice(best[end]!.start, end).join('').trim());
  const width = Math.max(...lines.map((line) => measure(line, font)));
  return { lines, width, height: lines.length * (font.size + leading), font, cost: best.at(-1)!.cost };
}

/** Only for these is `measure` exact enough to pin a line's width. */
const latin = /^[ -ſ–-≥]{2,}$/;

/** @param spot its `y` is the top of the block. */
export function drawBlock(canvas: Canvas, tone: string, { lines, font }: TextBlock, spot: TextAnchor): void {
  const [x, top, anchor = 'middle'] = spot;
  const { size, isBold } = font;
  const look = isBold ? `${tone} strong` : tone;
  for (const [index, text] of withDirection(lines).entries()) {
    const y = px(top + index * (size + leading) + size - 0.5);
    const pin = latin.test(text) && { width: px(measure(text, font)) };
    canvas.shapes.push({ is: 'text', look, x: px(x), y, size, text, anchor, ...pin });
  }
}
