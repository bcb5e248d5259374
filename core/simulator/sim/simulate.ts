import type { Scenario } from '../scenario/scenario.ts';
import type { Sink } from '../../trace/append.ts';
import type { EndRecord, Trace, TraceHeader } from '../../trace/record.ts';
import { OpenRun } from './open-run.ts';

/** Runs a scenario in virtual time: the same header and scenario give the same trace in every engine. */
export function simulate({ header, scenario }: { header: TraceHeader; scenario: Scenario }): Trace {
  const trace: Trace = { header, records: [] };
  simulateInto(trace.records, { seed: header.seed, scenario });
  return trace;
}

/** Like `simulate`, but streams the records to a sink, for runs that are too large to keep in memory. */
export function simulateInto(records: Sink, run: { seed: number; scenario: Scenario }): void {
  simulateInParts(records, run, Infinity).next();
}

/** Like `simulateInto`, but yields the simulated time after every `part` records. */
export function* simulateInParts(
  records: Sink,
  { seed, scenario }: { seed: number; scenario: Scenario },
  part: number,
): Generator<number, void> {
  const run = new OpenRun(records, seed, scenario);
  const { endMs, runsToEnd, maxRecords = Infinity } = scenario;
  let why: EndRecord['why'] | undefined;
  for (let yieldAt = part; why === undefined; why = run.step(endMs, runsToEnd)) {
    if (records.length >= maxRecords) {
      why = 'time';
      break;
    }
    if (records.length < yieldAt) continue;
    yieldAt += part;
    yield run.nowMs;
  }
  run.end(why);
}
