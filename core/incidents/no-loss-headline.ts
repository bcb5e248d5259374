/** The headline for a path where no holder is known to have lost its lock. */
import type { Ephemeral, EphemeralQueue } from './ephemeral.ts';
import type { EphemeralHolding, Incident } from './incident.ts';
import { capitalizeName } from './names.ts';
import {
  wallClockTime,
  removerOf,
  type Headline,
  type NarrationOptions,
  type Period,
  formatDayAndTime,
  type IncidentTopic,
} from './wording.ts';
import { formatLongDuration } from '../text/duration.ts';
import { formatList } from '../text/sentence.ts';

export function noLossHeadline(incident: Incident, options: NarrationOptions): Headline {
  const { purpose, absent, doubtful } = incident;
  if (purpose === 'list') return listHeadline(incident, options);
  const doubted = doubtful.at(-1);
  if (doubted) return doubtfulLoss(incident, doubted, options);
  const idle = absent.findLast((holding) => holding.toMs - holding.fromMs >= noticeableMs);
  const { text, topic } = idle ? absentHolder(incident, idle, options) : lockHeadline(incident, options);
  return { text: `${text}${earlierLossText(incident, options)}${removedWaiterText(incident, options)}`, topic };
}

/** A loss before the period that was asked about. Its client may have gone on working in that period. */
function earlierLossText({ losses }: Incident, options: NarrationOptions): string {
  const { lost, successor } = losses.at(-1) ?? {};
  if (!lost) return '';
  const { nameOf, sinceMs = -Infinity } = options;
  const who = nameOf(lost.ephemeral.session);
  const mayOverlap = successor && nameOf(successor.ephemeral.session) !== who && sinceMs - lost.toMs <= longAloneMs;
  const doubt = mayOverlap ? ` If ${who} hadn’t noticed yet, it still believed that it held it.` : '';
  return ` Earlier, ${who} lost it at ${wallClockTime(lost.toMs, options)}.${doubt}`;
}

/** A longer pause is rare, and any running client has noticed the loss by then. */
export const longAloneMs = 300_000;

/** A waiter whose znode another client has deleted may wait forever. */
function removedWaiterText({ queue }: Incident, options: NarrationOptions): string {
  const removed = queue.ephemerals.findLast(({ end, heldFromMs }) => end === 'removed' && heldFromMs === undefined);
  if (!removed) return '';
  const who = options.nameOf(removed.session);
  return ` ${capitalizeName(removerOf(removed))} deleted the znode with which ${who} was in line, at ${wallClockTime(removed.toMs!, options)}.`;
}

const noticeableMs = 1000;

function doubtfulLoss(
  { path, queue }: Incident,
  { ephemeral, toMs }: EphemeralHolding,
  options: NarrationOptions,
): Headline {
  const who = options.nameOf(ephemeral.session);
  const end = ephemeral.end === 'removed' ? 'znode was deleted by another client' : 'session expired';
  const before = (queue.missedAt ?? [0]).includes(0) ? ': they begin too late' : ', which are not complete';
  const text = `${who}’s ${end} at ${wallClockTime(toMs, options)} while it was in line for ${path}. Whether it held it is not in these logs${before}.`;
  return { text, topic: 'absent-holder' };
}

function absentHolder({ path, holdings }: Incident, idle: EphemeralHolding, options: NarrationOptions): Headline {
  const { nameOf } = options;
  const next = holdings.find(({ fromMs }) => fromMs >= idle.toMs);
  const passed = next ? `, and ${nameOf(next.ephemeral.session)} got it` : '';
  const why =
    idle.ephemeral.hasBelieved === false
      ? 'never learned of its turn'
      : 'ZooKeeper had not heard from it since before its turn';
  const text =
    `Nobody had ${path} for ${formatLongDuration(idle.toMs - idle.fromMs)}: ${nameOf(idle.ephemeral.session)} was next in line, but ` +
    `${why}. At ${wallClockTime(idle.toMs, options)} its session expired${passed}.`;
  return { text, topic: 'absent-holder' };
}

