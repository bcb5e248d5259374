/** The frames of a stage whose znodes are tickets. */
import type { Box } from '../../shapes/shape.ts';
import { columnIn } from '../../stage/paint/divide.ts';
import type { Stage } from '../../stage/stage.ts';

/** Where a tier begins and ends, as shares of the stage's width or height. */
type Extents = Record<'service' | 'client' | 'resource', readonly [from: number, to: number]>;

const columns = {
  bare: { service: [0, 0.48], client: [0.75, 1], resource: [1, 1] },
  stock: { service: [0, 0.295], client: [0.495, 0.7], resource: [0.82, 1] },
  bills: { service: [0, 0.285], client: [0.41, 0.655], resource: [0.71, 1] },
} satisfies Record<string, Extents>;

const rows = {
  bare: { service: [0, 0.52], client: [0.8, 1], resource: [1, 1] },
  stock: { service: [0, 0.36], client: [0.555, 0.75], resource: [0.865, 1] },
  bills: { service: [0, 0.29], client: [0.39, 0.725], resource: [0.765, 1] },
} satisfies Record<string, Extents>;

function layoutOf({ boxes }: Stage): keyof typeof rows {
  const atStake = boxes.find(({ tier }) => tier === 'resource');
  if (atStake?.kind !== 'panel') return 'bare';
  return atStake.parts[0]?.is === 'bills' ? 'bills' : 'stock';
}

/** @param head the height of ZooKeeper's heading, which stays clear of the cards' rows. */
export function ticketFrames(stage: Stage, room: Box, head: number, isAcross: boolean): Map<string, Box> {
  const extents = (isAcross ? columns : rows)[layoutOf(stage)];
  const cards = stage.boxes.filter(({ tier }) => tier === 'client');
  const tallest = layoutOf(stage) === 'bills' ? 132 : 88;
  const frames = stage.boxes.map((box): [string, Box] => {
    const [from, to] = extents[box.tier];
    const place = cards.indexOf(box);
    if (isAcross) {
      const column = columnIn(room, [from, to]);
      const pitch = (room.height - head + 4) / cards.length;
      const height = Math.min(tallest, pitch - 6);
      const y = room.y + head - 4 + (place + 0.5) * pitch - height / 2;
      return [box.id, place < 0 ? column : { ...column, y, height }];
    }
    const row = { ...room, y: room.y + room.height * from, height: room.height * (to - from) };
    const pitch = (room.width + 6) / cards.length;
    return [box.id, place < 0 ? row : { ...row, x: room.x + place * pitch, width: pitch - 6 }];
  });
  return new Map(frames);
}
