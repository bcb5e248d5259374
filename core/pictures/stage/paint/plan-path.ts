/** Plans for stages whose store stands in the middle: the writers at the left, and whoever reads it at the right. */
import { sum } from '../../../collections/sum.ts';
import type { Box } from '../../shapes/shape.ts';
import { phoneWidth } from './phone.ts';
import type { Stage, StageBox } from '../stage.ts';

interface Path {
  columns: StageBox[][];
  /** Percentages of the width, for columns and the wires between them by turns. */
  shares: { wide: number[]; narrow: number[] };
}

const quorumShares = { wide: [24, 20, 22, 15, 19], narrow: [28, 17, 23, 11, 21] };
const rivalShares = { wide: [27, 15, 35, 4, 19], narrow: [37, 7, 33, 2, 21] };
const unreadShares = { wide: [34, 26, 40], narrow: [40, 20, 40] };

const parcelHeight = { wide: 164, narrow: 116 };

const isParcel = (box: StageBox): boolean =>
  box.kind === 'panel' && box.parts.some((part) => part.is === 'value' && part.on === 'parcel');

/** @returns undefined for any other stage. */
export function pathOf({ boxes }: Pick<Stage, 'boxes'>): Path | undefined {
  const cards = boxes.filter((box) => box.kind === 'card');
  const panels = boxes.filter((box) => box.kind === 'panel');
  const polling = cards.filter(({ parts }) => parts[0]?.is === 'votes' && parts[0].result);
  if (polling.length === 2) return { columns: [polling.slice(0, 1), panels, polling.slice(1)], shares: quorumShares };
  const stores = panels.filter(({ parts }) => parts[0]?.is === 'rivals');
  if (stores.length === 0) return undefined;
  const readers = panels.filter((panel) => !stores.includes(panel));
  if (readers.length === 0) return { columns: [cards, stores], shares: unreadShares };
  return { columns: [cards, stores, readers], shares: rivalShares };
}

export function pathFrames({ columns, shares }: Path, room: Box): Map<string, Box> {
  const isNarrow = room.width < phoneWidth;
  const widths = shares[isNarrow ? 'narrow' : 'wide'].map((share) => (room.width * share) / 100);
  const gap = isNarrow ? 4 : 8;
  const frames = columns.flatMap((boxes, index) => {
    const x = room.x + sum(widths.slice(0, 2 * index));
    const pitch = (room.height + gap) / boxes.length;
    return boxes.map((box, row): [string, Box] => {
      const height = Math.min(pitch - gap, isParcel(box) ? parcelHeight[isNarrow ? 'narrow' : 'wide'] : Infinity);
      const y = room.y + row * pitch + (pitch - gap - height) / 2;
      return [box.id, { x, y, width: widths[2 * index]!, height }];
    });
  });
  return new Map(frames);
}
