import type { Box } from '../../shapes/shape.ts';
import type { StagePlan } from './plan.ts';
import type { Stage } from '../stage.ts';

/** @returns where a box, or the wire between two, is in the picture. */
export function areaOf(
  { at }: { at: string | readonly string[] },
  { boxes }: Stage,
  { frames }: StagePlan,
): Box | undefined {
  if (typeof at === 'string' && frames.has(at)) return frames.get(at);
  const named = boxes.filter(({ id, members }) => [at].flat().some((name) => name === id || members.includes(name)));
  const [left, right] = named.flatMap(({ id }) => frames.get(id) ?? []).sort((a, b) => a.x - b.x);
  if (!left || !right) return left;
  const { y, height } = left.height < right.height ? left : right;
  return { x: left.x + left.width, y, width: right.x - left.x - left.width, height };
}
