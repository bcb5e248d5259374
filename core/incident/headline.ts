/** What to say first. Each clause is what the ensemble recorded, what a client's own log says, or marked as possible. */
import { calmSentence } from './calm-sentence.ts';
import type { EphemeralHolding, Incident } from './incident.ts';
import type { Late } from './aftermath.ts';
import { capital } from './names.ts';
import { wallClockTime, removerOf, type Headline, type NarrationOptions, type TimeRange } from './wording.ts';
import { formatLongDuration } from '../text/duration.ts';

export function sentenceOf(incident: Incident, telling: NarrationOptions): Headline {
  const { text, lesson } = saying(incident, telling);
  return { text: `${capital(text)}${sweptText(incident, telling)}`, lesson };
}

function saying(incident: Incident, telling: NarrationOptions): Headline {
  if (!incident.lost) return calmSentence(incident, telling);
  return incident.purpose === 'list' ? unlisted(incident, telling) : held(incident, telling);
}

function unlisted({ path, lost, heir }: Incident, telling: NarrationOptions): Headline {
  const by = heir?.ephemeral.session === lost!.ephemeral.session ? 'the same' : 'a new';
  const back = heir
    ? ` It was registered again ${formatLongDuration(heir.fromMs - lost!.toMs)} later, by ${by} session.`
    : '';
  const text = `${telling.nameOf(lost!.ephemeral.session)} disappeared from ${path}: ${reasonOf(lost!, telling)}.${back}`;
  return { text, lesson: 'registration' };
}

function held({ path, purpose, lost, heir }: Incident, telling: NarrationOptions): Headline {
  const { nameOf, late } = telling;
  const who = nameOf(lost!.ephemeral.session);
  const what = purpose === 'semaphore' ? `a lease of ${path}` : path;
  const how = lost!.ephemeral.kind === 'shared' ? 'while holding it as a reader' : 'while holding it';
  const first = `${who} lost ${what} ${how}: ${reasonOf(lost!, telling)}.`;
  if (!heir || purpose === 'semaphore') return { text: `${first}${workOf(late, telling)}`, lesson: 'dead-holder' };
  const next = nameOf(heir.ephemeral.session);
  const isOther = next !== who;
  const bothMs = late && isOther ? Math.min(late.believesUntilMs, heir.toMs) - heir.fromMs : 0;
  const lesson = purpose === 'election' ? 'leader-election' : 'two-holders';
  if (late && bothMs > 0) {
    const count = late.writes?.filter((atMs) => atMs >= heir.fromMs).length ?? 0;
    const harm =
      count > 0
        ? ` ${who} wrote ${times(count)} after it had passed to ${next}.`
        : late.writes || late.work
          ? workOf(late, telling)
          : '';
    const why = capital(reasonOf(lost!, telling, who));
    return { text: `Two clients believed they held ${what} for ${overlapText(bothMs)}.${harm} ${why}.`, lesson };
  }
  const gapMs = heir.fromMs - lost!.toMs;
  const when = gapMs < 10 ? 'at once' : `${formatLongDuration(gapMs)} later`;
  if (!isOther) {
    const again = heir.ephemeral.session === lost!.ephemeral.session ? '' : ', with a new session';
    return {
      text: `${first} ${capital(next)} got it again ${when}${again}.${workOf(late, telling)}`,
      lesson: 'dead-holder',
    };
  }
  const isUnknown = gapMs <= longAloneMs && !knowsAfter(late);
  const doubt = isUnknown ? doubtOf(lost!, who, telling) : '';
  return {
    text: `${first} ${capital(next)} got it ${when}.${doubt}${workOf(late, telling)}`,
    lesson: gapMs > longAloneMs ? 'dead-holder' : lesson,
  };
}

/** A client that stood still for longer is rare, and any other has noticed by then. */
const longAloneMs = 300_000;

/** Whether its own log tells what it took for true when it had lost the lock. */
function knowsAfter(late: Late | undefined): boolean {
  return late !== undefined && (!late.isBlind || late.gaveUpMs !== undefined || late.doubtedMs !== undefined);
}

