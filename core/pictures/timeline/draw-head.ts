import { type Box, elided, smallest } from '../shapes/shape.ts';
import { cellsAt } from './draw-cells.ts';
import { counted } from '../../text/count.ts';
import type { Lane } from './timeline.ts';
import type { LanePosition } from './plan.ts';
import type { TextAnchor } from '../shapes/canvas.ts';
import { keepClear, write, x, type Sheet } from './sheet.ts';

/** A lane's settings, and where its name is. */
interface Head {
  name: Box;
  settings: readonly string[];
}

const settingLine = 16.3;

/**
 * The lane’s name and current status. The status goes under the name if names have a column, otherwise after it.
 * @returns undefined unless that place is left for the lane's settings.
 */
export function drawHead(sheet: Sheet, place: LanePosition): Head | undefined {
  const { lane, y, height, faultRoom = 0 } = place;
  const { isWide, nameSize, stairs, axis } = sheet.plan;
  const isCounted = lane.counts !== undefined && lane.stairs.length === 0;
  // A low bar has no room for its label.
  const isLow =
    !isWide && height < 20 && lane.spans.some(({ look, label }) => look === 'ground' && label !== undefined);
  // Next to a question, the current status would read as its answer.
  const isAsking = sheet.room.asks !== undefined;
  const status =
    sheet.room.showsNow || isCounted || (isLow && !isAsking && !sheet.room.explains)
      ? statusAt(lane, sheet.nowMs)
      : undefined;
  // Stairs without a bar have their name beside them.
  const centre = (height === 0 ? y - stairs / 2 : y + height / 2) + nameSize * 0.36;
  const middle = lane.cells ? y + 26 : lane.rows > 1 ? y + 20 : centre;
  const above = y - 6 - faultRoom - (lane.stairs.length > 0 ? stairs : 0);
  const qualifiers = lane.qualifier === undefined ? [] : [lane.qualifier];
  const title = isWide ? lane.name : [lane.name, ...qualifiers].join(' ');
  const settings = status ? [] : [...(isWide ? qualifiers : []), ...(sheet.room.explains ? (lane.settings ?? []) : [])];
  const base = !isWide ? above : middle - (status ? 10 : (settings.length * settingLine) / 2);
  // A stretched `j` or `A` begins a little before its place.
  const left = sheet.room.explains ? 2 : 0;
  const at: TextAnchor[] = [[isWide ? left : axis.left, base]];
  // Stairs start low, so if there is no room above them, the name goes over their first steps.
  if (!isWide && height === 0) at.push([axis.left, base + nameSize + 4]);
  const name = write(sheet, [title, elided(title, sheet.room.width * 0.8, nameSize)], at, {
    size: nameSize,
    look: 'strong halo ink',
    isName: true,
  });
  if (name && !isWide && !status) keepClear(sheet, name);
  if (!status || !name) return name && { name, settings };
  // The final status goes above the lane's end. Next to the name, it would read as the initial one.
  const after: TextAnchor =
    sheet.room.showsNow || isCounted ? [name.x + name.width + 8, base] : [axis.right, base, 'end'];
  const spots: TextAnchor[] = [isWide ? [left, base + 21] : after];
  // A total may be placed on its own: after the playhead, or at the other end.
  if (!isWide && isCounted) spots.push([x(sheet, sheet.nowMs) + 8, base], [axis.right, base, 'end']);
  const said = write(sheet, [status.says], spots, { size: 14, look: `halo ${status.tone}` });
  // A span's label on the same line must not read as part of the status.
  if (said && !isWide) sheet.taken.push({ ...said, width: said.width + 8 });
  return undefined;
}

export function drawSettings(sheet: Sheet, { name, settings }: Head): void {
  const style = { size: smallest, look: 'halo done' };
  const base = name.y + 0.9 * sheet.plan.nameSize;
  if (sheet.plan.isWide)
    for (const [at, text] of settings.entries())
      write(sheet, [text], [[name.x, name.y + name.height + smallest * 0.92 + at * settingLine]], style);
  else write(sheet, [settings.join(', '), settings[0]], [[name.x + name.width + 9, base]], style);
}

function statusAt(lane: Lane, nowMs: number): { says: string; tone: string } | undefined {
  const { spans, marks, counts, stairs, rows, cells } = lane;
  if (counts && cells) {
    const count = cellsAt(cells, nowMs).replaceAll('+', '').length;
    return { says: counted(count, counts), tone: count > 0 ? 'harm' : 'done' };
  }
  if (counts && stairs.length === 0) {
    const seen = marks.filter(({ atMs }) => atMs <= nowMs);
    return { says: counted(seen.length, counts), tone: seen.at(-1)?.tone ?? 'done' };
  }
  const span = rows > 1 ? undefined : spans.findLast(({ fromMs, toMs }) => fromMs <= nowMs && toMs >= nowMs);
  return span?.wrong ? { says: span.says, tone: 'ink' } : span;
}
