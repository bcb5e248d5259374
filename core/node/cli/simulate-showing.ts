import type { Simulate } from '../../authoring/language/index.ts';
import { formatCount } from '../../text/count.ts';
import { simulateInParts } from '../../simulator/sim/simulate.ts';
import type { Trace } from '../../trace/record.ts';
import type { Progress } from './progress.ts';

/** About 50 ms of simulation. */
export const recordsPerUpdate = 5000;

/** @returns a `simulate` that shows its progress. There is no bar, because most runs end long before their limit. */
export function simulateShowing(bar: Progress): Simulate {
  return ({ header, scenario }) => {
    const trace: Trace = { header, records: [] };
    for (const atMs of simulateInParts(trace.records, { seed: header.seed, scenario }, recordsPerUpdate))
      bar.update(`${(atMs / 1000).toFixed(1)} s simulated · ${formatCount(trace.records.length)} records`);
    return trace;
  };
}
