import { ActiveFaults } from '../trace/active-faults.ts';
import { append, type Sink } from '../trace/append.ts';
import { participantOf } from '../trace/participant-of.ts';
import type { FaultRecord, StepRecord, Trace, TraceRecord } from '../trace/record.ts';
import type { Actors } from './actor.ts';
import { joinEvent, Kernel, restartEvent, startEvent, type Batch } from './kernel.ts';

/**
 * Reruns a trace's machines on the external events they received.
 *
 * @returns an identical trace, if the input was valid: the world's records are copied and every step is recomputed.
 * @throws when the trace mentions an unknown actor, or a timer that these machines never set.
 */
export function replay(trace: Trace, actors: Actors): Trace {
  const late = new Set(trace.records.flatMap((record) => (isJoin(record) ? [record.actor] : [])));
  const rerun = replayer(actors, late);
  const records: TraceRecord[] = [];
  for (let record = trace.records[0]; record; record = trace.records[records.length])
    records.push(rerun.foreseen() ?? rerun.next(record));
  for (let more = rerun.foreseen(); more; more = rerun.foreseen()) records.push(more);
  return { header: trace.header, records };
}

/**
 * Replays record by record, so that a trace need not fit in memory. Call `foreseen` before each call of `next`.
 *
 * @param late the actors that join during the run.
 */
export function replayer(actors: Actors, late: ReadonlySet<string> = new Set()) {
  const kernel = new Kernel(Object.fromEntries(Object.entries(actors).filter(([address]) => !late.has(address))));
  const faults = new ActiveFaults<FaultRecord>();
  let steps: TraceRecord[] = [];
  let taken = 0;
  let length = 0;
  const records: Sink = {
    get length() {
      return length;
    },
    push(record) {
      steps.push(record);
      length++;
    },
  };

  return {
    /** Takes the next record that the machines' input implies; undefined if the next one comes from the world. */
    foreseen: (): TraceRecord | undefined => steps[taken++],
    /** Feeds in an external record. @returns it as these machines produce it. @throws as `replay`. */
    next(record: TraceRecord): TraceRecord {
      if (record.kind !== 'step') {
        length++;
        if (record.kind === 'fault' && faults.note(record).changesTarget) freezeOrThaw(kernel, record);
        return record;
      }
      const drafts = redeliver(kernel, record, actors).records;
      if (drafts.length === 0)
        throw new Error(`record ${record.seq}: no timer of "${record.actor}" is due at ${record.atMs} ms`);
      steps = [];
      append({ records }, drafts, record.cause);
      taken = 1;
      return steps[0]!;
    },
  };
}

export type Replayer = ReturnType<typeof replayer>;

/** The timers of a stopped or dead process do not fire. */
function freezeOrThaw(kernel: Kernel, { change, fault }: FaultRecord): void {
  const { type, process } = fault;
  if (typeof process !== 'string') return;
  if (change === 'begins' && (type === 'pause' || type === 'kill')) kernel.freeze(process);
  if (change === 'ends' && type === 'pause') {
    kernel.thaw(process);
    if (fault['first'] === 'timers') kernel.holdBack(process);
  }
}

function isJoin(record: TraceRecord): boolean {
  return record.kind === 'step' && record.event.type === joinEvent.type;
}

/** Delivers this step's external event to the machines again. */
function redeliver(kernel: Kernel, record: StepRecord, actors: Actors): Batch {
  const { atMs, actor, event } = record;
  if (isJoin(record)) return kernel.join(atMs, actor, actors[actor]!);
  if (event.type === startEvent.type) return kernel.start(atMs);
  if (event.type === restartEvent.type) return kernel.restart(atMs, participantOf(actor));
  kernel.letGo(actor);
  // After a freeze, other events may come between two overdue timers.
  if (event.type.startsWith('xstate.after.')) return kernel.wake(atMs, Math.min(atMs, kernel.nextDeadlineMs() ?? atMs));
  return kernel.deliver(atMs, actor, event);
}
