/** The arrows of a sequence diagram, and the bars for the work between a request and its reply. */
import { type Harm, isAct } from '../../../analysis/check/harm.ts';
import { affectedBy, faultRecordsOf } from '../../../analysis/facts/faults.ts';
import { callAnswers, type Transfer } from '../../../analysis/facts/messages.ts';
import { endMsOf, oncePerTrace, stepsOn } from '../../../analysis/facts/steps.ts';
import type { MessageRow } from '../sequence.ts';
import { type Instant, valueAt } from '../../stage/track.ts';
import { formatDuration } from '../../../text/duration.ts';
import { operationOf, textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { heldTransfers } from '../../stage/read/steps/tell-network.ts';
import { blockedUntil } from './blocked-requests.ts';
import type { SequenceEntry, SequenceFindings, SequenceSource, TimedPeriod } from './entry.ts';
import { isError, kindOf, plainLabel } from './message-labels.ts';
import { omissions, type TrafficChoice, zookeeperTraffic } from './zookeeper-traffic.ts';

export interface MessageFindings extends SequenceFindings {
  /** Those that need no sentence: they have an arrow, or follow from one. */
  shown: ReadonlySet<Transfer | undefined>;
  /** The kinds of messages that have no arrow. */
  omitted: string[];
}

type MessageEntry = SequenceEntry & { row: MessageRow };

export function readMessages(source: SequenceSource): MessageFindings {
  const { run, cast, episodes } = source;
  const ofZooKeeper = zookeeperTraffic(source);
  const delayed = heldTransfers(cast, episodes);
  const harmful = new Set(run.harms.map((harm) => messageOfHarm(source, harm)));
  const polls = pollsIn(episodes.transfers);
  const omitted = new Set<string>();
  const shown = new Map<Transfer, SequenceEntry[]>();
  const implied: Transfer[] = [];
  for (const transfer of episodes.transfers) {
    const boxes = [cast.boxOf(transfer.from), cast.boxOf(transfer.to)];
    const isZooKeeper = boxes.some((box) => box?.kind === 'zookeeper');
    // What stays inside a process, or only prepares the run, is no part of the story.
    if (boxes.includes(undefined) || (boxes[0] === boxes[1] && !isZooKeeper)) continue;
    const choice: TrafficChoice = isZooKeeper ? ofZooKeeper(transfer) : plainChoice(source, transfer, delayed);
    if ('omitted' in choice || (polls.has(transfer) && !delayed.has(transfer))) {
      omitted.add(omissions['omitted' in choice ? choice.omitted : 'polls']);
      if ('omitted' in choice && ['watches', 'acknowledgements'].includes(choice.omitted)) implied.push(transfer);
      continue;
    }
    const entry = entryOf(source, transfer, choice.label, harmful.has(transfer));
    const ended = entry.isOfCrowd ? undefined : lateArrivalOf(source, transfer, delayed);
    shown.set(transfer, ended ? inTwoLegs(entry, choice.label, { ...transfer, ended }) : [entry]);
  }
  // Waits are drawn only for the callers of a service that makes somebody time out.
  const tooSlow = new Set([...source.tries].flatMap(([{ to }, { timeout }]) => (timeout ? to : [])));
  return {
    entries: [...shown.values()].flat(),
    periods: [...shown].flatMap(([transfer, own]) => [
      ...workOf(source, transfer, own.at(-1)!),
      ...(tooSlow.has(transfer.to) ? waitOf(source, transfer, own[0]!) : []),
    ]),
    shown: new Set([...shown.keys(), ...implied]),
    omitted: Object.values(omissions).filter((kind) => omitted.has(kind)),
  };
}

function lateArrivalOf({ run }: SequenceSource, transfer: Transfer, delayed: ReadonlySet<Transfer>): Transfer['ended'] {
  if (delayed.has(transfer) && transfer.ended?.kind === 'arrive') return transfer.ended;
  const until = blockedUntil(run.trace, transfer);
  return until === 'lost' ? undefined : until;
}

/** That a write or a release has worked is no news, as long as the reply comes at once. */
function plainChoice(source: SequenceSource, transfer: Transfer, delayed: ReadonlySet<Transfer>): TrafficChoice {
  const { body, sent, ended } = transfer;
  const isPrompt = ended?.kind === 'arrive' && !delayed.has(transfer) && ended.atMs - sent.atMs < 100;
  const hasExited = stepsOn(source.run.trace, 'terminate').some(
    ({ actor, seq }) => actor === transfer.to && seq < sent.seq,
  );
  const isAcknowledgement = (isPrompt || hasExited) && (body.type === 'written' || body.type === 'released');
  return isAcknowledgement ? { omitted: 'acknowledgements' } : { label: plainLabel(source, transfer) };
}

/** A waiter at a lock service keeps asking, or is told when to. Only its first refusal and its grant are news. */
function pollsIn(transfers: readonly Transfer[]): Set<Transfer> {
  const polls = new Set<Transfer>();
  const waiting = new Set<string>();
  for (const transfer of transfers) {
    const { to, body, request, ended } = transfer;
    if (ended?.kind !== 'arrive') continue;
    if (body.type === 'vacant') polls.add(transfer);
    if (body.type === 'busy' && request && waiting.has(to)) polls.add(request).add(transfer);
    if (body.type === 'busy') waiting.add(to);
    if (body.type === 'granted') waiting.delete(to);
  }
  return polls;
}

/** @returns the write that does a harm, or the error that tells its victim. */
export function messageOfHarm({ episodes }: SequenceSource, harm: Harm): Transfer | undefined {
  const { received, sent = [] } = episodes.bySeq[harm.seq] ?? {};
  if (harm.kind === 'failed-call') return [received, ...sent].findLast((transfer) => transfer && isError(transfer));
  return isAct(harm) && !received?.request ? received : undefined;
}

const laterReplies = new Set([...callAnswers, 'reply', 'granted', 'admitted']);

function entryOf(source: SequenceSource, transfer: Transfer, label: string, isHarm: boolean): MessageEntry {
  const { cast, tries } = source;
  const { body, sent, ended, request } = transfer;
  const from = cast.boxOf(transfer.from)!;
  const to = cast.boxOf(transfer.to)!;
  const isReply = request !== undefined || laterReplies.has(body.type);
  const { look, remark, course } = fateOf(source, transfer, isReply);
  const suffix = remark === undefined ? '' : ` (${remark})`;
  const place = isReply || course === 'lost' ? sent : placeOfRequest(source, transfer);
  const { seq } = ended?.kind === 'arrive' || ended?.kind === 'lost' ? ended : sent;
  const row: MessageRow = {
    is: 'message',
    atMs: place.atMs,
    seqs: [seq, seq],
    from: from.id,
    to: to.id,
    text: label + suffix,
    isReply,
    look: isHarm ? 'harm' : look,
    ...(course && { course }),
  };
  const isOfCrowd = from.kind === 'crowd' || to.kind === 'crowd';
  const kind = kindOf(source, transfer, label, isOfCrowd) + suffix;
  const key = `${from.id} ${to.id} ${row.look} ${kind}`;
  return { row, seq: place.seq, key, kind, isOfCrowd, attempt: tries.get(transfer) };
}

/** @returns how a message looks, and a few words for after its label if something is wrong with it. */
function fateOf(
  source: SequenceSource,
  transfer: Transfer,
  isReply: boolean,
): Pick<MessageRow, 'look' | 'course'> & { remark?: string } {
  const { body, sent, ended, request } = transfer;
  if (neverArrives(source, transfer))
    return { look: isReply ? 'neutral' : 'request', course: 'lost', remark: ended ? 'lost' : 'never arrives' };
  if (blockedUntil(source.run.trace, transfer) === 'lost')
    return { look: 'request', course: 'lost', remark: 'blocked' };
  const timeout = request && source.tries.get(request)?.timeout;
  if (timeout && timeout.seq < (ended ?? sent).seq) return { look: 'neutral', remark: 'too late' };
  if (isError(transfer)) return { look: 'error' };
  if (isReply) return { look: isGoodNews(source, transfer) ? 'success' : 'neutral' };
  if (turnInQueue(source, transfer) && source.cast.boxOf(transfer.from)?.kind !== 'crowd')
    return { look: 'request', remark: 'queued' };
  const risk = body.type === 'write' ? riskOf(source, transfer) : undefined;
  return risk === undefined ? { look: 'request' } : { look: 'risk', remark: risk };
}

/** Data may be stale, a write may have lacked its lock, and a grant or a receipt may be the harm itself. */
function isGoodNews(source: SequenceSource, { body, sent, ended = sent, request }: Transfer): boolean {
  if (body['error'] || ['busy', 'found', 'getData'].includes(operationOf(body))) return false;
  if (body.type === 'written' && request && riskOf(source, request)) return false;
  const { bySeq } = source.episodes;
  const isDuring = (seq: number): boolean =>
    seq >= (request?.sent ?? sent).seq && (seq <= ended.seq || bySeq[seq] === bySeq[ended.seq]);
  return !source.run.harms.some(({ kind, seq }) => kind !== 'failed-call' && isDuring(seq));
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

/** What is wrong with a delayed request shows only when it arrives. */
function inTwoLegs(
  { row, key, kind, attempt }: MessageEntry,
  label: string,
  { sent, ended }: Transfer,
): MessageEntry[] {
  const leg = ({ atMs, seq }: Instant, changes: Partial<MessageRow>, remark: string): MessageEntry => ({
    row: { ...row, atMs, seqs: [seq, seq], ...changes },
    seq,
    key: `${key} ${remark}`,
    kind: `${kind} (${remark})`,
  });
  const look = row.isReply ? row.look : 'request';
  const departure = leg(sent, { course: 'departs', text: `${label} (delayed)`, look }, 'delayed');
  const text = `${label} arrives ${formatDuration(ended!.atMs - sent.atMs)} late`;
  return [{ ...departure, attempt }, leg(ended!, { course: 'arrives', text }, 'arrives late')];
}

/** A service works on a call from its arrival, or from its turn in the queue, until it answers. */
function workOf(source: SequenceSource, transfer: Transfer, { row, seq }: SequenceEntry): TimedPeriod[] {
  const { to, body, answer } = transfer;
  if (body.type !== 'call' || !answer || answer.sent.atMs === row.atMs) return [];
  const column = source.cast.boxOf(to)!.id;
  const turn = turnInQueue(source, transfer);
  return [{ column, look: turn ? 'awaits' : 'works', from: turn ?? { atMs: row.atMs, seq }, to: answer.sent }];
}

/** By call: the step at which a queue's worker starts on it, if that isn't when it arrives. */
const turnsOf = oncePerTrace((trace) => {
  const starts = stepsOn(trace, 'worked').flatMap((step) =>
    step.effects.filter(({ type }) => type === 'work').map((work) => [textOf(work, 'id'), step] as const),
  );
  return new Map(starts);
});

function turnInQueue({ run }: SequenceSource, { body }: Transfer): Instant | undefined {
  return body.type === 'call' ? turnsOf(run.trace).get(textOf(body, 'call')) : undefined;
}

/** A caller waits for an answer, or until its timeout. */
function waitOf({ cast, tries }: SequenceSource, transfer: Transfer, { row, seq }: SequenceEntry): TimedPeriod[] {
  const caller = cast.boxOf(transfer.from)!;
  const to = tries.get(transfer)?.timeout ?? transfer.answer?.sent;
  return to && tries.has(transfer) && caller.kind !== 'crowd'
    ? [{ column: caller.id, look: 'awaits', from: { atMs: row.atMs, seq }, to }]
    : [];
}
