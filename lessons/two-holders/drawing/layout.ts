import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { columnIn, stack } from '../../../core/pictures/stage/paint/divide.ts';
import { centreOf, clamp, frameOf, inset, type Scene } from '../../../core/pictures/stage/paint/scene.ts';

/** A phone's drawing runs from top to bottom, so that a write has a long way to go. Any other runs from left to right. */
export function framesOf([zookeeper, ana, bo, report]: readonly string[], room: Box): Map<string, Box> {
  const { x, y, width, height } = room;
  if (width < 520 && height >= 270) {
    const row = (from: number, to: number): Box => ({ x, width, y: y + from * height, height: (to - from) * height });
    return new Map([
      [zookeeper!, row(0, 0.18)],
      [ana!, columnIn(row(0.25, 0.5), [0.005, 0.475])],
      [bo!, columnIn(row(0.25, 0.5), [0.525, 0.995])],
      [report!, row(0.77, 1)],
    ]);
  }
  const isSmall = width < 520;
  const cards = stack(columnIn(room, isSmall ? [0.25, 0.53] : [0.25, 0.5]), [1, 1], 8).map((row) =>
    inset(row, 0, Math.max(0, row.height - 150) / 2),
  );
  return new Map([
    [zookeeper!, columnIn(room, [0, isSmall ? 0.21 : 0.18])],
    [ana!, cards[0]!],
    [bo!, cards[1]!],
    [report!, columnIn(room, [isSmall ? 0.73 : 0.75, 1])],
  ]);
}

export function runsDown(scene: Scene): boolean {
  return frameOf(scene, 'zookeeper').x === frameOf(scene, 'resource').x;
}

/** @returns the ends of the straight wire from a worker to another box. */
export function wireOf(scene: Scene, worker: string, other: string): [Point, Point] {
  const [from, to] = [frameOf(scene, worker), frameOf(scene, other)];
  const [x, y] = centreOf(from);
  const edgesOf = ({ x, y, width, height }: Box, towards: number) =>
    runsDown(scene) ? clamp(towards, y, y + height) : clamp(towards, x, x + width);
  const end = edgesOf(to, runsDown(scene) ? y : x);
  const [start, stop] = [edgesOf(from, end), end].map((along): Point => (runsDown(scene) ? [x, along] : [along, y]));
  return [start!, stop!];
}

export const countText = (orders: number): string => String(orders).replace(/\B(?=\d{3}$)/, ',');
