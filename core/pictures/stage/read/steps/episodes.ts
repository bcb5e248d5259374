/** Cuts a trace into episodes: one message, timer or fault, with the records that follow from it at that instant. */
import { affectedBy, faultRecordsOf } from '../../../../analysis/facts/faults.ts';
import { followsAtOnce, type Transfer, transfersOf } from '../../../../analysis/facts/messages.ts';
import type { Step } from '../../../../analysis/facts/steps.ts';
import type { RecordOf, Trace, TraceRecord } from '../../../../trace/record.ts';
import type { StageCast } from './cast.ts';
import { expiriesOf } from '../../../../analysis/facts/sessions.ts';

export interface Episode {
  first: TraceRecord;
  last: TraceRecord;
  steps: Step[];
  /** What it does to znodes, sessions, watches and servers, and its faults. */
  changes: TraceRecord[];
  /** The message whose arrival or loss begins it. */
  received: Transfer | undefined;
  sent: Transfer[];
}

/** Whether a message is the answer of a store of idempotency keys, over a wire or over the network. */
export function isStoreAnswer({ body, request }: Transfer): boolean {
  return body.type === 'consulted' || request?.body.type === 'consult';
}

export interface Episodes {
  /** In the order of their last records. */
  all: Episode[];
  bySeq: Episode[];
  transfers: Transfer[];
}

export function episodesOf({ run: { trace }, boxOf }: StageCast): Episodes {
  const all: Episode[] = [];
  const bySeq: Episode[] = [];
  const { transfers, received } = transfersOf(
    trace,
    (from, to) => boxOf(to) !== undefined && boxOf(from) !== boxOf(to),
  );
  for (const record of trace.records) {
    let episode = continued(trace, record, bySeq);
    if (!episode) {
      episode = { first: record, last: record, steps: [], changes: [], received: received[record.seq], sent: [] };
      all.push(episode);
    }
    bySeq[record.seq] = episode;
    episode.last = record;
    if (record.kind === 'step') episode.steps.push(record);
    else if (record.kind !== 'send' && record.kind !== 'arrive') episode.changes.push(record);
  }
  for (const transfer of transfers) if (transfer.sent.kind !== 'arrive') bySeq[transfer.sent.seq]!.sent.push(transfer);
  return { all: all.sort((a, b) => a.last.seq - b.last.seq), bySeq, transfers };
}

/** @returns the episode that a record belongs to, unless it begins one. */
function continued(trace: Trace, record: TraceRecord, bySeq: readonly Episode[]): Episode | undefined {
  if (record.kind === 'arrive' || record.kind === 'lost' || record.kind === 'end') return undefined;
  const cause = record.cause === null ? undefined : trace.records[record.cause];
  // A server that models faults itself hears of one only after all else that is due.
  if (cause?.kind === 'fault' && bySeq[record.seq - 1] !== bySeq[cause.seq]) return undefined;
  if (cause) return followsAtOnce(trace, record) ? bySeq[cause.seq] : undefined;
  const observed = observedWith(trace, record);
  if (observed) return bySeq[observed.seq];
  const before = record.kind === 'step' ? undefined : bySeq[record.seq - 1];
  if (!before) return undefined;
  if (record.kind === 'fault') return isSameCut(before.first, record) ? before : undefined;
  // What a server does on its own clock has no cause in the trace.
  const { kind, actor, atMs, cause: firstCause } = before.first;
  const isSameTick = kind !== 'fault' && firstCause === null && actor === record.actor && atMs === record.atMs;
  return isSameTick && !(record.kind === 'session' && record.change === 'expired') ? before : undefined;
}

/** A real server ends a session on request within this time. */
const forcedWithinMs = 2000;

/** An observer learns of one event in several records. @returns the fault behind an expiry, or the expiry behind a deletion. */
function observedWith(trace: Trace, record: TraceRecord): TraceRecord | undefined {
  if (trace.header.vantage !== 'client') return undefined;
  const expiries = expiriesOf(trace);
  if (record.kind === 'znode' && record.change === 'deleted')
    return expiries.find((expiry) => expiry.record.session === record.owner && expiry.record.seq < record.seq)?.record;
  const who = expiries.find((expiry) => expiry.record === record)?.who;
  if (who === undefined) return undefined;
  return faultRecordsOf(trace).findLast(
    ({ fault, actor, seq, atMs }) =>
      fault.type === 'expire' && actor === who && seq < record.seq && record.atMs - atMs < forcedWithinMs,
  );
}

/** A process that is cut off from several servers has one partition for each. */
function isSameCut(first: TraceRecord, record: RecordOf<'fault'>): boolean {
  return (
    first.kind === 'fault' &&
    [first, record].every(({ fault }) => fault.type === 'partition') &&
    first.change === record.change &&
    first.atMs === record.atMs &&
    affectedBy(first)[0] === affectedBy(record)[0]
  );
}
