/** A report's first sentences. Each clause has evidence in the logs, or is marked as a possibility. */
import { gateWords, permitOf, tellFalseBelief } from '../analysis/check/gate-story.ts';
import type { TimeRange } from './ephemeral.ts';
import { longAloneMs, noLossHeadline } from './no-loss-headline.ts';
import type { EphemeralHolding, Incident, PossibleOverlap } from './incident.ts';
import type { Aftermath } from './aftermath.ts';
import { falseBeliefAfter } from './gate-evidence.ts';
import { capitalizeName } from './names.ts';
import { downgradeFlaw, wallClockTime, removerOf, type Headline, type NarrationOptions } from './wording.ts';
import { formatLongDuration } from '../text/duration.ts';
import { capitalize } from '../text/sentence.ts';

export function incidentHeadline(incident: Incident, options: NarrationOptions): Headline {
  const { text, topic } = baseHeadline(incident, options);
  const base = `${capitalizeName(text)}${presumedText(incident)}${assumedText(options)}${sweptText(incident, options)}`;
  const overlap = incident.overlaps.at(-1);
  if (!overlap) return { text: base, topic };
  const downgrade = downgradeText(incident.path, overlap, options);
  return { text: incident.lost ? `${base} ${downgrade}` : `${downgrade} ${base}`, topic };
}

function downgradeText(path: string, overlap: PossibleOverlap, options: NarrationOptions): string {
  const { fromMs, toMs } = overlap;
  const reader = options.nameOf(overlap.reader.session);
  const writer = options.nameOf(overlap.writer.session);
  const who = reader === writer ? `Two threads of ${reader}` : `${capitalizeName(reader)} and ${writer}`;
  const length = toMs === Infinity ? '' : ` for ${formatLongDuration(toMs - fromMs)}`;
  return (
    `${who} may both have held ${path}${length} from ${wallClockTime(fromMs, options)}: ${writer} got the write lock after ` +
    `what looks like ${reader}’s downgrade to a read lock. ${downgradeFlaw} If another thread asked to read, it waited.`
  );
}

function baseHeadline(incident: Incident, options: NarrationOptions): Headline {
  if (!incident.lost) return noLossHeadline(incident, options);
  return incident.purpose === 'list' ? lostRegistration(incident, options) : lostLock(incident, options);
}

function lostRegistration({ path, lost, successor }: Incident, options: NarrationOptions): Headline {
  const by = successor?.ephemeral.session === lost!.ephemeral.session ? 'the same' : 'a new';
  const back = successor
    ? ` It was registered again ${formatLongDuration(successor.fromMs - lost!.toMs)} later, by ${by} session.`
    : '';
  const text = `${options.nameOf(lost!.ephemeral.session)} disappeared from ${path}: ${reasonOf(lost!, options)}.${back}`;
  return { text, topic: 'membership' };
}

function lostLock({ purpose, lost, successor }: Incident, options: NarrationOptions): Headline {
  const { nameOf, aftermath, account } = options;
  const who = nameOf(lost!.ephemeral.session);
  const topic = purpose === 'election' ? 'leadership' : 'overlapping-holders';
  const belief = falseBeliefAfter(account, lost);
  if (belief) {
    const why = capitalize(reasonOf(lost!, options, who));
    const text = `${tellFalseBelief(account, belief)}${lateWorkOf(lost!, successor, options)} ${why}.`;
    return { text, topic: belief.meanwhile.length > 0 ? topic : 'absent-holder' };
  }
  const how = lost!.ephemeral.kind === 'shared' ? 'while holding it as a reader' : 'while holding it';
  const first = `${who} lost ${permitOf(account.gate)} ${how}: ${reasonOf(lost!, options)}.`;
  if (!successor || purpose === 'semaphore')
    return { text: `${first}${workOf(lost!, options)}`, topic: 'absent-holder' };
  const next = nameOf(successor.ephemeral.session);
  const isOther = next !== who;
  const gapMs = successor.fromMs - lost!.toMs;
  const when = gapMs < 10 ? 'at once' : `${formatLongDuration(gapMs)} later`;
  if (!isOther) {
    const again = successor.ephemeral.session === lost!.ephemeral.session ? '' : ', with a new session';
    const text = `${first} ${capitalizeName(next)} got it again ${when}${again}.${workOf(lost!, options)}`;
    return { text, topic: 'absent-holder' };
  }
  const isUnknown = gapMs <= longAloneMs && !knowsAfter(aftermath);
  const doubt = isUnknown ? doubtOf(lost!, who, options) : '';
  return {
    text: `${first} ${capitalizeName(next)} got it ${when}.${doubt}${workOf(lost!, options)}`,
    topic: gapMs > longAloneMs ? 'absent-holder' : topic,
  };
}

