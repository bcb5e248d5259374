/** Combines the servers' record with the clients' logs, and gives each incident its headline. */
import { type GateAccount, worstOf } from '../analysis/facts/gate/account.ts';
import { groupBy } from '../collections/group-by.ts';
import { baseName } from '../zk/paths.ts';
import type { ClientLog } from './client-log/client-log.ts';
import { type EphemeralHolding, type Incident, incidentsIn, type LockLoss, worstLoss } from './incident.ts';
import {
  type OtherHoldings,
  type Aftermath,
  aftermathFromLog,
  aftermathFromTrace,
  type CertaintyLog,
  type HistoryLimits,
} from './aftermath.ts';
import type { EphemeralQueue } from './ephemeral.ts';
import { falseBeliefAfter, incidentAccount } from './gate-evidence.ts';
import { type NameOf, clientNamer } from './names.ts';
import type { ServerHistory } from './read-history.ts';
import { incidentHeadline } from './headline.ts';
import { periodOf } from './period.ts';
import type { Headline } from './wording.ts';

/** An incident, with names for its clients. */
export interface NamedIncident {
  incident: Incident;
  nameOf: NameOf;
  headline: Headline;
  aftermath?: Aftermath;
  account: GateAccount;
  /** Part of the time was not read, so a loss may have been missed. */
  isPartial?: boolean;
}

/** A client's log or trace, and the sessions that belong to it. */
export interface ClientEvidence {
  sessions: ReadonlySet<string>;
  log: ClientLog | CertaintyLog;
  /** Those of its sessions for which there is only the user's word. */
  assumed?: readonly string[];
}

export interface ExplainOptions {
  /** From the data of znodes, by session. */
  names: ReadonlyMap<string, string>;
  evidence: readonly ClientEvidence[];
  sinceMs?: number | undefined;
}

/** @returns one for each location, the worst first. */
export function explainIncidents(
  history: ServerHistory,
  { names: fromData, evidence, sinceMs }: ExplainOptions,
): NamedIncident[] {
  const names = new Map(fromData);
  const logs = new Map<string, ClientEvidence>();
  for (const client of evidence)
    for (const session of client.sessions) {
      names.set(session, client.log.name);
      logs.set(session, client);
    }
  const all = incidentsIn(withBeliefs(history.queues, evidence));
  const holds = holdingsByClient(all, logs);
  const found = all.flatMap((whole) => {
    const compared = comparedLosses(whole, { logs, holds, sinceMs, history });
    const { aftermath, harm = 0, ...worst }: Partial<RankedLoss> = lossToTell(whole, compared, sinceMs) ?? {};
    // An overlap that reaches into the period is told from its beginning.
    const recent = since(whole, Math.min(sinceMs ?? -Infinity, worst.lost?.toMs ?? Infinity));
    return recent ? [{ incident: { ...recent, ...worst }, aftermath, harm, whole, compared }] : [];
  });
  const ephemerals = found.flatMap(({ incident }) => incident.queue.ephemerals);
  const apart = clientNamer(ephemerals, names);
  // The sessions in a trace are those of one process, even where they overlap.
  const nameOf: NameOf = (session) => {
    const { log } = logs.get(session) ?? {};
    return log && 'sureUntilMs' in log ? log.name : apart(session);
  };
  const { outages, shownMs, isMoment } = history;
  const period = periodOf(history, sinceMs);
  const isPartial = period.isPartial === true || period.untilMs !== undefined || isMoment;
  const explained = found.map(({ incident, aftermath, harm, whole, compared }): NamedIncident & { harm: number } => {
    const account = incidentAccount(whole, compared, nameOf);
    const options = { nameOf, aftermath, account, outages, ...period, isMoment, shownMs, logged: history };
    const headline = incidentHeadline(incident, options);
    return { incident, nameOf, headline, harm, aftermath, account, isPartial };
  });
  // Those in which a client’s log proves harm come first.
  return explained.sort((a, b) => b.harm - a.harm);
}

/** The servers know when a client's turn came, but only its trace shows whether it found out. */
function withBeliefs(
  queues: readonly EphemeralQueue[],
  evidence: readonly ClientEvidence[],
): readonly EphemeralQueue[] {
  const traced = evidence.flatMap(({ log }) => ('sureUntilMs' in log ? log.ephemerals : []));
  const settled = traced.filter(({ heldFromMs, end }) => heldFromMs !== undefined || end !== undefined);
  const believed = new Map(
    settled.map((own) => [`${own.session} ${baseName(own.path)}`, own.heldFromMs !== undefined]),
  );
  if (believed.size === 0) return queues;
  return queues.map((queue) => ({
    ...queue,
    ephemerals: queue.ephemerals.map((own) => {
      const hasBelieved = believed.get(`${own.session} ${baseName(own.path)}`);
      return hasBelieved === undefined ? own : { ...own, hasBelieved };
    }),
  }));
}

