/** The legend lists what a figure shows and has found no room to label. */
import { groupBy } from '../../collections/group-by.ts';
import { breakLine, fillLines, textWidth, smallest } from './shape.ts';
import { type Canvas, type Mention, placeText } from './canvas.ts';

export interface Legend {
  height: number;
  entries: (Pick<Mention, 'atMs' | 'draw'> & { x: number; y: number; lines: string[] })[];
}

const sample = { width: 20, height: 12 };
const indent = sample.width + 6;
const entryGap = 16;
const lineHeight = 19;
const topMargin = 6;
/** An entry with more meanings than this would explain none of them. */
const mostMeanings = 3;

/** @returns an entry for each look that lacks a label, in rows of this width. */
export function legendOf(mentions: readonly Mention[], width: number): Legend {
  const entries: Legend['entries'] = [];
  let left = 0;
  let top = topMargin;
  let bottom = 0;
  for (const alike of groupBy(mentions, ({ look }) => look).values()) {
    const unexplained = unexplainedIn(alike);
    if (unexplained.length === 0) continue;
    const { draw } = unexplained[0]!;
    const room = width - (draw ? indent : 0);
    const lines = fillLines(wordsFor(unexplained, alike), room, smallest).flatMap((text) =>
      breakLine(text, room, smallest),
    );
    const needed = width - room + Math.max(...lines.map((text) => textWidth(text, smallest)));
    if (left > 0 && (left + needed > width || lines.length > 1)) {
      left = 0;
      top = bottom;
    }
    const atMs = unexplained.reduce((first, each) => Math.min(first, each.atMs), Infinity);
    entries.push({ x: left, y: top, lines, draw, atMs });
    left += lines.length > 1 ? width : needed + entryGap;
    bottom = top + lines.length * lineHeight;
  }
  return { height: bottom, entries };
}

export function legendHeight(rows: number): number {
  return rows === 0 ? 0 : topMargin + rows * lineHeight;
}

/** Limitation: the entries that don't fit in this height are left out. */
export function withHeight({ entries }: Legend, height: number): Legend {
  return { height, entries: entries.filter(({ y, lines }) => y + lines.length * lineHeight <= height) };
}

/** One label explains everything that looks and means the same. */
function unexplainedIn(alike: readonly Mention[]): Mention[] {
  const explained = new Set(alike.flatMap(({ isLabelled, text, means }) => (isLabelled ? [means ?? text] : [])));
  return alike.filter(({ text, means }) => !explained.has(means ?? text));
}

function wordsFor(unexplained: readonly Mention[], alike: readonly Mention[]): string {
  const isOneThing = alike.every(({ text }) => text === alike[0]!.text);
  const meanings = [...new Set(unexplained.map(({ text, means }) => (isOneThing ? text : (means ?? text))))];
  return meanings.slice(0, mostMeanings).join(' / ') + (meanings.length > mostMeanings ? ' / …' : '');
}

/** An entry appears with its mark, so that it gives nothing away. */
export function drawLegend(canvas: Canvas, { entries }: Legend, top: number, nowMs = Infinity): void {
  for (const { x, y, lines, draw, atMs } of entries) {
    if (atMs > nowMs) continue;
    draw?.(canvas, { ...sample, x: x + 1, y: top + y + 3 });
    for (const [at, text] of lines.entries())
      placeText(canvas, 'done', text, smallest, [x + (draw ? indent : 0), top + y + 13.5 + at * lineHeight]);
  }
}
