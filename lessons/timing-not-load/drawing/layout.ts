import type { Box } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { phoneWidth } from '../../../core/pictures/stage/paint/phone.ts';
import { doorwayId, hasBypass, hasLine, type StageDoorway } from './data.ts';

/** Shares of the stage's width. */
const wideShares = { crowd: 0.32, wall: 0.23, service: 0.21 };
const narrowShares = { crowd: 0.34, wall: 0.27, service: 0.24 };

export function doorwayFrames(
  boxes: readonly { id: string }[],
  { crowd, service }: StageDoorway,
  room: Box,
): Map<string, Box> {
  const shares = room.width < phoneWidth ? narrowShares : wideShares;
  const gap = (1 - shares.crowd - shares.wall - shares.service) / 2;
  const column = (from: number, share: number): Box => ({ ...room, x: from * room.width, width: share * room.width });
  const wall = column(shares.crowd + gap, shares.wall);
  return new Map(boxes.map(({ id }) => [id, wall]))
    .set(doorwayId, wall)
    .set(crowd, column(0, shares.crowd))
    .set(service, column(1 - shares.service, shares.service));
}

interface WallParts {
  lintel: Box;
  opening: Box;
  sill: Box;
  /** The two ends of the path under the wall. */
  bypass: [Point, Point];
}

/** The height of a sill without a line, which holds only a caption. */
const captionHeight = 30;

export function wallParts(wall: Box, doorway: StageDoorway): WallParts {
  const lintel = { ...wall, height: wall.height * 0.41 };
  const opening = { ...wall, y: wall.y + lintel.height, height: wall.height * 0.18 };
  const underneath = hasBypass(doorway.limit) ? Math.max(34, wall.height * 0.13) : 0;
  const room = lintel.height - underneath;
  const height = hasLine(doorway) ? room : Math.min(room, captionHeight);
  const sill = { ...wall, y: opening.y + opening.height, height };
  const level = sill.y + height + (underneath > 0 ? 10 : -8);
  return {
    lintel,
    opening,
    sill,
    bypass: [
      [wall.x, level],
      [wall.x + wall.width, level],
    ],
  };
}
