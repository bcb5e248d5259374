import type { LaneOf } from '../frame/figure/run.ts';
import { faultIntervals } from '../facts/faults.ts';
import { during } from '../frame/figure/spans.ts';

const up = { fromMs: 0, toMs: Infinity, look: 'ground', tone: 'holds', says: 'up' } as const;
const down = { look: 'silent', tone: 'done', label: 'down', says: 'down' } as const;

/** Whether the network is up between a client and ZooKeeper. */
export function network(who: string): LaneOf {
  return (run) => {
    return {
      id: 'network',
      name: 'The network',
      spans: during([up], faultIntervals(run.trace, 'partition', who), down),
    };
  };
}
