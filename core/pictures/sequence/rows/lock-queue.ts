/** What happens in a ZooKeeper lock's queue that neither an arrow nor a bar shows. */
import { holdingsOf } from '../../../analysis/facts/holdings.ts';
import { noticeableMs } from '../../../analysis/facts/beliefs.ts';
import { endMsOf } from '../../../analysis/facts/steps.ts';
import { operationOf, textOf } from '../../../trace/fields.ts';
import { parentOf } from '../../../zk/paths.ts';
import { isSequential, replyError } from '../../stage/read/steps/labels.ts';
import { justAfter, noteEntry, type SequenceEntry, type SequenceSource, type TimedPeriod } from './entry.ts';

/** One that holds a lock and is kept waiting for another keeps its bar, so a note says what it waits for. */
export function blockedNotes(
  { run: { trace }, cast, episodes }: SequenceSource,
  periods: readonly TimedPeriod[],
): SequenceEntry[] {
  const endMs = endMsOf(trace);
  return episodes.transfers.flatMap(({ from, body, ended, answer }) => {
    const column = cast.boxOf(from)?.id ?? '';
    if (body.type !== 'request' || !isSequential(body['request']) || !ended || !answer || replyError(answer.body))
      return [];
    const isHolding = periods.some(
      (period) =>
        period.column === column &&
        period.look === 'holds' &&
        period.from.seq < ended.seq &&
        (period.to?.seq ?? Infinity) > ended.seq,
    );
    if (!isHolding) return [];
    const path = parentOf(textOf(body['request'], 'path') ?? '');
    const holder = holdingsOf(trace, endMs, { path, permits: 1 }).find(
      ({ fromMs, toMs }) => fromMs < ended.atMs && toMs > ended.atMs + noticeableMs,
    );
    if (!holder) return [];
    return noteEntry(
      justAfter(ended, 'change'),
      column,
      'wait',
      `Waits: ${cast.name(holder.participant)} holds ${path}`,
    );
  });
}

/** A client whose znode was created, but who never heard so, lists the queue to find it. */
export function recoveryNotes({ cast, episodes }: SequenceSource): SequenceEntry[] {
  const requests = episodes.transfers.filter(({ body }) => body.type === 'request');
  const joins = requests.filter(({ body }) => isSequential(body['request']));
  return joins.flatMap(({ from, sent, answer }) => {
    if (answer?.ended?.kind !== 'lost' || replyError(answer.body)) return [];
    const later = requests.filter((request) => request.from === from && request.sent.seq > sent.seq);
    const listing = later.find((request) => operationOf(request.body).startsWith('getChildren'))?.answer?.ended;
    if (listing?.kind !== 'arrive' || later.some((request) => joins.includes(request))) return [];
    return noteEntry(
      justAfter(listing, 'change'),
      cast.boxOf(from)!.id,
      'guard',
      'Finds its own znode, so it creates no second one',
    );
  });
}
