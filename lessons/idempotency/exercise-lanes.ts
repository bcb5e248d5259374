import { actsOf } from '../../core/analysis/facts/programs.ts';
import type { LaneOf } from '../../core/pictures/timeline/run-view.ts';
import { blank } from '../../core/pictures/timeline/spans.ts';
import { chargedOrders, onceEach, programLane } from '../../core/pictures/timeline/lanes/programs.ts';

/** One order: the servers that get it, its charges and its parcels. */
export function orderLanes(id: string, servers: readonly string[]): LaneOf[] {
  const parcels: LaneOf = ({ trace }) => ({
    id: 'parcels',
    name: 'Shipped',
    counts: 'parcels',
    spans: [{ ...blank, fromMs: 0, toMs: Infinity }],
    marks: onceEach(actsOf(trace, 'shipped').flatMap(({ atMs, value }) => (value === id ? [{ atMs, key: id }] : []))),
  });
  return [...servers.map((who) => programLane(who)), chargedOrders('The bank', 'charges', [id]), parcels];
}
