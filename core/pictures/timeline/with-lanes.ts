import type { Timeline } from './timeline.ts';

/** @returns these lanes, and what is drawn between them. @throws {RangeError} for a lane that the timeline doesn't have. */
export function withLanes(timeline: Timeline, ids: readonly string[] | undefined): Timeline {
  if (!ids) return timeline;
  const missing = ids.find((id) => !timeline.lanes.some((lane) => lane.id === id));
  if (missing !== undefined) throw new RangeError(`the figure has no lane "${missing}"`);
  return {
    ...timeline,
    lanes: timeline.lanes.filter(({ id }) => ids.includes(id)),
    bands: timeline.bands.filter(({ between }) => between.every((id) => ids.includes(id))),
    arrows: timeline.arrows.filter(({ from, to }) => ids.includes(from) && ids.includes(to)),
  };
}
