import { stepsOf } from '../../core/analysis/facts/steps.ts';
import type { Mark } from '../../core/pictures/timeline/timeline.ts';
import type { LaneOf } from '../../core/pictures/timeline/run-view.ts';
import { decisionsOf } from './readings.ts';

/** A dot for each request that the replicas have to agree on. A run with a single server has no such lane. */
export const rounds: LaneOf = ({ trace }) => {
  if (stepsOf(trace, 'table').length === 0) return undefined;
  const marks = decisionsOf(trace).map(({ atMs }): Mark => ({ atMs, look: 'dot', tone: 'calls' }));
  return { id: 'replicas', name: 'Three replicas', marks, counts: 'rounds' };
};