function listHeadline({ path, queue }: Incident, options: NarrationOptions): Headline {
  const topic = 'membership';
  if (options.isMoment) {
    const entries = queue.ephemerals.length === 1 ? 'one entry' : `${queue.ephemerals.length} entries`;
    return { text: `${path} had ${entries} when the last snapshot was taken. ${onlySnapshots}`, topic };
  }
  if (isAfterLogs(options)) return { text: `${notInLogs} They end${atEnd(options)}.`, topic };
  if (!isComplete(queue, options))
    return {
      text: `As far as these logs tell, ${path} lost no entry${periodText(options)}${missingText(queue, options)}`,
      topic,
    };
  if (options.untilMs !== undefined) return { text: `${path} lost no entry${periodText(options)}.`, topic };
  return { text: `No session in ${path} expired${periodText(options)}.${endText(options)}`, topic };
}

const onlySnapshots = 'Whether anything was lost is in the transaction logs, which are missing.';
const notInLogs = 'The time that was asked for is not in these logs.';

/** Whether every transaction that could have touched the queue in the period was read. */
function isComplete({ isWhole, ephemerals }: EphemeralQueue, { isPartial }: Period): boolean {
  return isWhole && !isPartial && !ephemerals.some(({ end }) => end === 'unseen');
}

/** Clients' traces never show the other clients, but that is no gap in them. */
function hasGap({ recordsHolders, missedAt = [], ephemerals }: EphemeralQueue, { isPartial }: Period): boolean {
  return !recordsHolders || missedAt.length > 0 || isPartial === true || ephemerals.some(({ end }) => end === 'unseen');
}

function missingText(queue: EphemeralQueue, period: Period): string {
  return hasGap(queue, period) ? ', but part of its history is missing.' : '.';
}

function isAfterLogs({ sinceMs = -Infinity, untilMs = Infinity }: Period): boolean {
  return sinceMs > untilMs;
}

/** @returns ` after A`, ` up to B`, ` between A and B`, or nothing. */
function periodText({ sinceMs, untilMs, shownMs = (ms) => ms }: NarrationOptions): string {
  const [since, until] = [sinceMs, untilMs].map((atMs) => (atMs === undefined ? '' : formatDayAndTime(shownMs(atMs))));
  if (since && until) return ` between ${since} and ${until}`;
  if (since) return ` after ${since}`;
  return until ? ` up to ${until}` : '';
}

/** Nothing shows that a later file is missing, so an all-clear says how far it reaches. */
function endText({ logged, untilMs, shownMs = (ms) => ms }: NarrationOptions): string {
  return logged && untilMs === undefined ? ` The logs end at ${formatDayAndTime(shownMs(logged.toMs))}.` : '';
}

function atEnd({ untilMs, shownMs = (ms) => ms }: NarrationOptions): string {
  return untilMs === undefined ? ' when the log ends' : ` at ${formatDayAndTime(shownMs(untilMs))}`;
}

function lockHeadline(incident: Incident, options: NarrationOptions): Headline {
  const { path, purpose, holdings, queue, overlaps } = incident;
  const { nameOf } = options;
  const topic = purpose === 'election' ? 'leadership' : 'orderly-queue';
  const period = periodText(options);
  // Of several readers or leases, the last to come may be the first to leave.
  const last = holdings.findLast(({ toMs }) => toMs === Infinity) ?? holdings.at(-1);
  const isKnown = isComplete(queue, options);
  const nobody = isKnown ? 'Nobody' : 'As far as these logs tell, nobody';
  if (!last) return { text: `${nobody} got ${path}${period}.`, topic };
  if (last.toMs === Infinity) return stillHeld(incident, last, options, topic);
  const unseen = holdings.findLast(({ ephemeral }) => ephemeral.end === 'unseen');
  if (unseen) {
    const who = nameOf(unseen.ephemeral.session);
    const text = `${who} held ${path} at ${wallClockTime(unseen.toMs, options)}. Whether it lost or released it after that is not in these logs: part of its history is missing.`;
    return { text, topic };
  }
  if (!isKnown) return { text: `${nobody} lost ${path}${period}${missingText(queue, options)}`, topic };
  if (period !== '' || overlaps.length > 0) return { text: `Nobody lost ${path}${period}.${endText(options)}`, topic };
  // Of a very long queue, waiters that expired long ago are forgotten.
  const isQuiet = !queue.cutAt && !queue.ephemerals.some(({ end }) => end === 'expired');
  const text = `Every holder of ${path} released it; no session expired ${isQuiet ? 'while it was in line' : 'while it held the lock'}.`;
  return { text: `${text}${endText(options)}`, topic };
}

