import type { Timeline, Lane } from './timeline.ts';
import { notesHeight } from './plan-notes.ts';
import { faultHeight, planOf, lanesWithBands, ownBandHeight } from './plan.ts';

const axisHeight = 26;
const bandLabelHeight = 18;
/** Arrows between two lanes need some length. */
const leastLanesHeight = 190;

/** @returns the height at which all of a timeline's lanes have room for their labels. A legend needs more. */
export function naturalHeight(timeline: Timeline, width: number): number {
  const { isWide } = planOf(timeline, { width, height: 0 });
  const nameHeight = isWide ? 0 : 20;
  const lanes = timeline.lanes.reduce((sum, lane) => sum + laneHeight(lane) + nameHeight, 0);
  const bands = Math.max(
    timeline.bands.length > 0 ? bandLabelHeight : 0,
    lanesWithBands(timeline).size * ownBandHeight,
  );
  return notesHeight(timeline, { width }) + Math.max(lanes + bands, leastLanesHeight) + axisHeight;
}

function laneHeight({ rows, cells, stairs, wedges, faults }: Lane): number {
  if (cells) return 260;
  const own = rows > 1 ? 150 : 68;
  return own + (stairs.length > 0 ? 70 : 0) + (wedges.length > 0 ? 20 : 0) + (faults ? faultHeight : 0);
}
