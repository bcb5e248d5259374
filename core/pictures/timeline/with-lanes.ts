import type { Figure } from './timeline.ts';

/** @returns these lanes, and what is drawn between them. @throws {RangeError} for a lane that the figure doesn't have. */
export function withLanes(figure: Figure, ids: readonly string[] | undefined): Figure {
  if (!ids) return figure;
  const missing = ids.find((id) => !figure.lanes.some((lane) => lane.id === id));
  if (missing !== undefined) throw new RangeError(`the figure has no lane "${missing}"`);
  return {
    ...figure,
    lanes: figure.lanes.filter(({ id }) => ids.includes(id)),
    bands: figure.bands.filter(({ between }) => between.every((id) => ids.includes(id))),
    arrows: figure.arrows.filter(({ from, to }) => ids.includes(from) && ids.includes(to)),
  };
}
