import type { EphemeralHolding } from '../../incident/incident.ts';
import type { ServerHistory } from '../../incident/read-history.ts';
import { waitingIn } from '../../incident/calm-sentence.ts';
import type { NamedIncident } from '../../incident/told.ts';

/** What `zootrope open --json` prints. Null: unknown, or not yet. */
export function incidentJson(told: readonly NamedIncident[], read: ServerHistory) {
  const {
    notes,
    asides = [],
    gaps,
    fromMs,
    toMs,
    transactions,
    unconfirmedFromMs,
    outages = [],
    shownMs = (ms: number) => ms,
  } = read;
  const isoOf = (atMs: number) => (Number.isFinite(atMs) ? new Date(shownMs(atMs)).toISOString() : null);
  const stretch = (interval: { fromMs: number; toMs: number }) => ({
    from: isoOf(interval.fromMs),
    to: isoOf(interval.toMs),
  });
  return {
    log: {
      ...stretch({ fromMs, toMs }),
      transactions,
      notes: [...notes, ...asides],
      gaps: gaps.map(stretch),
      restarts: outages.map(stretch),
    },
    ...(unconfirmedFromMs !== undefined && { unconfirmedFrom: isoOf(unconfirmedFromMs) }),
    incidents: told.map(({ incident, nameOf, sentence }) => {
      const { path, purpose, line, holdings, losses } = incident;
      const person = ({ ephemeral: { session } }: EphemeralHolding) => ({ session, name: nameOf(session) });
      return {
        path,
        purpose,
        says: sentence.text,
        lesson: sentence.lesson,
        isWhole: line.isWhole,
        count: line.count,
        losses: losses.map(({ lost, heir }) => ({
          at: isoOf(lost.toMs),
          ...person(lost),
          end: lost.ephemeral.end ?? null,
          deletedBy: lost.ephemeral.removedBy ?? null,
          next: heir ? { ...person(heir), from: isoOf(heir.fromMs) } : null,
        })),
        holdings: holdings.map(({ ephemeral, ...held }) => ({
          session: ephemeral.session,
          name: nameOf(ephemeral.session),
          from: isoOf(held.fromMs),
          to: isoOf(held.toMs),
          end: ephemeral.end ?? null,
          token: ephemeral.token,
          inLineSince: isoOf(ephemeral.fromMs),
          sessionTimeoutMs: ephemeral.timeoutMs ?? null,
          znode: ephemeral.path,
        })),
        waiting: waitingIn(line.ephemerals).map(({ session, fromMs: since, path: znode }) => ({
          session,
          name: nameOf(session),
          since: isoOf(since),
          znode,
        })),
      };
    }),
  };
}