/** What a client did while its belief was false, if its log shows any work. */
function lateWorkOf(
  lost: EphemeralHolding,
  successor: EphemeralHolding | undefined,
  options: NarrationOptions,
): string {
  const { nameOf, aftermath } = options;
  const { name, writes, work } = aftermath!;
  const count = writes?.filter((atMs) => successor && atMs >= successor.fromMs).length ?? 0;
  if (count === 0) return writes || work ? workOf(lost, options) : '';
  const { it } = gateWords(options.account.gate.kind);
  return ` ${capitalizeName(name)} wrote ${times(count, aftermath!)} after ${it} had passed to ${nameOf(successor!.ephemeral.session)}.`;
}

/** Whether the client's log shows what it believed after the loss. */
function knowsAfter(aftermath: Aftermath | undefined): boolean {
  if (!aftermath) return false;
  const isSure = !aftermath.isBlind && aftermath.maybeAheadMs === undefined && !aftermath.isOpenEnded;
  return isSure || aftermath.gaveUpMs !== undefined || aftermath.doubtedMs !== undefined;
}

function doubtOf(lost: EphemeralHolding, who: string, options: NarrationOptions): string {
  if (lost.ephemeral.removedBy !== undefined)
    return ` ${capitalizeName(who)} still had its session, and few libraries notice: both may have believed they held it.`;
  return outageBefore(lost, options)
    ? ` If ${who} kept working while disconnected, both believed they held it.`
    : ` If ${who} was still running, both believed they held it.`;
}

/** @param who the owner of the znode or session, unless the sentence has just named it. */
function reasonOf(lost: EphemeralHolding, options: NarrationOptions, who?: string): string {
  const { timeoutMs, end } = lost.ephemeral;
  const [it, its] = who === undefined ? ['it', 'its'] : [who, `${who}’s`];
  if (end === 'removed')
    return `${removerOf(lost.ephemeral)} deleted ${its} znode at ${wallClockTime(lost.toMs, options)}`;
  if (options.isForced) return `a fault ended ${its} session`;
  const outage = outageBefore(lost, options);
  if (outage)
    return (
      `${its} session expired right after ZooKeeper had restarted or changed its leader, and perhaps no client could reach it between ` +
      `${wallClockTime(outage.fromMs, options)} and ${wallClockTime(outage.toMs, options)}`
    );
  const silence = timeoutMs === undefined ? 'its whole session timeout' : formatLongDuration(timeoutMs);
  return `ZooKeeper had not heard from ${it} for ${silence} and ended its session`;
}

/** After an outage, a new leader gives every session its whole timeout once more. */
function outageBefore({ ephemeral, toMs }: EphemeralHolding, { outages }: NarrationOptions): TimeRange | undefined {
  const { timeoutMs = 10_000 } = ephemeral;
  const outage = outages?.findLast((outage) => outage.toMs <= toMs);
  if (!outage || toMs - outage.toMs > 2 * timeoutMs) return undefined;
  return outage.toMs - outage.fromMs > timeoutMs / 3 ? outage : undefined;
}

