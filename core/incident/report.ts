import { timeOfDay } from '../frame/figure/axis.ts';
import { figureNarration } from './drawing.ts';
import { groupBy } from './group-by.ts';
import { type Incident, lastMs } from './incident.ts';
import { knownAt } from './znode-paths.ts';
import type { ServerHistory } from './read-history.ts';
import { formatDayAndTime, formatIsoTime } from './wording.ts';
import type { NamedIncident } from './explain.ts';
import { formatLongDuration } from '../text/duration.ts';

/** What to say where people talk about an incident. All times are in UTC. */
export interface IncidentReport {
  /** The answer. */
  says: string;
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
const mostEvents = 8;
const mostLosses = 8;

export function reportOf(told: NamedIncident, read: ServerHistory): IncidentReport {
  const { incident, headline: sentence } = told;
  return {
    says: sentence.text,
    when: incidentTime(incident, read),
    events: timeline(told, read),
    about: [...sessionsInvolved(told, read), ...causeOf(told), ...productOf(incident), ...asidesOf(read)],
    losses: otherLosses(told, read),
    doubts: doubtsOf(read, incident, toldUntilMs(incident)),
  };
}

/** Until when it matters whether the logs are right. */
function toldUntilMs({ losses }: Incident): number {
  const last = losses.at(-1);
  return last ? Math.max(last.lost.toMs, last.successor?.fromMs ?? 0) : Infinity;
}

/** @returns the report as text, to be pasted. @param why a line that names the lesson. */
export function reportLines({ says, when, events, about, losses, doubts }: IncidentReport, why: string): string[] {
  const timed = events.map(({ time, text }) => `  ${time}  ${text}`);
  return [says, `When: ${when}`, ...timed, ...about, ...losses, ...doubts, why];
}

function timeline(told: NamedIncident, read: ServerHistory): IncidentReport['events'] {
  const { shownMs = (ms: number) => ms } = read;
  const events = figureNarration(told, read).slice(-mostEvents);
  return events.map(({ atMs, text }) => ({ time: timeOfDay(shownMs(atMs)), text }));
}

/** @returns the sessions involved in the incident. The servers’ own logs map them to client addresses. */
export function sessionsInvolved(
  { incident: { lost, successor, holdings }, nameOf }: NamedIncident,
  { addresses }: ServerHistory,
): string[] {
  const about = lost ? [lost, ...(successor ? [successor] : [])] : holdings.slice(-1);
  const known = about.map(({ ephemeral }) => ephemeral.session).filter((session) => session.startsWith('0x'));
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

/** What to know of the files that makes nothing doubtful. */
export function asidesOf({ asides = [] }: ServerHistory): string[] {
  return asides.map((aside) => `${aside}.`);
}

const causes = {
  client: (name: string) => `By its own log, ${name}’s process stood still, so it sent no heartbeats.`,
  ensemble: (name: string) => `By its own log, ${name} was running: the server or the network was silent.`,
};

/** Whose fault it was that ZooKeeper heard nothing. */
function causeOf({ incident: { lost }, aftermath }: NamedIncident): string[] {
  if (!aftermath?.whose || aftermath.whose === 'unknown' || lost?.ephemeral.end !== 'expired') return [];
  return [causes[aftermath.whose](aftermath.name)];
}

function productOf({ path }: Incident): string[] {
  const known = knownAt(path);
  return known ? [`${path} is ${known.is}.`] : [];
}

/** The other times that it was lost, if there are any. */
function otherLosses({ incident, nameOf }: NamedIncident, { shownMs = (ms) => ms }: ServerHistory): string[] {
  const others = incident.losses.filter(({ lost }) => lost !== incident.lost);
  if (others.length === 0) return [];
  const lines = others.slice(-mostLosses).map(({ lost: { ephemeral, toMs } }) => {
    return `  ${formatDayAndTime(shownMs(toMs))}  by ${nameOf(ephemeral.session)}${ephemeral.end === 'removed' ? ', whose znode another client deleted' : ''}`;
  });
  const more = others.length > mostLosses ? `; the last ${mostLosses} times` : '';
  return [`Also lost ${others.length === 1 ? 'once' : `${others.length} times`}${more}:`, ...lines];
}

/** In few words, for a list of places. */
export function shortOutcome({ incident: { lost }, nameOf }: NamedIncident): string {
  return lost ? `lost by ${nameOf(lost.ephemeral.session)}` : 'nobody lost it';
}

/** To the second, in UTC. */
export function incidentTime(incident: Incident, { shownMs = (ms) => ms }: Pick<ServerHistory, 'shownMs'>): string {
  const atMs = lastMs(incident);
  return Number.isFinite(atMs) ? formatDayAndTime(shownMs(atMs)) : 'before these logs';
}

/** Named one by one; the rest are counted. */
const mostGaps = 3;

/** What the logs do not tell, and how to find out, a sentence each. @param toMs how much of them matters. */
export function doubtsOf(
  { notes, gaps, unconfirmedFromMs, source, fromMs, isMoment }: ServerHistory,
  { queue: line, purpose }: Incident,
  toMs: number,
): string[] {
  const doubts = [
    ...notes.map((note) => `${note}.`),
    ...gaps
      .slice(0, mostGaps)
      .map((gap) => `Transactions are missing between ${formatIsoTime(gap.fromMs)} and ${formatIsoTime(gap.toMs)}.`),
  ];
  if (gaps.length > mostGaps) {
    const missingMs = gaps.slice(mostGaps).reduce((sum, gap) => sum + gap.toMs - gap.fromMs, 0);
    doubts.push(`So they are in ${gaps.length - mostGaps} more places, for ${formatLongDuration(missingMs)} in all.`);
  }
  if (isMoment) doubts.push('There are only snapshots: what came before and after is in the transaction logs.');
  if (gaps.length > 0) doubts.push('Another server’s logs, or an older copy, may have them.');
  if (source === 'clients') doubts.push('Clients that kept no trace are not shown.');
  else if (!line.isWhole && purpose !== 'list' && (line.missedAt ?? [0]).includes(0))
    doubts.push(
      `There may have been others at ${line.path}: these logs begin at ${formatIsoTime(fromMs)}, and the snapshot from before that would tell.`,
    );
  if (unconfirmedFromMs !== undefined && unconfirmedFromMs < toMs)
    doubts.push(
      `Changes after ${formatIsoTime(unconfirmedFromMs)} are only in one server’s log and may never have been committed: add the other servers’ logs.`,
    );
  return doubts;
}
