import type { Box } from '../../core/frame/figure/shape.ts';
import type { StagePlan } from '../../core/frame/stage/plan.ts';
import type { Stage } from '../../core/frame/stage/stage.ts';
import type { BeatControl } from '../../lessons/kit/source/open/controls.ts';

/** @returns where a control's box or wire is in the picture. */
export function areaOf({ at }: Pick<BeatControl, 'at'>, { boxes }: Stage, { frames }: StagePlan): Box | undefined {
  if (typeof at === 'string' && frames.has(at)) return frames.get(at);
  const named = boxes.filter(({ id, members }) => [at].flat().some((name) => name === id || members.includes(name)));
  const [left, right] = named.flatMap(({ id }) => frames.get(id) ?? []).sort((a, b) => a.x - b.x);
  if (!left || !right) return left;
  const { y, height } = left.height < right.height ? left : right;
  return { x: left.x + left.width, y, width: right.x - left.x - left.width, height };
}
