/** Retouches the figure of those who call or pay. */
import type { Setup } from '../setup.ts';
import { withBackoffs } from './backoffs.ts';
import { withPlainBreaker } from './breaker-lane.ts';
import { withLaneForEachCall } from './call-lanes.ts';
import { withOneServiceLane } from './service-lane.ts';

export const forCallers: Setup['retouch'] = (drawn, { names }, { holds }) => {
  // Under a lock, a caller's lane shows its wait for the lock, which is no backoff.
  const figure = holds ? drawn : withBackoffs(drawn, names);
  const lanes = figure.lanes.map((lane) => withPlainBreaker(lane, figure));
  return { ...figure, lanes: withLaneForEachCall(withOneServiceLane(lanes)) };
};
