import type { SessionUpdate } from '../../../../../analysis/facts/session-history.ts';
import type { StageSession } from '../../../stage.ts';
import { instantOf } from '../../../track.ts';
import type { Feed, Stream } from '../../../../../trace/feed.ts';
import { numberOf, textOf } from '../../../../../trace/fields.ts';
import { participantOf } from '../../../../../trace/participant-of.ts';
import type { RecordOf } from '../../../../../trace/record.ts';
import { dropForecasts, forecast, oncePerFeed, openList, picked, put } from '../../open-tracks.ts';
import type { BoxRole } from '../../roles.ts';

/** A client pings after a third of its timeout. After this share of it, the heartbeat is overdue. */
const overdueShare = 0.5;

interface SessionGrant {
  id: string;
  owner: string;
  timeoutMs: number;
}

/** The ensemble's records name only sessions. Whose they are shows when a server answers the client. */
function sessionGrantsOf(feed: Feed): Stream<SessionGrant> {
  return picked(feed.records('send'), ({ to, message }) => {
    const id = message.type === 'connected' ? textOf(message, 'sessionId') : undefined;
    return id === undefined
      ? undefined
      : { id, owner: participantOf(to), timeoutMs: numberOf(message, 'timeoutMs') ?? 0 };
  });
}

export function endsSession({ change }: SessionUpdate): boolean {
  return change === 'closed' || change === 'expired';
}

/** The participant, by the id of a session that hasn't ended. */
export const sessionOwnersOf = oncePerFeed((feed): ReadonlyMap<string, string> => {
  const owners = new Map<string, string>();
  sessionGrantsOf(feed).forEach(({ id, owner }) => owners.set(id, owner));
  feed.records('session').forEach((record) => endsSession(record) && owners.delete(record.session));
  return owners;
});

/** @returns the cards' sessions. */
export function sessionsIn(feed: Feed, roles: readonly BoxRole[]): StageSession[] {
  const sessions = openList<StageSession>(feed, ({ expiresMs, isLow }) => [expiresMs, isLow]);
  const open = new Map<string, { session: StageSession; timeoutMs: number }>();
  /** The records of sessions whose owners aren't known yet. */
  const early = new Map<string, RecordOf<'session'>[]>();
  const follow = (record: RecordOf<'session'>) => {
    const own = open.get(record.session);
    if (own) applyRecord(own.session, record, own.timeoutMs);
    if (endsSession(record)) for (const table of [open, early]) table.delete(record.session);
  };
  feed.records('session').forEach((record) => {
    if (record.change === 'opened' && !open.has(record.session))
      early.set(record.session, early.get(record.session) ?? []);
    early.get(record.session)?.push(record);
    follow(record);
  });
  sessionGrantsOf(feed).forEach(({ id, owner, timeoutMs }) => {
    const records = early.get(id);
    early.delete(id);
    if (!records || !roles.some((role) => role.kind === 'card' && role.id === owner)) return;
    const session: StageSession = { owner, from: instantOf(records[0]!), expiresMs: [], isLow: [] };
    sessions.push(session);
    open.set(id, { session, timeoutMs });
    records.forEach(follow);
  });
  return sessions;
}

export function applyRecord(session: StageSession, record: SessionUpdate, timeoutMs: number): void {
  if (endsSession(record)) {
    dropForecasts(session.isLow, record.atMs);
    session.to = instantOf(record);
    if (record.change === 'expired') session.isExpired = true;
  } else if (record.expiresMs !== undefined) {
    put(session.expiresMs, record, Math.min(record.expiresMs, record.atMs + timeoutMs));
    put(session.isLow, record, false);
    forecast(session.isLow, record, Math.round(record.atMs + overdueShare * timeoutMs), true);
  }
}
