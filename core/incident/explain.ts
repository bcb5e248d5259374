/** Puts together what the servers recorded and what clients logged, and says it. */
import type { ClientLog } from './client-log/client-log.ts';
import { type EphemeralHolding, type Incident, incidentsIn, type LockLoss } from './incident.ts';
import {
  type Elsewhere,
  type Aftermath,
  aftermathFromLog,
  aftermathFromTrace,
  type CertaintyLog,
} from './aftermath.ts';
import { type NameOf, clientNamer } from './names.ts';
import type { ServerHistory } from './read-history.ts';
import { incidentHeadline } from './headline.ts';
import type { Headline } from './wording.ts';

/** An incident with the names that its clients have. */
export interface NamedIncident {
  incident: Incident;
  nameOf: NameOf;
  headline: Headline;
  aftermath?: Aftermath;
}

/** A client’s own log or trace, and the sessions that are its own. */
export interface ClientEvidence {
  sessions: ReadonlySet<string>;
  log: ClientLog | CertaintyLog;
}

export interface ExplainOptions {
  /** From the data of znodes, by session. */
  names: ReadonlyMap<string, string>;
  evidence: readonly ClientEvidence[];
  sinceMs?: number | undefined;
}

/** @returns one for each place, the worst first. */
export function explainIncidents(
  read: ServerHistory,
  { names: fromData, evidence, sinceMs }: ExplainOptions,
): NamedIncident[] {
  const incidents = incidentsIn(read.queues).flatMap((incident) => since(incident, sinceMs) ?? []);
  const names = new Map(fromData);
  const logs = new Map<string, ClientEvidence>();
  for (const witness of evidence)
    for (const session of witness.sessions) {
      names.set(session, witness.log.name);
      logs.set(session, witness);
    }
  const nameOf = clientNamer(
    incidents.flatMap(({ queue: line }) => line.ephemerals),
    names,
  );
  const { outages = [], shownMs, isMoment } = read;
  const holds = holdsOf(incidents, logs);
  const told = incidents.map((whole): NamedIncident & { harm: number } => {
    const { aftermath, harm = 0, ...worst } = worstOf(whole, { logs, holds, sinceMs }) ?? {};
    const incident = { ...whole, ...worst };
    const sentence = incidentHeadline(incident, {
      nameOf,
      aftermath,
      outages,
      sinceMs,
      isMoment,
      ...(shownMs && { shownMs }),
    });
    return { incident, nameOf, headline: sentence, harm, ...(aftermath && { aftermath }) };
  });
  // Those in which a client’s log proves harm come first.
  return told.sort((a, b) => b.harm - a.harm);
}

/** Leaves out what had gone before; what was lost then is still known. */
function since(incident: Incident, sinceMs = -Infinity): Incident | undefined {
  if (sinceMs === -Infinity) return incident;
  const isLater = ({ toMs }: { toMs?: number | undefined }) => (toMs ?? Infinity) >= sinceMs;
  const ephemerals = incident.queue.ephemerals.filter(isLater);
  if (ephemerals.length === 0) return undefined;
  const worst = worstLoss(incident.losses.filter(({ lost }) => isLater(lost)));
  const { lost: _lost, successor: _heir, ...rest } = incident;
  return {
    ...rest,
    queue: { ...incident.queue, ephemerals },
    holdings: incident.holdings.filter(isLater),
    absent: incident.absent.filter(isLater),
    doubtful: incident.doubtful.filter(isLater),
    ...worst,
  };
}

function worstLoss(losses: readonly LockLoss[]): LockLoss | undefined {
  return losses.findLast(({ successor }) => successor) ?? losses.at(-1);
}

/** So many are compared with clients' logs, the latest first. */
const mostCompared = 200;

interface Evidence {
  logs: ReadonlyMap<string, ClientEvidence>;
  /** What each client held, anywhere, in order. */
  holds: ReadonlyMap<ClientEvidence, readonly EphemeralHolding[]>;
  sinceMs: number | undefined;
}

function holdsOf(incidents: readonly Incident[], logs: ReadonlyMap<string, ClientEvidence>): Evidence['holds'] {
  const holds = new Map<ClientEvidence, EphemeralHolding[]>();
  for (const { purpose, holdings } of logs.size === 0 ? [] : incidents)
    for (const holding of purpose === 'list' ? [] : holdings) {
      const witness = logs.get(holding.ephemeral.session);
      if (!witness) continue;
      const some = holds.get(witness);
      if (some) some.push(holding);
      else holds.set(witness, [holding]);
    }
  for (const all of holds.values()) all.sort((a, b) => a.fromMs - b.fromMs);
  return holds;
}

/** What a client writes under another lock says nothing of the one that it lost. */
function elsewhere(
  { lost: { ephemeral, toMs }, successor }: LockLoss,
  log: ClientLog,
  holds: readonly EphemeralHolding[] = [],
): Elsewhere {
  // The next holder was waiting meanwhile and writes to the same log: their lines cannot be told apart.
  if (log.isShared && successor && successor.ephemeral.fromMs < toMs && holds.includes(successor))
    return { isBusy: true };
  return {
    againMs: holds.find((hold) => hold.fromMs >= toMs)?.fromMs,
    isBusy: holds.some(
      (hold) => hold.fromMs < toMs && hold.toMs > toMs && hold.ephemeral.session !== ephemeral.session,
    ),
  };
}

/** @returns the loss that did most harm by a client’s own log, or what that log says of the one that the incident has. */
function worstOf({ losses, lost }: Incident, { logs, holds, sinceMs = -Infinity }: Evidence) {
  const compared = losses
    .filter((loss) => loss.lost.toMs >= sinceMs && logs.has(loss.lost.ephemeral.session))
    .slice(-mostCompared)
    .flatMap((loss) => {
      const witness = logs.get(loss.lost.ephemeral.session)!;
      const aftermath =
        'sureUntilMs' in witness.log
          ? aftermathFromTrace(witness.log, loss.lost)
          : aftermathFromLog(witness.log, loss.lost, elsewhere(loss, witness.log, holds.get(witness)));
      return aftermath ? [{ ...loss, aftermath, harm: harmOf(loss, aftermath) }] : [];
    });
  const most = Math.max(...compared.map(({ harm }) => harm));
  return most > 0
    ? compared.findLast(({ harm }) => harm === most)
    : compared.find((candidate) => candidate.lost === lost);
}

/** Writes that came when somebody else held weigh most, then that two believed they held. */
function harmOf({ successor }: LockLoss, { writes = [], believesUntilMs }: Aftermath): number {
  if (!successor) return 0;
  if (writes.some((atMs) => atMs >= successor.fromMs)) return 2;
  return believesUntilMs > successor.fromMs ? 1 : 0;
}
