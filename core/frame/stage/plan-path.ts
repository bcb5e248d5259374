/** Plans for stages whose store stands in the middle: the writers at the left, and whoever reads it at the right. */
import type { Box } from '../figure/shape.ts';
import type { Stage, StageBox } from './stage.ts';

interface Path {
  columns: StageBox[][];
  /** Percentages of the width, for columns and the wires between them by turns. */
  shares: { wide: number[]; narrow: number[] };
}

/** @returns undefined for any other stage. */
export function pathOf({ boxes }: Pick<Stage, 'boxes'>): Path | undefined {
  const cards = boxes.filter((box) => box.kind === 'card');
  const panels = boxes.filter((box) => box.kind === 'panel');
  const polling = cards.filter(({ parts }) => parts[0]?.is === 'votes' && parts[0].result);
  if (polling.length !== 2) return undefined;
  return {
    columns: [polling.slice(0, 1), panels, polling.slice(1)],
    shares: { wide: [24, 20, 22, 15, 19], narrow: [28, 17, 23, 11, 21] },
  };
}

export function pathFrames({ columns, shares }: Path, room: Box): Map<string, Box> {
  const isNarrow = room.width < 520;
  const widths = shares[isNarrow ? 'narrow' : 'wide'].map((share) => (room.width * share) / 100);
  const gap = isNarrow ? 4 : 8;
  const frames = columns.flatMap((boxes, index) => {
    const x = widths.slice(0, 2 * index).reduce((sum, width) => sum + width, room.x);
    const pitch = (room.height + gap) / boxes.length;
    return boxes.map(({ id }, row): [string, Box] => [
      id,
      { x, y: room.y + row * pitch, width: widths[2 * index]!, height: pitch - gap },
    ]);
  });
  return new Map(frames);
}
