/** Ways to arrange many dots in a room. */
import type { Box } from '../../shapes/shape.ts';
import type { Point } from '../../shapes/canvas.ts';
import { middleOf } from './scene.ts';

interface Winding {
  pitch: number;
  spot: (index: number) => Point;
}

/** Places in columns that wind up and down from the right, as far apart as fits, and centred in the room. */
export function winding(room: Box, count: number, widest: number): Winding {
  const pitchFor = (across: number) => Math.min(widest, room.width / across, room.height / Math.ceil(count / across));
  let columns = 1;
  for (let more = 2; more <= count; more++) if (pitchFor(more) > pitchFor(columns)) columns = more;
  const [pitch, rows] = [Math.max(0, pitchFor(columns)), Math.ceil(count / columns)];
  const spot = (index: number): Point => {
    const column = Math.floor(index / rows);
    const down = ((index % rows) - (rows - 1) / 2) * (column % 2 ? -1 : 1);
    return [middleOf(room) + ((columns - 1) / 2 - column) * pitch, room.y + room.height / 2 + down * pitch];
  };
  return { pitch, spot };
}

/** @returns the largest dots of which this many fit, and where each goes. They fill the rows from the left. */
export function gridOf(room: Box, count: number, largest = 6.5): { radius: number; spot: (index: number) => Point } {
  const pitchFor = (rows: number) =>
    Math.min(largest * 2.6, room.height / rows, room.width / Math.ceil(Math.max(1, count) / rows));
  let rows = 1;
  while (pitchFor(rows + 1) > pitchFor(rows)) rows++;
  const pitch = pitchFor(rows);
  const columns = Math.ceil(Math.max(1, count) / rows);
  const top = room.y + (room.height - rows * pitch) / 2;
  return {
    radius: pitch / 2.6,
    spot: (index) => [room.x + ((index % columns) + 0.5) * pitch, top + (Math.floor(index / columns) + 0.5) * pitch],
  };
}
