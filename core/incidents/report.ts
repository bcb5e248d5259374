import { groupBy } from '../collections/group-by.ts';
import { eventTimes } from '../pictures/timeline/event-times.ts';
import { figureNarration, involvedIn } from './drawing.ts';
import type { Aftermath } from './aftermath.ts';
import { type Incident, lastMs } from './incident.ts';
import { knownAt } from './znode-paths.ts';
import type { ServerHistory } from './read-history.ts';
import { formatDayAndTime, formatIsoTime, fewNotes } from './wording.ts';
import type { NamedIncident } from './explain.ts';
import { formatLongDuration } from '../text/duration.ts';

/** A summary to paste into a chat or a ticket. All times are in UTC. */
export interface IncidentReport {
  headline: string;
  when: string;
  /** A short timeline. */
  events: { time: string; text: string }[];
  /** Sessions with their clients' addresses, and what a path is for. */
  about: string[];
  /** The other times that it was lost: a heading, and a line each. */
  losses: string[];
  /** What is not known. */
  doubts: string[];
}

/** As many events as fit into a message. */
const maxEvents = 8;
const maxLosses = 8;

export function reportOf(named: NamedIncident, history: ServerHistory): IncidentReport {
  const { incident, headline } = named;
  const { shownMs = (ms: number) => ms } = history;
  const events = latestEvents(figureNarration(named, history), incident);
  const times = eventTimes(
    events.map(({ atMs }) => shownMs(atMs)),
    shownMs(lastMs(incident)),
  );
  return {
    headline: headline.text,
    when: `${incident.lost?.ephemeral.endKnownBy === 'owner' ? 'no later than ' : ''}${incidentTime(incident, history)}`,
    events: events.map(({ text }, at) => ({ time: times[at]!, text })),
    about: [...sessionsInvolved(named, history), ...causeOf(named), ...productOf(incident), ...asidesOf(history)],
    losses: otherLosses(named, history),
    doubts: doubtsOf(history, named, relevantUntilMs(incident)),
  };
}

/** Waiters that come and go must not crowd out the moment at which the present holder got the lock. */
function latestEvents<Event extends { atMs: number }>(events: readonly Event[], { lost, holdings }: Incident): Event[] {
  // A loss is told with only those who were involved in it.
  const latest = events.slice(lost ? -2 * maxEvents : -maxEvents);
  const held = lost ? undefined : holdings.findLast(({ toMs }) => toMs === Infinity);
  const grant = held && events.findLast(({ atMs }) => atMs === held.fromMs);
  return grant && !latest.includes(grant) ? [grant, ...latest.slice(1)] : latest;
}

/** The last moment at which errors in the logs could change the report. */
function relevantUntilMs({ losses }: Incident): number {
  const last = losses.at(-1);
  return last ? Math.max(last.lost.toMs, last.successor?.fromMs ?? 0) : Infinity;
}

/** @returns the report as text, to be pasted. @param why a line that names the lesson. */
export function reportLines({ headline, when, events, about, losses, doubts }: IncidentReport, why: string): string[] {
  const timed = events.map(({ time, text }) => `  ${time}  ${text}`);
  return [headline, `When: ${when}`, ...timed, ...about, ...losses, ...doubts, why];
}

/** @returns the sessions involved in the incident. The servers’ own logs map them to client addresses. */
export function sessionsInvolved(named: NamedIncident, { addresses }: ServerHistory): string[] {
  const {
    incident: { lost, holdings, overlaps },
    nameOf,
  } = named;
  const about = lost ? involvedIn(named) : holdings.slice(-1);
  const overlapping = overlaps.slice(-1).flatMap(({ reader, writer }) => [reader, writer]);
  const known = [...about.map(({ ephemeral }) => ephemeral), ...overlapping]
    .map(({ session }) => session)
    .filter((session) => session.startsWith('0x'));
  const byName = groupBy(new Set(known), nameOf);
  const texts = [...byName].map(([name, sessions]) => {
    const all = sessions.map((session) => {
      const address = addresses?.get(session);
      return address === undefined ? session : `${session} from ${address}`;
    });
    return name.includes(sessions[0]!) ? all.join(', then ') : `${name} is ${all.join(', then ')}`;
  });
  return texts.length > 0 ? [`Sessions: ${texts.join('; ')}.`] : [];
}

/** Notes about the files that cast no doubt on the result. */
export function asidesOf({ asides = [] }: ServerHistory): string[] {
  return fewNotes(asides).map((aside) => `${aside}.`);
}

/** Why ZooKeeper got no heartbeats. */
function causeOf({ incident: { lost }, aftermath }: NamedIncident): string[] {
  if (!aftermath || lost?.ephemeral.end !== 'expired') return [];
  const { name, whose } = aftermath;
  if (whose === 'client') return [`By its own log, ${name}’s process was paused, so it sent no heartbeats.`];
  return whose === 'ensemble' ? [`By its own log, ${name} was running: the server or the network was silent.`] : [];
}