/** Drops what ended before `sinceMs`, except from the list of losses. */
function since(incident: Incident, sinceMs: number): Incident | undefined {
  if (sinceMs === -Infinity) return incident;
  const isLater = ({ toMs }: { toMs?: number | undefined }) => (toMs ?? Infinity) >= sinceMs;
  const ephemerals = incident.queue.ephemerals.filter(isLater);
  if (ephemerals.length === 0) return undefined;
  const worst = worstLoss(incident.losses.filter(({ lost }) => isLater(lost)));
  return {
    ...incident,
    lost: worst?.lost,
    successor: worst?.successor,
    queue: { ...incident.queue, ephemerals },
    holdings: incident.holdings.filter(isLater),
    absent: incident.absent.filter(isLater),
    doubtful: incident.doubtful.filter(isLater),
    overlaps: incident.overlaps.filter(isLater),
  };
}

/** Limitation: only this many of the latest losses are compared with the clients' logs. */
const maxCompared = 200;

interface Evidence {
  logs: ReadonlyMap<string, ClientEvidence>;
  /** Each client's holdings at all locations, in order. */
  holds: ReadonlyMap<ClientEvidence, readonly EphemeralHolding[]>;
  sinceMs: number | undefined;
  history: ServerHistory;
}

function holdingsByClient(incidents: readonly Incident[], logs: Evidence['logs']): Evidence['holds'] {
  const known = incidents
    .flatMap(({ purpose, holdings }) => (purpose === 'list' ? [] : holdings))
    .filter(({ ephemeral }) => logs.has(ephemeral.session))
    .sort((a, b) => a.fromMs - b.fromMs);
  return groupBy(known, ({ ephemeral }) => logs.get(ephemeral.session)!);
}

/** What a client writes under another lock says nothing of the one that it lost. */
function otherHoldings(
  { lost: { ephemeral, toMs }, successor }: LockLoss,
  log: ClientLog,
  holds: readonly EphemeralHolding[] = [],
): OtherHoldings {
  // The next holder was waiting meanwhile and writes to the same log: their lines cannot be told apart.
  if (log.isShared && successor && successor.ephemeral.fromMs < toMs && holds.includes(successor))
    return { isBusy: true };
  const heldThen = holds.filter((hold) => hold.fromMs < toMs && hold.toMs > toMs);
  const isBusy = heldThen.some((hold) => hold.ephemeral.session !== ephemeral.session);
  return { againMs: holds.find((hold) => hold.fromMs >= toMs)?.fromMs, isBusy };
}

function limitsAt({ ephemeral, toMs }: EphemeralHolding, history: ServerHistory): HistoryLimits {
  const { gaps, stoppedAtMs, shownMs = (ms: number) => ms } = history;
  const { openedMs = toMs } = ephemeral;
  return {
    unseenFromMs: gaps.find((gap) => gap.toMs > toMs)?.fromMs ?? stoppedAtMs ?? history.toMs,
    stoppedAtMs,
    wasClockSet: shownMs(toMs) !== toMs || shownMs(openedMs) !== openedMs,
  };
}

interface ComparedLoss extends LockLoss {
  aftermath: Aftermath;
}

type RankedLoss = ComparedLoss & { harm: number };

/** @returns the losses that reach into the period, and whose clients have a log. */
function comparedLosses({ losses }: Incident, evidence: Evidence): ComparedLoss[] {
  const { logs, sinceMs = -Infinity } = evidence;
  return losses
    .filter(({ lost }) => logs.has(lost.ephemeral.session))
    .slice(-maxCompared)
    .flatMap((loss) => compare(loss, evidence) ?? [])
    .filter(({ lost, aftermath }) => Math.max(lost.toMs, aftermath.believesUntilMs) >= sinceMs);
}

/**
 * A write while another client held the lock is worst, and next is any false belief.
 *
 * @returns the most harmful loss, or else the one to report first, if it has a log.
 */
function lossToTell(
  incident: Incident,
  compared: readonly ComparedLoss[],
  sinceMs = -Infinity,
): RankedLoss | undefined {
  const account = incidentAccount(incident, compared, (session) => session);
  const harmful = compared.filter(({ successor, aftermath }) =>
    aftermath.writes?.some((atMs) => successor && atMs >= successor.fromMs),
  );
  const suspects = harmful.length > 0 ? harmful : compared;
  const worst = worstOf(suspects.flatMap(({ lost }) => falseBeliefAfter(account, lost) ?? []));
  const mistaken = worst && suspects.find(({ lost }) => falseBeliefAfter(account, lost) === worst);
  if (mistaken) return { ...mistaken, harm: harmful.length > 0 ? 3 : worst.isOverLimit ? 2 : 1 };
  const first = worstLoss(incident.losses.filter(({ lost }) => lost.toMs >= sinceMs));
  const told = first ? compared.find(({ lost }) => lost === first.lost) : compared.at(-1);
  return told && { ...told, harm: 0 };
}

function compare(loss: LockLoss, { logs, holds, history }: Evidence): ComparedLoss | undefined {
  const { lost, successor } = loss;
  const client = logs.get(lost.ephemeral.session)!;
  const { log, assumed } = client;
  const aftermath =
    'sureUntilMs' in log
      ? aftermathFromTrace(log, lost)
      : aftermathFromLog(log, lost, otherHoldings(loss, log, holds.get(client)), limitsAt(lost, history));
  if (!aftermath) return undefined;
  if (assumed?.includes(aftermath.session)) aftermath.isAssumed = true;
  return { lost, successor, aftermath };
}
