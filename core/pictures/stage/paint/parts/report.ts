/** Sheets of paper whose lines carry their writers' marks: a report, and a worker's copy of it. */
import { counted } from '../../../../text/count.ts';
import { type Box, textWidth } from '../../../shapes/shape.ts';
import type { Point } from '../../../shapes/canvas.ts';
import { markOf } from '../pen.ts';
import {
  baseline,
  centreOf,
  clamp,
  drawTag,
  frameOf,
  inset,
  middleOf,
  type Scene,
  stoppedMsOf,
  writeFitting,
} from '../scene.ts';
import type { PartOf } from '../../stage.ts';
import { valueAt } from '../../track.ts';
import type { NameLookup, PartKind } from './kind.ts';

interface Row {
  /** Absent in a row that continues the one above, and in a line from before the run. */
  by?: string;
  tone?: string;
  /** In place of the stroke that stands for the line's content. The first that fits is used. */
  texts?: readonly string[];
  isStruck?: boolean;
  /** How much of the stroke has been written; all by default. */
  share?: number;
}

/** A lower sheet has its rows side by side. */
const lowestSheet = 60;
/** They stand for what the report held before the run. */
const oldLines: Row[] = [0.9, 1, 0.7].map((share) => ({ tone: 'done', share }));

export const draftPart: PartKind<PartOf<'draft'>> = {
  draw: drawDraft,
  describe(part, now, nameOf) {
    const draft = valueAt(part.sheet, now);
    return draft ? `has ${draft.isOld ? 'an old' : 'a'} copy with ${describeLines(draft.writers, nameOf)}` : undefined;
  },
  room: () => ({ weight: 4 }),
};

export const reportPart: PartKind<PartOf<'report'>> = {
  draw: drawReport,
  describe(part, now, nameOf) {
    const { writers = [], erased = [], refused, version } = valueAt(part.sheet, now) ?? {};
    const losses = erased.map((who) => `, and ${nameOf(who)}’s line was erased`).join('');
    const refusal = refused ? `, and ${nameOf(refused.by)}’s save of version ${refused.version} was refused` : '';
    return `${version === undefined ? '' : `version ${version}, `}${describeLines(writers, nameOf)}${losses}${refusal}`;
  },
  room: () => ({ weight: 5 }),
};

function drawReport(scene: Scene, part: PartOf<'report'>, room: Box): void {
  const { writers = [], erased = [], refused, version } = valueAt(part.sheet, scene.now) ?? {};
  const rows = writers.map((by): Row => ({ by }));
  const newest = rows.splice(-1);
  const lost = erased.map((by): Row => ({ by, tone: 'harm', texts: ['erased', 'lost'], isStruck: true }));
  rows.push(...lost, ...newest);
  if (refused) {
    const [look, copied] = [{ tone: 'waits', isStruck: true }, `v${refused.version}`];
    rows.push({ ...look, by: refused.by, texts: [`${copied}, not v${version}`, copied] });
    if (room.height >= lowestSheet) rows.push({ ...look, texts: ['refused'] });
  }
  const size = `${writers.length} new`;
  drawSheet(scene, rows, room, version === undefined ? size : `now v${version}`, version === undefined ? '' : 'ink');
}

function drawDraft(scene: Scene, part: PartOf<'draft'>, room: Box): void {
  const draft = valueAt(part.sheet, scene.now);
  const version = draft?.version === undefined ? undefined : `v${draft.version}`;
  if (room.width === 0) {
    const card = frameOf(scene, part.owner);
    const [y, tone] = [centreOf(card)[1], draft?.isOld ? 'waits' : 'calls'] as const;
    // It stands at the edge that faces the report.
    const [edge, out] = scene.stage.isMirrored ? [card.x + card.width, 1] : [card.x, -1];
    if (version) drawTag(scene, version, tone, [edge - 2 * out, y, out > 0 ? 'start' : 'end']);
    else if (draft) drawPage(scene, [edge + 9 * out, y], 12, tone);
    return;
  }
  // The lock takes the card's right side.
  const free = { ...room, width: room.width - (scene.stage.lock && room.width > 140 ? 44 : 0) };
  const paper = inset(free, Math.max(0, free.width - 140) / 2, 2);
  const radius = Math.min(26, room.height / 3);
  if (!draft && radius > 14) return scene.pen.mark(markOf(scene.stage, part.owner), centreOf(room), radius, 'done');
  if (!draft) return scene.pen.rect('dashed thinly o2', paper, 4);
  const share = clamp(((stoppedMsOf(scene, part.owner) ?? scene.now.atMs) - draft.fromMs) / part.editMs, 0, 1);
  const rows: Row[] = [...draft.writers.slice(0, -1).map((by) => ({ by })), { by: part.owner, tone: 'calls', share }];
  const caption = draft.isOld ? `old ${version ?? 'copy'}` : `copy ${version ?? ''}`.trim();
  drawSheet(scene, rows, paper, caption, draft.isOld ? 'waits' : undefined);
}