function productOf({ path }: Incident): string[] {
  const known = knownAt(path);
  return known ? [`${path} is ${known.description}.`] : [];
}

function otherLosses({ incident, nameOf }: NamedIncident, { shownMs = (ms) => ms }: ServerHistory): string[] {
  const others = incident.losses.filter(({ lost }) => lost !== incident.lost);
  if (others.length === 0) return [];
  const lines = others.slice(-maxLosses).map(({ lost: { ephemeral, toMs } }) => {
    const deleted = ephemeral.removedBy === undefined ? 'was deleted' : 'another client deleted';
    const how = ephemeral.end === 'removed' ? `, whose znode ${deleted}` : '';
    return `  ${formatDayAndTime(shownMs(toMs))}  by ${nameOf(ephemeral.session)}${how}`;
  });
  const more = others.length > maxLosses ? `; the last ${maxLosses} times` : '';
  return [`Also lost ${others.length === 1 ? 'once' : `${others.length} times`}${more}:`, ...lines];
}

/** A few words, for a list of locations. */
export function shortOutcome({
  incident: { lost, doubtful, queue, overlaps },
  nameOf,
  isPartial,
}: NamedIncident): string {
  if (lost) return `lost by ${nameOf(lost.ephemeral.session)}`;
  if (overlaps.length > 0) return 'a reader and a writer may have overlapped';
  const isKnown = queue.isWhole && !isPartial && doubtful.length === 0;
  return isKnown ? 'nobody lost it' : 'no loss known';
}

/** To the second, in UTC. */
export function incidentTime(incident: Incident, { shownMs = (ms) => ms }: Pick<ServerHistory, 'shownMs'>): string {
  const atMs = lastMs(incident);
  return Number.isFinite(atMs) ? formatDayAndTime(shownMs(atMs)) : 'before these logs';
}

/** This many gaps are listed; the rest are only counted. */
const maxGaps = 3;

/** What the logs don't show and how to find out, a sentence each. @param toMs the end of the period that matters. */
export function doubtsOf(
  { notes, gaps, unconfirmedFromMs, source, fromMs, isMoment, hasCopies }: ServerHistory,
  { incident: { queue, purpose }, aftermath }: NamedIncident,
  toMs: number,
): string[] {
  const doubts = [...fewNotes(notes), ...clockNotes(aftermath)].map((note) => `${note}.`);
  for (const gap of gaps.slice(0, maxGaps))
    doubts.push(`Transactions are missing between ${formatIsoTime(gap.fromMs)} and ${formatIsoTime(gap.toMs)}.`);
  if (gaps.length > maxGaps) {
    const missingMs = gaps.slice(maxGaps).reduce((sum, gap) => sum + gap.toMs - gap.fromMs, 0);
    doubts.push(`There are ${gaps.length - maxGaps} more gaps, of ${formatLongDuration(missingMs)} in all.`);
  }
  if (isMoment)
    doubts.push('There are only snapshots: add the files log.* from version-2/ below the server’s dataLogDir.');
  if (gaps.length > 0) doubts.push('Another server’s logs, or an older copy, may have them.');
  if (source === 'clients' && !queue.isWhole)
    doubts.push('Clients that kept no trace may be missing, and each trace is timed by its own client’s clock.');
  else if (!queue.isWhole && purpose !== 'list' && (queue.missedAt ?? [0]).includes(0))
    doubts.push(
      `There may have been other clients at ${queue.path}: these logs begin at ${formatIsoTime(fromMs)}, so add the snapshot from before then.`,
    );
  if (unconfirmedFromMs !== undefined && unconfirmedFromMs < toMs)
    doubts.push(
      `Changes after ${formatIsoTime(unconfirmedFromMs)} are only in one server’s log and may never have been committed: add the other servers’ logs.` +
        (hasCopies
          ? ' Folders that may be copies from one server count as one; a myid file in each tells them apart.'
          : ''),
    );
  return doubts;
}

/** @returns a sentence about the clock of the client that lost the lock, if it is in doubt. */
export function clockNotes(aftermath: Aftermath | undefined): string[] {
  if (aftermath?.maybeAheadMs === undefined) return [];
  const { name, maybeAheadMs } = aftermath;
  if (maybeAheadMs === Infinity)
    return [`Nothing shows how ${name}’s clock compares with ZooKeeper’s, so none of its writes is counted as late`];
  return [
    `${name}’s clock may be up to ${formatLongDuration(maybeAheadMs)} fast, so only what came after the loss even then is counted, ` +
      'at its earliest time',
  ];
}
