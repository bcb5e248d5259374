/** Turns the znodes of a finished run into tickets, whose statuses tell the whole story of each place in line. */

import { faultRecordsOf, killed } from '../../../analysis/facts/faults.ts';
import { placesOf, recoveryOf } from '../../../analysis/facts/lock-queue.ts';
import { type Transfer, transfersOf } from '../../../analysis/facts/messages.ts';
import { noticeableMs } from '../../../analysis/facts/beliefs.ts';
import { actsOf } from '../../../analysis/facts/programs.ts';
import { expiriesOf } from '../../../analysis/facts/sessions.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import { seconds } from '../../stage/paint/pen.ts';
import { boxesOfKind } from '../../stage/paint/scene.ts';
import type { CardBox, Stage, StageWatch, StageZnode } from '../../stage/stage.ts';
import { hasHappened, type Instant, instantOf, setValue, type Track, valueAt } from '../../stage/track.ts';
import type { DrawingBuilder } from '../../stage/read/drawing-builder.ts';
import type { Run } from '../../stage/read/run.ts';
import { operationOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { TraceRecord } from '../../../trace/record.ts';
import { abbreviatedName, operationIn, pathIn, receiptsOf } from './build-receipts.ts';
import { markIntruder, markWoken } from './build-waiters.ts';
import type { StageTicket, StageTickets, TicketStatus } from './data.ts';

const mostCards = 6;
const sequence = /\d{10}$/;

export interface TicketOptions {
  /** Leaves out the znodes' full names, unless a lost reply makes somebody look for theirs. */
  hidesNames?: boolean;
}

const builder: DrawingBuilder<StageTickets, TicketOptions | undefined> = {
  revise(stage, run, options) {
    // Plain boxes get these marks too, if the run has too many contenders for tickets.
    for (const card of boxesOfKind(stage, 'card')) markIntruder(card, run);
    for (const crowd of boxesOfKind(stage, 'crowd')) markWoken(crowd, run);
    const data = ticketsOf(stage, run);
    // A crowd keeps ZooKeeper on the tickets' side. Limitation: the znodes of plain cards can't be drawn mirrored.
    if (data || boxesOfKind(stage, 'card').length === 0) stage.isMirrored = true;
    if (!data) return undefined;
    for (const card of boxesOfKind(stage, 'card')) sayWhyIdle(card, run);
    if (run.trace.header.program !== undefined) lineUp(stage, data);
    if (options?.hidesNames && !data.receipts.some(({ isReply, isLost }) => isReply && isLost))
      for (const ticket of data.tickets) ticket.detail = '';
    return { stage, data };
  },
};
export default builder;

/** @returns undefined if the run has more cards or znodes than a row for each card can show, as a reader's code may. */
function ticketsOf(stage: Stage, run: Run): StageTickets | undefined {
  const [zookeeper] = boxesOfKind(stage, 'zookeeper');
  const cards = boxesOfKind(stage, 'card');
  if (!zookeeper || cards.length === 0 || cards.length > mostCards) return undefined;
  const { transfers } = transfersOf(run.trace);
  const hasLine = zookeeper.znodes.some(({ path }) => sequence.test(path));
  const owned = zookeeper.znodes.flatMap((znode) => {
    const card = cards.find(({ id }) => id === (znode.owner ?? creatorOf(znode, transfers)));
    return card ? [{ znode, card }] : [];
  });
  const isLockless = run.trace.header.program !== undefined && !run.figure.lanes.some(({ id }) => id === 'lock');
  const isNote = ({ znode }: (typeof owned)[number]) => (hasLine || isLockless) && znode.owner === undefined;
  const notes = owned.filter(isNote).map(({ znode }) => znode);
  const tickets = owned.filter((one) => !isNote(one)).map(({ znode, card }) => ticketOf(znode, card, run));
  if (notes.length > 1 || notes[0]?.to || tickets.some((ticket) => hasTwin(ticket, tickets))) return undefined;
  const note = notes[0] && { path: notes[0].path, from: notes[0].from };
  const receipts = cards.flatMap(({ id }) => {
    const own = transfers.filter(({ from, to }) => participantOf(from) === id || participantOf(to) === id);
    const left = leftAt(run, id);
    const isStale = ({ body, sent }: Transfer) => body.type === 'notification' && hasHappened(left, sent);
    return receiptsOf(
      id,
      own.filter((transfer) => !isStale(transfer)),
      tickets,
      note?.path,
    );
  });
  zookeeper.watches = zookeeper.watches.map((watch) => whileWanted(watch, leftAt(run, watch.owner)));
  const watches = zookeeper.watches.filter((watch) => tickets.some(({ path }) => path === watch.path));
  return { tickets, watches, receipts, ...(note && { note }) };
}

/** Workers that start at once draw their numbers in any order. A full stage is easier to read in the order of the line. */
function lineUp(stage: Stage, { tickets }: StageTickets): void {
  const cards = boxesOfKind(stage, 'card');
  const line = tickets.filter(({ path }) => sequence.test(path)).sort((a, b) => a.from.seq - b.from.seq);
  const inOrder = [...new Set(line.flatMap(({ owner }) => cards.filter(({ id }) => id === owner)))];
  if (inOrder.length < mostCards) return;
  stage.boxes = stage.boxes.map((box) => (box.kind === 'card' ? inOrder.shift()! : box));
}

/** A card that has left the line says why, in place of “is idle”. */
function sayWhyIdle(card: CardBox, { trace }: Run): void {
  const skipped = stepsOf(trace, `${card.id}/job`).some(({ to }) => to === 'skipped');
  const steps = stepsOf(trace, `${card.id}/lock`);
  const ended = steps.find(({ to, effects }) => to === 'held' || effects.some(({ type }) => type === 'failed'));
  const gaveUp = ended?.to === 'held' ? { text: 'is done' } : { text: 'gave up waiting', short: 'gave up' };
  const words = skipped ? { text: 'skips the job', short: 'skips' } : gaveUp;
  card.status = card.status.map(([atMs, seq, status]) => {
    const isIdle = status.tone === 'done' && hasHappened(ended, { atMs, seq });
    const isAlive = valueAt(card.condition, { atMs, seq }) !== 'dead';
    return [atMs, seq, isIdle && isAlive ? { ...words, tone: 'done' } : status];
  });
}

function creatorOf({ path, from }: StageZnode, transfers: readonly Transfer[]): string | undefined {
  const reply = transfers.find(
    (own) =>
      own.request &&
      !own.body['error'] &&
      own.sent.seq > from.seq &&
      operationIn(own) === 'create' &&
      pathIn(own) === path,
  );
  return reply && participantOf(reply.to);
}

function hasTwin(ticket: StageTicket, all: readonly StageTicket[]): boolean {
  return all.some(
    ({ owner, from }) => owner === ticket.owner && from.seq > ticket.from.seq && !hasHappened(ticket.to, from),
  );
}

/** A reader's code that makes its own znodes has no lock machine, and leaves the line when it returns. */
function leftAt({ trace }: Run, who: string): Instant | undefined {
  return placesOf(trace).findLast((place) => place.who === who)?.left ?? actsOf(trace, 'returned', who).at(-1);
}

function whileWanted(watch: StageWatch, left: Instant | undefined): StageWatch {
  const { owner, path, from, to } = watch;
  return left && left.seq > from.seq && !hasHappened(to, left) ? { owner, path, from, to: instantOf(left) } : watch;
}

function ticketOf(znode: StageZnode, card: CardBox, run: Run): StageTicket {
  const { path, from, to } = znode;
  const isEphemeral = znode.owner !== undefined;
  const [digits] = sequence.exec(path) ?? [];
  const words = digits
    ? { title: `#${Number(digits)}`, detail: nameInCode(path, card, run) }
    : { title: path, detail: isEphemeral ? 'ephemeral' : 'persistent' };
  return { path, owner: card.id, from, ...(to && { to }), ...words, isEphemeral, status: statusOf(znode, card, run) };
}

/** A homemade lock signs its znode, so that a trace says whose it is. Its printed code doesn't, and a ticket has the owner's mark. */
function nameInCode(path: string, { id }: CardBox, { actors }: Run): string {
  const name = abbreviatedName(path);
  return actors[`${id}/lock`]?.machine.id === 'homemadeLock' ? name.replace(`${id}-`, '') : name;
}

/** What has happened to a znode's owner during its life. */
interface Fate {
  owner: string;
  died: Instant | undefined;
  expired: Instant | undefined;
  /** The owner runs a reader's code, which has returned without deleting the znode. */
  returned: Instant | undefined;
  /** The owner believes that it holds the lock, while another znode is ahead. */
  intruded: Instant | undefined;
  /** The owner finds the znode, after the reply to its `create` was lost. */
  found: Instant | undefined;
}

function instantsOf(track: Track<unknown>): Instant[] {
  return track.map(([atMs, seq]) => ({ atMs, seq }));
}

function statusOf(znode: StageZnode, card: CardBox, run: Run): Track<TicketStatus> {
  const isDuring = (now: Instant) => now.seq > znode.from.seq && now.seq <= (znode.to?.seq ?? Infinity);
  const isIntruding = (now: Instant) =>
    valueAt(card.status, now)?.isFalse && valueAt(znode.status, now)?.tone === 'waits';
  const fate: Fate = {
    owner: card.id,
    died: faultRecordsOf(run.trace).find((record) => killed(record) === card.id && isDuring(record)),
    expired: expiriesOf(run.trace).find(({ who, record }) => who === card.id && isExpiryOf(znode, record))?.record,
    returned: actsOf(run.trace, 'returned', card.id).find((act) => isDuring(act) && outlasts(znode, act, run)),
    intruded: instantsOf(card.status).find((now) => isDuring(now) && isIntruding(now)),
    found: recoveryOf(run.trace, card.id, znode.path),
  };
  const { died, expired, returned, intruded, found } = fate;
  const events = [died, expired, returned, intruded, found, run.harms[0]];
  const changes = [znode.from, ...instantsOf(znode.status), ...events, znode.to];
  const status: Track<TicketStatus> = [];
  for (const now of changes.filter((own) => own !== undefined).sort((a, b) => a.atMs - b.atMs || a.seq - b.seq))
    if (hasHappened(znode.from, now)) setValue(status, now, statusAt(now, znode, fate, run));
  return status;
}

function outlasts({ to }: StageZnode, { atMs }: Instant, { endMs }: Run): boolean {
  return (to?.atMs ?? endMs) - atMs >= noticeableMs;
}

/** A session's znodes are deleted in the instant in which it expires. */
function isExpiryOf({ from, to }: StageZnode, { atMs }: Instant): boolean {
  return atMs > from.atMs && atMs <= (to?.atMs ?? Infinity);
}

function statusAt(now: Instant, znode: StageZnode, fate: Fate, run: Run): TicketStatus {
  const own = valueAt(znode.status, now);
  if (hasHappened(fate.intruded, now)) {
    const tone = hasHappened(run.harms[0], now) ? 'harm' : 'waits';
    return { text: 'went in out of turn', short: 'out of turn', tone };
  }
  if (hasHappened(znode.to, now)) return whyDeleted(znode, fate, run);
  if (fate.found && !hasHappened(fate.found, now))
    return { text: 'an orphan, for now', short: 'orphan', tone: 'doubtful' };
  const stuck = { tone: run.harms.length > 0 ? 'harm' : 'waits', isBlocking: true } as const;
  const orphan = { text: sequence.test(znode.path) ? 'left behind, and first' : 'left behind', short: 'left behind' };
  if (own?.isBlocking) return { ...orphan, ...stuck, tone: own.tone };
  if (hasHappened(fate.returned, now))
    return own?.tone === 'waits' ? { text: 'left behind', tone: 'waits' } : { ...orphan, ...stuck };
  if (znode.owner === undefined && hasHappened(fate.expired, now))
    return { text: 'outlives its owner', short: 'never deleted', ...stuck };
  if (hasHappened(fate.died, now)) return { text: 'its owner is dead', short: 'owner dead', tone: 'waits' };
  if (own?.isLeftBehind) return { text: 'left behind', tone: 'waits' };
  if (own?.tone === 'waits') return { text: 'waiting', tone: 'waits', isWaiting: true };
  return { text: sequence.test(znode.path) ? 'first in line' : 'holds the lock', short: 'first', tone: 'holds' };
}

/** @returns the participant whose `delete` request removed a znode, if any did. */
function deleterOf({ to }: StageZnode, { trace: { records } }: Run): string | undefined {
  let record: TraceRecord | undefined = records[to!.seq];
  while (record && !(record.kind === 'send' && record.actor.endsWith('/session'))) record = records[record.cause ?? -1];
  return record?.kind === 'send' && operationOf(record.message) === 'delete' ? participantOf(record.actor) : undefined;
}

/** @returns when a deleted znode stopped waiting, unless it waited to the end. */
function firstInLineSince({ from, to, status }: StageZnode): Instant | undefined {
  const instants = [from, ...instantsOf(status).filter((now) => hasHappened(now, to!))];
  return instants[instants.findLastIndex((now) => valueAt(status, now)?.tone === 'waits') + 1];
}

function whyDeleted(znode: StageZnode, { owner, expired }: Fate, run: Run): TicketStatus {
  const { path, to } = znode;
  const { trace, harms } = run;
  if (expired && znode.owner !== undefined) return { text: 'gone with its session', short: 'expired', tone: 'done' };
  const deleter = deleterOf(znode, run) ?? owner;
  if (deleter !== owner)
    return { text: `deleted by ${run.nameOf(deleter)}`, short: 'evicted', tone: harms.length > 0 ? 'waits' : 'done' };
  const place = placesOf(trace).find((own) => own.path === path);
  const acquired = place ? place.acquired : firstInLineSince(znode);
  if (!acquired) return { text: `deleted at ${seconds(to!.atMs)}`, short: 'deleted', tone: 'done' };
  const since = (acquired.atMs / 1000).toFixed(1);
  return { text: `locked ${since}–${seconds(to!.atMs)}`, short: 'released', tone: 'done' };
}