/** What the client's log shows of its work after the loss. */
function workOf(lost: EphemeralHolding, options: NarrationOptions): string {
  const { aftermath } = options;
  if (!aftermath) return '';
  const { writes, work = [], isBlind, name, maybeAheadMs } = aftermath;
  if (aftermath.gaveUpMs !== undefined)
    return ` By its own log, ${name} had given it up at ${wallClockTime(aftermath.gaveUpMs, options)}.`;
  if (isBlind?.strayMs !== undefined)
    return ` The times in ${name}’s log are ${formatLongDuration(Math.abs(isBlind.strayMs))} off, so they don’t say what it did then.`;
  if (isBlind && maybeAheadMs === undefined) {
    if (isBlind.endsMs === undefined) return ` ${name}’s log does not cover the time of the loss.`;
    return ` ${name}’s log ends before the loss, at ${wallClockTime(isBlind.endsMs, options)}.`;
  }
  if (writes && writes.length > 0) return ` ${name} wrote ${times(writes.length, aftermath)} after losing it.`;
  if (maybeAheadMs !== undefined)
    return ` ${name}’s clock may differ from ZooKeeper’s, so its log doesn’t show whether it worked after the loss.`;
  const first = work.find(({ kind }) => kind === 'mayWrite') ?? work.find(({ kind }) => kind === 'refused') ?? work[0];
  if (first) {
    const quote = `“${first.text.trim().slice(0, 100)}” at ${wallClockTime(first.atMs, options)}`;
    if (first.kind === 'mayWrite') return ` ${name}’s log goes on after the loss, perhaps with writes: ${quote}.`;
    if (first.kind === 'refused') return ` ${name} tried to write after the loss, and failed: ${quote}.`;
    return ` By its own log, ${name} skipped a write after the loss: ${quote}.${writes ? noWriteText(options, aftermath) : ''}`;
  }
  if (!writes) return beliefText(lost, aftermath, options);
  if (aftermath.doubtedMs !== undefined)
    return ` By its own log, ${name} had known since ${wallClockTime(aftermath.doubtedMs, options)} that it might lose it, and no line after the loss is about a write.`;
  return noWriteText(options, aftermath);
}

/** A trace shows until when its client was certain of the lock, but not its writes. */
function beliefText(
  { ephemeral }: EphemeralHolding,
  { name, isOpenEnded }: Aftermath,
  { account }: NarrationOptions,
): string {
  if (isOpenEnded) return '';
  if (ephemeral.endKnownBy === 'owner')
    return ` The trace shows only when ${name} found out, so ${name} may have gone on working after the loss.`;
  // Another client may have found out long after the loss.
  const when = ephemeral.endKnownBy ? 'By the time another client noticed' : 'By then';
  return ` ${when}, ${name} no longer believed that it ${gateWords(account.gate.kind).held}.`;
}

function noWriteText(options: NarrationOptions, { name, seenUntilMs }: Aftermath): string {
  const until = seenUntilMs === undefined ? '' : ` between the loss and ${wallClockTime(seenUntilMs, options)}`;
  return ` ${name}’s log mentions no write${until}.`;
}

function times(count: number, { isCutShort }: Aftermath): string {
  return `${isCutShort ? 'at least ' : ''}${count === 1 ? 'once' : `${count} times`}`;
}

/** A znode that was created in missing transactions shows in the log only when it is deleted. */
function presumedText({ lost, successor, holdings }: Incident): string {
  const named = lost ? [lost, successor] : holdings.filter(({ toMs }) => toMs === Infinity);
  if (!named.some((holding) => holding?.ephemeral.isPresumed)) return '';
  return ' This assumes that the missing transactions hide no client that was ahead in line.';
}

function assumedText({ aftermath }: NarrationOptions): string {
  if (!aftermath?.isAssumed) return '';
  return ` This assumes that ${aftermath.name} had session ${aftermath.session}, as you said; nothing in its log confirms that.`;
}

function sweptText({ path, queue: { sweptMs } }: Incident, options: NarrationOptions): string {
  if (sweptMs === undefined) return '';
  return (
    ` ZooKeeper itself deleted ${path} at ${wallClockTime(sweptMs, options)}, after it had been empty for a while. Until it is created ` +
    'again, creating a znode below it fails with NoNode.'
  );
}
