/** The queue of `getChildren` requests at one slow server, as far as its clients can tell. */

import { fieldOf, numberOf, textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Trace } from '../../trace/record.ts';
import { faultIntervals } from './faults.ts';
import { type Interval, oncePerTrace } from './steps.ts';

/** Lasts while the request is in the queue. */
export interface ListRequest extends Interval {
  client: string;
  sentMs: number;
}

/** @returns the requests that reach the server, in the order of its queue. */
export const listRequests = oncePerTrace((trace: Trace): ListRequest[] => {
  const queue = sentRequests(trace)
    .flatMap((request) => afterPartition(trace, request))
    .sort((a, b) => a.fromMs - b.fromMs);
  // A client that hangs up gets no reply, but its request has left the queue before a later one is answered.
  let nextReplyMs = Infinity;
  for (const request of queue.toReversed()) {
    if (request.toMs === Infinity) request.toMs = nextReplyMs;
    nextReplyMs = request.toMs;
  }
  return queue;
});

function sentRequests({ records }: Trace): ListRequest[] {
  const requests: ListRequest[] = [];
  const byXid = new Map<string, ListRequest | undefined>();
  const keyOf = (session: string, message: unknown): string => `${session} ${numberOf(message, 'xid')}`;
  for (const record of records) {
    const { actor, atMs } = record;
    if (record.kind === 'send' && textOf(fieldOf(record.message, 'request'), 'op') === 'getChildren') {
      requests.push({ client: participantOf(actor), sentMs: atMs, fromMs: atMs, toMs: Infinity });
      byXid.set(keyOf(actor, record.message), requests.at(-1));
    } else if (record.kind === 'step' && record.event.type === 'received') {
      const request = byXid.get(keyOf(actor, record.event['message']));
      if (request) request.toMs = atMs;
    }
  }
  return requests;
}

/** A request that is sent into a partition arrives when that heals, if its connection lasts so long. */
function afterPartition(trace: Trace, request: ListRequest): ListRequest[] {
  const { client, sentMs, toMs } = request;
  const cut = faultIntervals(trace, 'partition', client).find((cut) => cut.fromMs <= sentMs && sentMs < cut.toMs);
  if (!cut) return [request];
  return toMs === Infinity ? [] : [{ ...request, fromMs: cut.toMs }];
}

/** @returns the queue's length after each change. */
export function queueLengths(requests: readonly Interval[]): { atMs: number; count: number }[] {
  const changes = requests.flatMap(({ fromMs, toMs }) => [
    { atMs: fromMs, by: 1 },
    { atMs: toMs, by: -1 },
  ]);
  let count = 0;
  return changes
    .filter(({ atMs }) => atMs < Infinity)
    .sort((a, b) => a.atMs - b.atMs)
    .map(({ atMs, by }) => ({ atMs, count: (count += by) }));
}
