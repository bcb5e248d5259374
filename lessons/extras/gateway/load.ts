/** Who waits and what the model works on, in the stage's terms. */
import type { StageJob } from '../../../core/pictures/stage/stage.ts';
import { instantOf, type Instant, setValue, type Track } from '../../../core/pictures/stage/track.ts';
import type { Stream } from '../../../core/trace/feed.ts';
import { numberOf, textOf } from '../../../core/trace/fields.ts';
import type { StepRecord } from '../../../core/trace/record.ts';

export interface ShopLoad {
  /** Orders in the shop's line. */
  line: Track<number>;
  /** Calls that wait at the model. It keeps those that the shop has hung up on. */
  backlog: Track<number>;
  jobs: StageJob[];
}

export const modelSlots = 10;

export function emptyLoad(): ShopLoad {
  return { line: [[0, 0, 0]], backlog: [[0, 0, 0]], jobs: [] };
}

/** Follows the steps of the shop's bulkhead and of the model's queue. */
export function loadOf(bulkhead: Stream<StepRecord>, queue: Stream<StepRecord>): ShopLoad {
  const load = emptyLoad();
  const running = new Map<string, StageJob>();
  const cancelled = new Map<string, Instant>();
  let calls = 0;

  function atBulkhead(step: StepRecord): void {
    const waiting = numberOf(step.values, 'waiting');
    if (waiting !== undefined) setValue(load.line, step, waiting);
  }

  function begin(call: string, forMs: number, step: StepRecord): void {
    const taken = new Set([...running.values()].map(({ slot }) => slot));
    let slot = 0;
    while (taken.has(slot)) slot++;
    const abandoned = cancelled.get(call);
    const job = { slot, from: instantOf(step), dueMs: step.atMs + forMs, ...(abandoned && { abandoned }) };
    running.set(call, job);
    load.jobs.push(job);
  }

  function cancel(call: string, step: StepRecord): void {
    const job = running.get(call);
    if (job) job.abandoned = instantOf(step);
    else cancelled.set(call, instantOf(step));
  }

  function finish(call: string, step: StepRecord): void {
    running.get(call)!.to = instantOf(step);
    running.delete(call);
  }

  function atQueue(step: StepRecord): void {
    const { event, effects } = step;
    if (event.type === 'call') calls++;
    if (event.type === 'cancel') cancel(textOf(event, 'call')!, step);
    if (event.type === 'worked') finish(textOf(event, 'id')!, step);
    for (const effect of effects)
      if (effect.type === 'work') begin(textOf(effect, 'id')!, numberOf(effect, 'forMs')!, step);
    setValue(load.backlog, step, calls - load.jobs.length);
  }

  bulkhead.forEach(atBulkhead);
  queue.forEach(atQueue);
  return load;
}
