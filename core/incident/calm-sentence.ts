/** What to say of a place where nobody is known to have lost anything. */
import type { Ephemeral } from './ephemeral.ts';
import type { EphemeralHolding, Incident } from './incident.ts';
import { capital } from './names.ts';
import { wallClockTime, removerOf, type Headline, type NarrationOptions, dayAndTime } from './wording.ts';
import { formatLongDuration } from '../text/duration.ts';

export function calmSentence(incident: Incident, telling: NarrationOptions): Headline {
  const { purpose, absent, doubtful } = incident;
  if (purpose === 'list') return calmList(incident, telling);
  const maybe = doubtful.at(-1);
  if (maybe) return perhaps(incident, maybe, telling);
  const idle = absent.findLast((holding) => holding.toMs - holding.fromMs >= noticeableMs);
  const { text, lesson } = idle ? nobodyThere(incident, idle, telling) : calm(incident, telling);
  return { text: `${text}${displaced(incident, telling)}`, lesson };
}

/** A waiter whose znode another client has deleted may wait forever. */
function displaced({ line }: Incident, telling: NarrationOptions): string {
  const one = line.ephemerals.findLast(({ end, heldFromMs }) => end === 'removed' && heldFromMs === undefined);
  if (!one) return '';
  const who = telling.nameOf(one.session);
  return ` ${capital(removerOf(one))} deleted the znode with which ${who} was in line, at ${wallClockTime(one.toMs!, telling)}.`;
}

const noticeableMs = 1000;

function perhaps({ path, line }: Incident, { ephemeral, toMs }: EphemeralHolding, telling: NarrationOptions): Headline {
  const who = telling.nameOf(ephemeral.session);
  const end = ephemeral.end === 'removed' ? 'znode was deleted by another client' : 'session expired';
  const before = (line.missedAt ?? [0]).includes(0) ? ': they begin too late' : ', which are not complete';
  const text = `${who}’s ${end} at ${wallClockTime(toMs, telling)} while it was in line for ${path}. Whether it held it is not in these logs${before}.`;
  return { text, lesson: 'dead-holder' };
}

function nobodyThere({ path, holdings }: Incident, idle: EphemeralHolding, telling: NarrationOptions): Headline {
  const { nameOf } = telling;
  const next = holdings.find(({ fromMs }) => fromMs >= idle.toMs);
  const passed = next ? `, and ${nameOf(next.ephemeral.session)} got it` : '';
  const text =
    `Nobody had ${path} for ${formatLongDuration(idle.toMs - idle.fromMs)}: ${nameOf(idle.ephemeral.session)} was next in line, but ` +
    `ZooKeeper had not heard from it since before its turn. At ${wallClockTime(idle.toMs, telling)} its session expired${passed}.`;
  return { text, lesson: 'dead-holder' };
}

function calmList({ path, line }: Incident, { sinceMs }: NarrationOptions): Headline {
  const isKnown = line.isWhole && !line.ephemerals.some(({ end }) => end === 'unseen');
  const since = sinceMs === undefined ? '' : ` after ${dayAndTime(sinceMs)}`;
  return {
    text: `${isKnown ? 'No' : 'As far as these logs tell, no'} session in ${path} expired${since}.`,
    lesson: 'registration',
  };
}

