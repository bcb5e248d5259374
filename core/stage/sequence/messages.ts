/** The arrows of a sequence diagram, and the bars for the work between a request and its reply. */
import { type Harm, isAct } from '../../check/harm.ts';
import { errorIn } from '../../facts/calls.ts';
import { faultRecordsOf, affectedBy } from '../../facts/faults.ts';
import { callAnswers, type Transfer } from '../../facts/messages.ts';
import { endMsOf } from '../../facts/steps.ts';
import type { MessageRow } from '../../frame/sequence/sequence.ts';
import { type Instant, valueAt } from '../../frame/stage/track.ts';
import { formatDuration } from '../../text/duration.ts';
import { formatList } from '../../text/sentence.ts';
import { isHandshake, numberOf, operationOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { checkedToken, labelOf, replyError } from '../steps/labels.ts';
import { heldTransfers } from '../steps/tell-network.ts';
import type { SequenceEntry, SequenceFindings, SequenceSource, TimedPeriod } from './entry.ts';
import { omissions, type TrafficChoice, zookeeperTraffic } from './zookeeper-traffic.ts';

export interface MessageFindings extends SequenceFindings {
  shown: ReadonlySet<Transfer | undefined>;
  /** Says which messages have no arrow; undefined if all have one. */
  omitted: string | undefined;
}

export function readMessages(source: SequenceSource): MessageFindings {
  const { run, cast, episodes } = source;
  const ofZooKeeper = zookeeperTraffic(source);
  const delayed = heldTransfers(cast, episodes);
  const harmful = new Set(run.harms.map((harm) => messageOfHarm(source, harm)));
  const omitted = new Set<string>();
  const shown = new Map<Transfer, SequenceEntry[]>();
  for (const transfer of episodes.transfers) {
    const boxes = [cast.boxOf(transfer.from), cast.boxOf(transfer.to)];
    const isZooKeeper = boxes.some((box) => box?.kind === 'zookeeper');
    // What stays inside a process, or only prepares the run, is no part of the story.
    if (boxes.includes(undefined) || (boxes[0] === boxes[1] && !isZooKeeper)) continue;
    const choice: TrafficChoice = isZooKeeper ? ofZooKeeper(transfer) : { label: plainLabel(source, transfer) };
    if ('omitted' in choice) {
      omitted.add(omissions[choice.omitted]);
      continue;
    }
    const entry = entryOf(source, transfer, choice.label, harmful.has(transfer));
    shown.set(transfer, delayed.has(transfer) && !entry.isOfCrowd ? inTwoLegs(entry, transfer) : [entry]);
  }
  return {
    entries: [...shown.values()].flat(),
    periods: [...shown].flatMap(([transfer, own]) => workOf(source, transfer, own.at(-1)!)),
    shown: new Set(shown.keys()),
    omitted:
      omitted.size > 0
        ? `Not shown: ${formatList(Object.values(omissions).filter((kind) => omitted.has(kind)))}.`
        : undefined,
  };
}

/** @returns the write that does a harm, or the error that tells its victim. */
export function messageOfHarm({ episodes }: SequenceSource, harm: Harm): Transfer | undefined {
  const { received, sent = [] } = episodes.bySeq[harm.seq] ?? {};
  if (harm.kind === 'failed-call') return [received, ...sent].findLast((transfer) => transfer && isError(transfer));
  return isAct(harm) && !received?.request ? received : undefined;
}

/** Where the stage's word for a message is too terse without its sentence. */
const labels: Readonly<Record<string, string>> = {
  written: 'OK',
  vacant: 'the lock is free',
  notOwned: 'not the holder',
  lapsed: 'the lock has expired',
  throttled: 'throttled',
};

function plainLabel({ cast, tries }: SequenceSource, transfer: Transfer): string {
  const { to, body } = transfer;
  if (isHandshake(body)) return body.type;
  const [label, kind] = labelOf(cast, transfer);
  if (body.type === 'write' && label.endsWith('refused')) {
    const token = checkedToken(cast, to, numberOf(body, 'token'));
    return token === undefined ? 'write' : `write, token ${token}`;
  }
  if (tries.get(transfer)?.repeatsKey) return label.replace(', key', ', same key');
  if (errorIn(body) === 'rejected') return 'refused at once';
  if (body.type !== 'found' && kind === 'answer') return label.replace('answer', 'OK');
  return labels[body.type] ?? (label === 'failed' ? 'error' : label);
}

const refusals = new Set(['refused', 'notOwned', 'lapsed', 'conflict', 'soldOut']);
const laterReplies = new Set([...callAnswers, 'reply', 'granted', 'admitted']);

function entryOf(source: SequenceSource, transfer: Transfer, label: string, isHarm: boolean): SequenceEntry {
  const { cast, tries } = source;
  const { body, sent, ended, request } = transfer;
  const from = cast.boxOf(transfer.from)!.id;
  const to = cast.boxOf(transfer.to)!.id;
  const isReply = request !== undefined || laterReplies.has(body.type);
  const isLost = neverArrives(source, transfer);
  const isLate =
    !isLost && request !== undefined && (tries.get(request)?.timeout?.seq ?? Infinity) < (ended ?? sent).seq;
  const risk = body.type === 'write' ? riskOf(source, transfer) : undefined;
  const remark = isLost ? 'lost' : isLate ? 'too late' : risk;
  const suffix = remark === undefined ? '' : ` (${remark})`;
  const plain = !isReply
    ? 'request'
    : isLost || isLate || body.type === 'busy' || body['error']
      ? 'neutral'
      : 'success';
  const look = isHarm ? 'harm' : isError(transfer) && !isLate ? 'error' : risk ? 'risk' : plain;
  const place = isReply || isLost ? sent : placeOfRequest(source, transfer);
  const { seq } = ended?.kind === 'arrive' ? ended : sent;
  const row: MessageRow = {
    is: 'message',
    atMs: place.atMs,
    seqs: [seq, seq],
    from,
    to,
    text: label + suffix,
    isReply,
    look,
  };
  const isOfCrowd = [transfer.from, transfer.to].some((end) => cast.boxOf(end)!.kind === 'crowd');
  if (isLost) row.course = 'lost';
  const kind = kindOf(source, transfer, label, isOfCrowd) + suffix;
  return { row, seq: place.seq, key: `${from} ${to} ${look} ${kind}`, kind, isOfCrowd, attempt: tries.get(transfer) };
}

/** Calls repeat each other whatever their keys and receipts, and a crowd's requests whatever their paths. */
function kindOf({ cast }: SequenceSource, transfer: Transfer, label: string, isOfCrowd: boolean): string {
  const { type } = transfer.body;
  const [own, short = own] = labelOf(cast, transfer);
  if (isError(transfer)) return label;
  if (type === 'call' || callAnswers.has(type)) return short === 'answer' ? 'OK' : short;
  return isOfCrowd && label === own ? short : label;
}

function isError({ body, request }: Transfer): boolean {
  // That a znode doesn't exist is an answer to `exists`.
  if (body.type === 'reply')
    return replyError(body) !== undefined && (!request || operationOf(request.body) !== 'exists');
  return (
    errorIn(body) !== undefined || refusals.has(body.type) || (body.type === 'connected' && body['timeoutMs'] === 0)
  );
}

/** A run may end while a message is on its way. A recording doesn't see what reaches ZooKeeper. */
function neverArrives({ run: { trace } }: SequenceSource, { sent, ended }: Transfer): boolean {
  return ended ? ended.kind === 'lost' : trace.header.world === 'sim' && endMsOf(trace) - sent.atMs > 1000;
}

/** A request stands where it arrives, so that its reply follows it. But no arrow may start inside its sender's outage. */
function placeOfRequest({ run }: SequenceSource, { from, sent, ended = sent }: Transfer): Instant {
  const isHitMeanwhile = faultRecordsOf(run.trace).some(
    (record) => record.seq > sent.seq && record.seq < ended.seq && affectedBy(record).includes(participantOf(from)),
  );
  return isHitMeanwhile ? sent : ended;
}

/** @returns what is wrong with a write whose sender has lost its lock. */
function riskOf({ cast, stage }: SequenceSource, { from, sent, ended = sent }: Transfer): string | undefined {
  const writer = cast.boxOf(from)!;
  const { lock } = stage;
  const isStale = lock?.contenders.includes(writer.id)
    ? valueAt(lock.holder, ended) !== writer.id
    : writer.kind === 'card' && valueAt(writer.status, ended)?.isFalse && cast.addressesOf('lockService').length < 2;
  if (!isStale) return undefined;
  return lock?.isLead ? 'no longer the leader' : `without ${cast.heldBy(from)}`;
}

function inTwoLegs(entry: SequenceEntry, { sent, ended }: Transfer): SequenceEntry[] {
  if (ended?.kind !== 'arrive') return [entry];
  const leg = ({ atMs, seq }: Instant, course: 'departs' | 'arrives', text: string): SequenceEntry => ({
    row: { ...(entry.row as MessageRow), atMs, seqs: [seq, seq], course, text },
    seq,
    key: `${entry.key} ${course}`,
    kind: `${entry.kind} (${course === 'departs' ? 'delayed' : 'arrives late'})`,
  });
  const [label] = entry.row.text.split(' (');
  const departure = leg(sent, 'departs', `${label} (delayed)`);
  if (!(entry.row as MessageRow).isReply) departure.row.look = 'request';
  const arrival = leg(ended, 'arrives', `${entry.row.text}, ${formatDuration(ended.atMs - sent.atMs)} later`);
  return [{ ...departure, attempt: entry.attempt }, arrival];
}

/** A service works on a call from its arrival until it answers. */
function workOf({ cast }: SequenceSource, { to, body, answer }: Transfer, { row, seq }: SequenceEntry): TimedPeriod[] {
  if (body.type !== 'call' || !answer || answer.sent.atMs === row.atMs) return [];
  return [{ column: cast.boxOf(to)!.id, look: 'works', from: { atMs: row.atMs, seq }, to: answer.sent }];
}
