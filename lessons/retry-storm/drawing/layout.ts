import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { hasCrowd, type StageCascade } from './data.ts';

const gap = 3;
/** In a room this much wider than it is high, the users stand beside the rest instead of above it. */
const wideRoom = 1.35;
/** The users' share of a wide room's width, or of another room's height. */
const usersShare = { beside: 0.28, above: 0.25 };
/** The last layer has a second line of words, for its budget. */
const leastHeights = { layer: 19, lastLayer: 34 };

/** What a run is about gets most of the height: the tree for one question, and the queue for a crowd. */
export function cascadeFrames(cascade: StageCascade, room: Box): Map<string, Box> {
  const { callers, service, layers } = cascade;
  const isWide = room.width > wideRoom * room.height;
  const users = isWide
    ? { ...room, width: room.width * usersShare.beside }
    : { ...room, height: room.height * usersShare.above };
  const x = room.x + (isWide ? users.width + 2 * gap : 0);
  const width = room.x + room.width - x;
  const bottom = room.y + room.height;
  let y = room.y + (isWide ? 0 : users.height + gap);
  const pitch = ((bottom - y) * (hasCrowd(cascade) ? 0.38 : 0.8)) / (layers.length + 0.4);
  const frames = new Map([[callers, users]]);
  for (const [depth, { box }] of layers.entries()) {
    const isLast = depth === layers.length - 1;
    const height = isLast ? Math.max(leastHeights.lastLayer, 1.4 * pitch) : Math.max(leastHeights.layer, pitch);
    frames.set(box, { x, y, width, height });
    y += height;
  }
  return frames.set(service, { x, y: y + gap, width, height: bottom - y - gap });
}
