import { affectedBy, faultRecordsOf } from '../../../analysis/facts/faults.ts';
import type { Transfer } from '../../../analysis/facts/messages.ts';
import { isServer } from '../../../simulator/scenario/faults.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { Trace, TraceRecord } from '../../../trace/record.ts';

/**
 * A recording doesn't see what reaches ZooKeeper, but nothing gets through a partition.
 *
 * @returns for a request that was sent into one: the end of the partition if it was answered after that, and otherwise `lost`.
 */
export function blockedUntil(trace: Trace, { from, to, sent, answer }: Transfer): TraceRecord | 'lost' | undefined {
  if (trace.header.world !== 'live' || to !== 'ensemble') return undefined;
  const changes = faultRecordsOf(trace).filter((record) => {
    const parties = affectedBy(record);
    return record.fault.type === 'partition' && parties.includes(participantOf(from)) && parties.some(isServer);
  });
  if (changes.findLast(({ seq }) => seq < sent.seq)?.change !== 'begins') return undefined;
  if (!answer) return 'lost';
  return changes.findLast(({ change, seq }) => change === 'ends' && seq > sent.seq && seq < answer.sent.seq);
}
