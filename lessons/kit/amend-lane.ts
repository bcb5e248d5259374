import { emptyLane, type Lane } from '../../core/pictures/timeline/timeline.ts';
import type { LaneOf, LaneRead, RunView } from '../../core/pictures/timeline/run-view.ts';

/** A lane with some of its fields replaced. A run that doesn't have the original doesn't have this one either. */
export function amendLane(laneOf: LaneOf, amend: (lane: Lane & LaneRead, run: RunView) => Partial<LaneRead>): LaneOf {
  return (run) => {
    const lane = laneOf(run);
    return lane && { ...lane, ...amend({ ...emptyLane, ...lane }, run) };
  };
}