/** Nobody is known to have lost it. */
function calm(incident: Incident, telling: NarrationOptions): Headline {
  const { path, purpose, holdings, line, losses } = incident;
  const { nameOf, sinceMs } = telling;
  const lesson = purpose === 'election' ? 'leader-election' : 'lock-recipe';
  const last = holdings.at(-1);
  const isKnown = line.isWhole && !line.ephemerals.some(({ end }) => end === 'unseen');
  const nobody = isKnown ? 'Nobody' : 'As far as these logs tell, nobody';
  if (!last) return { text: `${nobody} got ${path}.`, lesson };
  if (last.toMs === Infinity) return stillHeld(incident, last, telling, lesson);
  const unseen = holdings.findLast(({ ephemeral }) => ephemeral.end === 'unseen');
  if (unseen) {
    const who = nameOf(unseen.ephemeral.session);
    const text = `${who} held ${path} at ${wallClockTime(unseen.toMs, telling)}. Whether it lost or released it after that is not in these logs: part of its history is missing.`;
    return { text, lesson };
  }
  if (!isKnown) return { text: `${nobody} lost ${path}, but part of its history is missing.`, lesson };
  if (sinceMs !== undefined) {
    const earlier = losses.at(-1)?.lost;
    const before = earlier
      ? ` Before that, ${nameOf(earlier.ephemeral.session)} lost it at ${wallClockTime(earlier.toMs, telling)}.`
      : '';
    return { text: `Nobody lost ${path} after ${dayAndTime(sinceMs)}.${before}`, lesson };
  }
  const isQuiet = !line.ephemerals.some(({ end }) => end === 'expired');
  return { text: `Every holder of ${path} released it; no ${isQuiet ? '' : 'holder’s '}session expired.`, lesson };
}

function stillHeld(
  { path, line, holdings }: Incident,
  last: EphemeralHolding,
  telling: NarrationOptions,
  calmLesson: string,
): Headline {
  const { nameOf, sinceMs, isMoment } = telling;
  const { session } = last.ephemeral;
  const who = nameOf(session);
  const waiting = waitingIn(line.ephemerals);
  const itself = waiting.find((ephemeral) => ephemeral.session === session);
  const others = waitText(
    waiting.filter((ephemeral) => ephemeral.session !== session),
    telling,
  );
  if (itself) {
    const text =
      `${who} has two znodes in line for ${path}: the first holds it, and since ${wallClockTime(itself.fromMs, telling)} the second ` +
      `has been waiting for the first.${others} The first may be left over from an attempt that failed, or belong to another thread.`;
    return { text, lesson: 'orphan-lock' };
  }
  const isKnown = line.isWhole && !holdings.some(({ ephemeral }) => ephemeral.end === 'unseen');
  const since = sinceMs === undefined ? '' : ` after ${dayAndTime(sinceMs)}`;
  const calmly = isKnown ? `No holder’s session expired${since}.` : 'Part of its history is missing.';
  return {
    text: isMoment
      ? `${who} held ${path} when the last snapshot was taken.${others}`
      : `${who} holds ${path} when the log ends. ${calmly}${others}`,
    lesson: waiting.length > 0 ? 'orphan-lock' : calmLesson,
  };
}

/** Nobody reads a longer list. */
const mostNames = 3;

function waitText(waiting: readonly Ephemeral[], telling: NarrationOptions): string {
  const [first] = waiting;
  if (!first) return '';
  const since = wallClockTime(first.fromMs, telling);
  const who = capital(telling.nameOf(first.session));
  if (waiting.length === 1) return ` ${who} has been waiting for it since ${since}.`;
  const names = waiting.slice(0, mostNames).map((ephemeral) => telling.nameOf(ephemeral.session));
  const all =
    waiting.length > mostNames
      ? `${who} and ${waiting.length - 1} others`
      : capital(`${names.slice(0, -1).join(', ')} and ${names.at(-1)}`);
  return ` ${all} have been waiting for it, the first since ${since}.`;
}

/** Who was still waiting at the end. The holder of a lease may still be in the queue for it. */
export function waitingIn(ephemerals: readonly Ephemeral[]): Ephemeral[] {
  const holders = new Set(ephemerals.flatMap((ephemeral) => (isHeld(ephemeral) ? [ephemeral.session] : [])));
  return ephemerals.filter(({ toMs, heldFromMs, kind, session }) => {
    return toMs === undefined && heldFromMs === undefined && !(kind === 'turn' && holders.has(session));
  });
}

function isHeld({ toMs, heldFromMs }: Ephemeral): boolean {
  return toMs === undefined && heldFromMs !== undefined;
}
