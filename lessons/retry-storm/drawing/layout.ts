import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { phoneWidth } from '../../../core/pictures/stage/paint/phone.ts';
import type { StageCascade } from './data.ts';

/** The columns' shares of the stage's width. The layers divide what is left. */
const wideShares = { callers: 0.17, service: 0.28, gap: 0.008 };
const narrowShares = { callers: 0.185, service: 0.28, gap: 0.005 };

export function cascadeFrames({ callers, service, layers }: StageCascade, room: Box): Map<string, Box> {
  const shares = room.width < phoneWidth ? narrowShares : wideShares;
  const pitch = (1 - shares.callers - shares.service - shares.gap) / layers.length;
  const column = (from: number, share: number): Box => ({ ...room, x: from * room.width, width: share * room.width });
  return new Map(layers.map(({ box }, i) => [box, column(shares.callers + shares.gap + i * pitch, pitch - shares.gap)]))
    .set(callers, column(0, shares.callers))
    .set(service, column(1 - shares.service, shares.service));
}