function stillHeld(
  { path, queue }: Incident,
  last: EphemeralHolding,
  options: NarrationOptions,
  usualTopic: IncidentTopic,
): Headline {
  const { nameOf, untilMs, isMoment } = options;
  const { session } = last.ephemeral;
  const who = nameOf(session);
  const waiting = waitingIn(queue.ephemerals).filter(({ mayBeDowngrade }) => !mayBeDowngrade);
  // Any holder can make room in a semaphore.
  const isOwn = (waiter: Ephemeral): boolean => waiter.session === session && waiter.kind !== 'turn';
  const itself = waiting.find(isOwn);
  const otherWaiters = waiting.filter((waiter) => !isOwn(waiter));
  const others = waitText(otherWaiters, options);
  if (itself) {
    const text =
      `${who} has two znodes in line for ${path}: the first holds it, and since ${wallClockTime(itself.fromMs, options)} the second ` +
      `has been waiting for the first.${others} The first may be left over from an attempt that failed, or belong to another thread.`;
    return { text, topic: 'blocked-queue' };
  }
  const topic = waiting.length > 0 ? 'blocked-queue' : usualTopic;
  if (isMoment)
    return { text: `${who} held ${path} when the last snapshot was taken.${others} ${onlySnapshots}`, topic };
  const holds = `${who} ${untilMs === undefined ? 'holds' : 'held'} ${path}${atEnd(options)}.`;
  return { text: `${holds} ${lossesUntilEnd(queue, options)}${heldSince(last, queue, options)}${others}`, topic };
}

/** Says nothing of a holding that may have begun earlier, or have had a break. */
function heldSince({ ephemeral, fromMs }: EphemeralHolding, queue: EphemeralQueue, options: NarrationOptions): string {
  const { logged, untilMs = logged?.toMs } = options;
  if (!logged || fromMs < logged.fromMs || !isComplete(queue, options) || isAfterLogs(options)) return '';
  const heldMs = untilMs! - fromMs;
  if (heldMs < noticeableMs) return '';
  const who = capitalizeName(options.nameOf(ephemeral.session));
  return ` ${who} got it ${formatLongDuration(heldMs)} earlier, at ${wallClockTime(fromMs, options)}.`;
}

function lossesUntilEnd(queue: EphemeralQueue, options: NarrationOptions): string {
  if (isAfterLogs(options)) return notInLogs;
  if (!isComplete(queue, options))
    return hasGap(queue, options) ? 'Part of its history is missing.' : 'No client that kept a trace had lost it.';
  if (options.untilMs === undefined) return `No holder’s session expired${periodText(options)}.`;
  return options.sinceMs === undefined ? 'Nobody had lost it by then.' : `Nobody lost it${periodText(options)}.`;
}

/** More waiters than this are counted, not named. */
const mostNames = 3;

function waitText(waiting: readonly Ephemeral[], options: NarrationOptions): string {
  const [first] = waiting;
  if (!first) return '';
  const since = wallClockTime(first.fromMs, options);
  const who = capitalizeName(options.nameOf(first.session));
  if (waiting.length === 1) return ` ${who} has been waiting for it since ${since}.`;
  const names = waiting.map(({ session }) => options.nameOf(session));
  const all = names.length > mostNames ? `${who} and ${names.length - 1} others` : capitalizeName(formatList(names));
  return ` ${all} have been waiting for it, the first since ${since}.`;
}

/** @returns one znode for each request that is still waiting at the end. */
export function waitingIn(ephemerals: readonly Ephemeral[]): Ephemeral[] {
  return ephemerals.filter(
    ({ toMs, heldFromMs, isDuplicate }) => toMs === undefined && heldFromMs === undefined && !isDuplicate,
  );
}
