import { isAnswered, isSuccess, requestsIn } from '../../../core/analysis/facts/calls.ts';
import { type ListRequest, listRequests } from '../../../core/analysis/facts/list-requests.ts';
import { stepsOf } from '../../../core/analysis/facts/steps.ts';
import { numberOf } from '../../../core/trace/fields.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { addressesOf, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import type { DrawingBuilder } from '../../../core/pictures/stage/read/drawing-builder.ts';
import type { Run } from '../../../core/pictures/stage/read/run.ts';
import { type Customer, isDuring, type PoolWorker, type QueuedRead, type StageWorkerPool } from './data.ts';

const boxes: StageWorkerPool['boxes'] = { workers: 'workers', zookeeper: 'zookeeper', customers: 'customer' };

const builder: DrawingBuilder<StageWorkerPool> = {
  needsOnlyPlayedPart: true,
  isForSomeRuns: true,
  stream(stage, run, _options, speed) {
    const isDrawable = Object.values(boxes).every((id) => stage.boxes.some((box) => box.id === id));
    const data = isDrawable ? poolOf(run) : undefined;
    // It draws its own calls.
    return data && { stage: { ...stage, flights: [], clock: { speed, stretches: [] } }, data };
  },
};
export default builder;

/** @returns undefined unless the workers poll through kazoo's retry. */
function poolOf({ actors, trace }: Run): StageWorkerPool | undefined {
  const names = addressesOf(actors, 'poller').map(participantOf);
  const askers = addressesOf(actors, 'asker');
  const retry = actors[`${names[0]}/retry`];
  if (retry?.machine.id !== 'kazooRetry') return undefined;
  const workers = names.map((name) => workerOf(trace, name));
  const customers = askers.flatMap((address) => customerOf(trace, address));
  return {
    boxes,
    workers,
    queue: listRequests(trace).map((request) => queuedRead(request, names, { workers, customers })),
    customers,
    deadlineMs: numberOf(retry.input, 'deadlineMs')!,
    timeoutMs: inputOf(actors, 'callTimeout')?.totalMs,
    failuresMs: stepsOf(trace, 'retry')
      .filter(({ event }) => event.type === 'settled' && !isSuccess(event))
      .map(({ atMs }) => atMs),
  };
}

function workerOf(trace: Trace, name: string): PoolWorker {
  const calls = requestsIn(stepsOf(trace, `${name}/poller`));
  return { calls: calls.map((call) => ({ fromMs: call.fromMs, toMs: call.toMs, isAnswered: isAnswered(call) })) };
}

function customerOf(trace: Trace, address: string): Customer[] {
  const steps = stepsOf(trace, address);
  const came = steps.find(({ to }) => to === 'waiting');
  const end = steps.find(({ from, to }) => from === 'waiting' && to !== 'waiting');
  return came ? [{ fromMs: came.atMs, toMs: end?.atMs ?? Infinity, isServed: end?.to === 'answered' }] : [];
}

/** A request that is no worker's is for the latest customer. */
function queuedRead(
  { client, sentMs, fromMs, toMs }: ListRequest,
  names: readonly string[],
  { workers, customers }: Pick<StageWorkerPool, 'workers' | 'customers'>,
): QueuedRead {
  const worker = names.indexOf(client);
  if (worker >= 0) {
    const call = workers[worker]!.calls.find((own) => isDuring(own, sentMs));
    return { fromMs, toMs, of: 'workers', index: worker, abandonedMs: call?.toMs ?? sentMs };
  }
  const index = customers.findLastIndex((customer) => customer.fromMs <= sentMs);
  return { fromMs, toMs, of: 'customers', index, abandonedMs: Infinity };
}