/** A copy in transit, or beside a card that has no room for it. @param by the writer of its last line. */
export function drawPage({ pen, stage }: Scene, [x, y]: Point, radius: number, tone: string, by?: string): void {
  const half = radius * 0.8;
  pen.rect(`ground ${tone}`, { x: x - half, y: y - radius, width: 2 * half, height: 2 * radius }, 2);
  if (by !== undefined) return pen.mark(markOf(stage, by), [x, y], Math.max(7.5, radius / 2));
  for (const dy of [-half / 2, 0, half / 2])
    pen.line(`line thinly ${tone}`, [x - half + 4, y + dy], [x + half - 4, y + dy]);
}

/** The last rows that fit: one under the other, or side by side in a low room. */
function drawSheet(scene: Scene, rows: readonly Row[], room: Box, caption: string, tone?: string): void {
  const { pen } = scene;
  const look = tone ? `strong ${tone}` : '';
  pen.rect(tone === 'waits' ? `ground ${tone}` : 'paper', room, 4);
  if (room.height < lowestSheet) {
    const width = textWidth(caption, 12) + 6;
    const hasCaption = room.width > width + 26;
    const shown = rows.slice(-Math.max(1, Math.floor((room.width - (hasCaption ? width : 0) - 6) / 21)));
    if (hasCaption) pen.text(look, [room.x + room.width - 5, centreOf(room)[1]], caption, 13, 'end');
    for (const [index, { texts: _, ...row }] of shown.entries()) {
      const free = index === shown.length - 1 ? room.width - index * 21 - width : 0;
      drawRow(scene, row, { ...room, x: room.x + index * 21, width: Math.max(26, free) }, 8);
    }
    return;
  }
  const height = room.height > (room.width > 90 ? 120 : 240) ? 32 : 21;
  const count = Math.floor((room.height - 20) / height);
  const cellAt = (index: number): Box => ({ ...room, y: room.y + 2 + index * height, height });
  for (let index = 1; index <= count; index++)
    pen.line('hair', [room.x + 5, cellAt(index).y], [room.x + room.width - 5, cellAt(index).y]);
  for (const [index, row] of [...oldLines, ...rows].slice(-count).entries())
    drawRow(scene, row, cellAt(index), height > 21 && room.width > 90 ? 11 : 8);
  pen.text(look, [middleOf(room), (cellAt(count).y + room.y + room.height) / 2 - 1], caption);
}

function drawRow(scene: Scene, { by, tone = 'ink', texts, isStruck, share = 1 }: Row, cell: Box, radius: number): void {
  const { pen, stage } = scene;
  const [x, y] = [cell.x + radius * 1.6, centreOf(cell)[1]];
  const left = by === undefined && (cell.width < 90 || !texts) ? cell.x + 5 : x + radius * 1.6;
  const width = cell.x + cell.width - left - 3;
  if (isStruck) pen.rect(`ground ${tone}`, inset(cell, 2, 1), 3);
  if (by !== undefined) pen.mark(markOf(stage, by), [x, y], radius, tone);
  const size = radius > 8 ? 15 : 13;
  if (texts) {
    writeFitting(scene, texts, [left, baseline(y, size)], { look: `strong ${tone}`, size, width });
  } else if (width * share > 12) {
    const waves = 't5 0'.repeat(Math.floor((width * share) / 5) - 2);
    pen.path(`line round thinly ${tone}`, `M${Math.round(left + 1)} ${Math.round(y)}q2.5 -5 5 0${waves}`);
  }
}

function describeLines(writers: readonly string[], nameOf: NameLookup): string {
  const last = writers.at(-1);
  return last === undefined ? 'no lines' : `${counted(writers.length, 'lines')}, the last by ${nameOf(last)}`;
}
