import { emptyLane, type Lane } from '../../core/pictures/frame/figure/figure.ts';
import type { LaneOf, LaneRead, RunView } from '../../core/pictures/frame/figure/run.ts';

/** A lane with some of its fields replaced. A run that doesn't have the original doesn't have this one either. */
export function amendLane(laneOf: LaneOf, amend: (lane: Lane & LaneRead, run: RunView) => Partial<LaneRead>): LaneOf {
  return (run) => {
    const lane = laneOf(run);
    return lane && { ...lane, ...amend({ ...emptyLane, ...lane }, run) };
  };
}
