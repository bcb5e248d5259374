/** What a service has done, such as charges or sales. */
import type { Box } from '../../../shapes/shape.ts';
import { rect } from '../../../shapes/canvas.ts';
import { divide, stack } from '../divide.ts';
import { attemptColumns } from '../routes.ts';
import {
  baseline,
  boxesOfKind,
  clamp,
  drawMeter,
  drawTag,
  middleOf,
  type Scene,
  tagWidth,
  writeFitting,
} from '../scene.ts';
import type { PartOf, StageEntry } from '../../stage.ts';
import { hasHappened, valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';

export const entriesPart: PartKind<PartOf<'entries'>> = {
  draw: drawEntries,
  describe(part, now) {
    const latest = part.entries.filter(({ from }) => hasHappened(from, now)).slice(-4);
    return latest.map(({ label, status }) => `${label} ${valueAt(status, now)?.text ?? ''}`.trim()).join(', ');
  },
  room: () => ({ weight: 5, isTall: true }),
};

function drawEntries(scene: Scene, part: PartOf<'entries'>, room: Box): void {
  const { entries } = part;
  const made = entries.filter(({ from }) => hasHappened(from, scene.now));
  const isChips = room.height < 36 || entries.every(({ status }) => status.every(([, , { text }]) => text === ''));
  if (isChips) return scene.plan.isAcross ? drawChipRows(scene, made, room) : drawChips(scene, made, room);
  const count = clamp(
    entries.length,
    2,
    Math.max(1, Math.floor(scene.plan.isAcross ? room.height / 48 : room.width / 92)),
  );
  const panel = boxesOfKind(scene.stage, 'panel').find(({ parts }) => parts.includes(part));
  const columns = panel ? attemptColumns(scene, panel.id) : [];
  const hasColumns =
    columns.length > 0 && entries.every(({ attempt }) => attempt !== undefined && attempt <= columns.length);
  const cells = hasColumns ? columns : (scene.plan.isAcross ? stack : divide)(room, Array<number>(count).fill(1), 8);
  for (const [index, entry] of made.slice(-cells.length).entries()) {
    const cell = cells[hasColumns ? entry.attempt! - 1 : index]!;
    const [width, height] = [Math.min(cell.width - 6, 170), Math.min(cell.height - 4, 60)];
    const level = scene.plan.isAcross ? { y: cell.y + (cell.height - height) / 2, height } : room;
    drawEntry(scene, entry, { ...level, x: middleOf(cell) - width / 2, width });
  }
}

function drawEntry(scene: Scene, { from, label, status, dueMs }: StageEntry, box: Box): void {
  const { text = '', short, tone = 'done' } = valueAt(status, scene.now) ?? {};
  const isDue = dueMs !== undefined && scene.now.atMs < dueMs;
  const [x, size, width] = [middleOf(box), scene.plan.sizes.text, box.width - 8];
  rect(scene, isDue || tone === 'done' ? 'paper' : `ground ${tone}`, box, 7);
  const [upper, lower] = [box.y + box.height * 0.3, box.y + box.height * 0.7];
  writeFitting(scene, [label], [x, baseline(upper, size), 'middle'], { look: 'ink', size, width });
  if (isDue) {
    const meter = { x: box.x + 12, y: lower - 3, width: box.width - 24, height: 6 };
    drawMeter(scene, 'calls', meter, (scene.now.atMs - from.atMs) / (dueMs - from.atMs));
  } else
    writeFitting(scene, [text, short], [x, baseline(lower, size), 'middle'], { look: `strong ${tone}`, size, width });
}

function drawChipRows(scene: Scene, entries: readonly StageEntry[], room: Box): void {
  const inRow = Math.max(1, Math.floor(room.width / Math.max(20, ...entries.map(({ label }) => tagWidth(label) + 4))));
  const shown = entries.slice(-inRow * Math.max(1, Math.floor(room.height / 24)));
  for (let row = 0; row * inRow < shown.length; row++)
    drawChips(scene, shown.slice(row * inRow, (row + 1) * inRow), { ...room, y: room.y + row * 24, height: 24 });
}

/** The latest entries that fit, in one row. */
function drawChips(scene: Scene, entries: readonly StageEntry[], room: Box): void {
  const y = room.y + room.height / 2;
  let free = room.width;
  const first = entries.findLastIndex(({ label }) => (free -= tagWidth(label) + 4) < 0) + 1;
  let x = room.x;
  for (const { label, status } of entries.slice(first)) {
    const width = tagWidth(label);
    const tone = valueAt(status, scene.now)?.tone;
    if (tone === 'harm' || tone === 'waits') drawTag(scene, label, tone, [x, y]);
    else {
      rect(scene, 'paper', { x, y: y - 9, width, height: 18 }, 4);
      writeFitting(scene, [label], [x + width / 2, baseline(y, 13), 'middle'], { look: 'ink', size: 13, width });
    }
    x += width + 4;
  }
}
