import type { Box } from '../../shapes/shape.ts';
import { baseline, middleOf, type Scene, writeFitting } from './scene.ts';

export const isTall = ({ height }: Box): boolean => height >= 90;

/** Writes a line at the foot of a room, or at its head. @returns the rest of the room. */
export function drawCaption(scene: Scene, room: Box, texts: readonly string[], look = '', isAbove = false): Box {
  const size = scene.plan.sizes.text;
  const height = size + (isTall(room) && !scene.plan.isTight ? (isAbove ? 10 : 16) : 3);
  const y = isAbove ? room.y + height / 2 : room.y + room.height - height / 2;
  writeFitting(scene, texts, [middleOf(room), baseline(y, size), 'middle'], { look, size, width: room.width - 4 });
  return { ...room, y: room.y + (isAbove ? height : 0), height: room.height - height };
}