function doubtOf(lost: EphemeralHolding, who: string, telling: NarrationOptions): string {
  if (lost.ephemeral.end === 'removed')
    return ` ${capital(who)} still had its session, and few libraries notice: both may have believed they held it.`;
  return outageBefore(lost, telling)
    ? ` If ${who} went on without a connection, both believed they held it.`
    : ` If ${who} was still running, both believed they held it.`;
}

/** As the figure has it: in whole seconds from ten on. */
function overlapText(ms: number): string {
  return formatLongDuration(ms < 10_000 ? ms : 1000 * Math.round(ms / 1000));
}

/** @param who whose znode or session it was, unless that has just been said. */
function reasonOf(lost: EphemeralHolding, telling: NarrationOptions, who?: string): string {
  const { timeoutMs, end } = lost.ephemeral;
  const [it, its] = who === undefined ? ['it', 'its'] : [who, `${who}’s`];
  if (end === 'removed')
    return `${removerOf(lost.ephemeral)} deleted ${its} znode at ${wallClockTime(lost.toMs, telling)}`;
  const outage = outageBefore(lost, telling);
  if (outage)
    return (
      `${its} session expired right after ZooKeeper had restarted or changed its leader, and perhaps no client could reach it between ` +
      `${wallClockTime(outage.fromMs, telling)} and ${wallClockTime(outage.toMs, telling)}`
    );
  const silence = timeoutMs === undefined ? 'its whole session timeout' : formatLongDuration(timeoutMs);
  return `ZooKeeper had not heard from ${it} for ${silence} and ended its session`;
}

/** After an outage, a new leader gives every session its whole timeout once more. */
function outageBefore(
  { ephemeral, toMs }: EphemeralHolding,
  { outages = [] }: NarrationOptions,
): TimeRange | undefined {
  const { timeoutMs = 10_000 } = ephemeral;
  const outage = outages.findLast((outage) => outage.toMs <= toMs);
  if (!outage || toMs - outage.toMs > 2 * timeoutMs) return undefined;
  return outage.toMs - outage.fromMs > timeoutMs / 3 ? outage : undefined;
}

/** What its own log says of its work after the loss. */
function workOf(late: Late | undefined, telling: NarrationOptions): string {
  if (!late) return '';
  const { writes, work = [], isBlind, name } = late;
  if (late.gaveUpMs !== undefined)
    return ` By its own log, ${name} had given it up at ${wallClockTime(late.gaveUpMs, telling)}.`;
  if (isBlind?.strayMs !== undefined)
    return ` The times in ${name}’s log are ${formatLongDuration(Math.abs(isBlind.strayMs))} off, so they don’t say what it did then.`;
  if (isBlind) {
    if (isBlind.endsMs === undefined) return ` ${name}’s log does not cover the time of the loss.`;
    return ` ${name}’s log ends before the loss, at ${wallClockTime(isBlind.endsMs, telling)}.`;
  }
  if (writes && writes.length > 0) return ` ${name} wrote ${times(writes.length)} after losing it.`;
  const first = work.find(({ is }) => is === 'mayWrite') ?? work[0];
  if (first) {
    const quote = `“${first.text.trim().slice(0, 100)}” at ${wallClockTime(first.atMs, telling)}`;
    if (first.is === 'mayWrite') return ` ${name}’s log goes on after the loss, perhaps with writes: ${quote}.`;
    if (first.is === 'refused') return ` ${name} tried to write after the loss, and failed: ${quote}.`;
    return ` By its own log, ${name} did not write after the loss: ${quote}.`;
  }
  if (!writes) return ` ${name} had stopped relying on it by then.`;
  if (late.doubtedMs !== undefined)
    return ` By its own log, ${name} knew since ${wallClockTime(late.doubtedMs, telling)} that it might lose it, and no line after the loss is about a write.`;
  const until =
    late.seenUntilMs === undefined ? '' : ` between the loss and ${wallClockTime(late.seenUntilMs, telling)}`;
  return ` ${name}’s log mentions no write${until}.`;
}

function times(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}

function sweptText({ path, line: { sweptMs } }: Incident, telling: NarrationOptions): string {
  if (sweptMs === undefined) return '';
  return (
    ` ZooKeeper itself deleted ${path} at ${wallClockTime(sweptMs, telling)}, when it had been empty for a while. Until somebody makes it ` +
    'again, a create below it fails with NoNode.'
  );
}
