import { fieldOf, textOf } from '../trace/fields.ts';
import { participantOf } from '../trace/participant-of.ts';
import type { Wedge } from '../frame/figure/figure.ts';
import type { RunView } from '../frame/figure/run.ts';
import type { Holding } from './holdings.ts';

/** A client pings after a third of its session timeout; a silence longer than this part of it is worth a wedge. */
const worthShowing = 0.5;

/**
 * @returns how ZooKeeper counts while it hears nothing from somebody who has the lock. The count begins with the last
 * message that it got, not with whatever silenced the client, and ends when ZooKeeper ends the session.
 */
export function silencesOf(run: RunView, holdings: readonly Holding[]): Wedge[] {
  return holdings.flatMap((holding) => {
    const { participant, fromMs, toMs } = holding;
    const counts = run.index.header.vantage === 'client' ? seenByClient(run, holding) : seenByServer(run, participant);
    return counts
      .filter(({ fromMs: beginsMs, endsMs }) => endsMs > fromMs && beginsMs < toMs)
      .map(({ fromMs: beginsMs, endsMs, dueMs }): Wedge => {
        const words = { label: 'time left without a heartbeat', short: 'time left' };
        return { fromMs: beginsMs, toMs: dueMs, ...words, ...(endsMs < dueMs && { stoppedMs: endsMs }) };
      });
  });
}

interface Count {
  fromMs: number;
  dueMs: number;
  endsMs: number;
}

function seenByServer({ trace, index, endMs }: RunView, participant: string): Count[] {
  const counts: Count[] = [];
  /** By session: a process that was started again has another than before. */
  const lasts = new Map<string, Count>();
  for (const record of trace.records) {
    if (record.kind !== 'session' || index.sessions.owners.get(record.session) !== participant) continue;
    const last = lasts.get(record.session);
    if (last) last.endsMs = record.atMs;
    if (last && record.change === 'expired') last.dueMs = record.atMs;
    lasts.delete(record.session);
    if (record.expiresMs === undefined) continue;
    const next = { fromMs: record.atMs, dueMs: record.expiresMs, endsMs: endMs };
    lasts.set(record.session, next);
    counts.push(next);
  }
  return counts.filter(({ fromMs, dueMs, endsMs }) => endsMs - fromMs > worthShowing * (dueMs - fromMs));
}

/** All that a client can tell: when a server last answered it, and that somebody else had the lock later. */
function seenByClient({ trace, index, endMs }: RunView, holding: Holding): Count[] {
  const { participant, fromMs, toMs, session } = holding;
  let [sinceMs, current] = [fromMs, session];
  for (const { kind, actor, atMs, ...record } of trace.records) {
    if (kind !== 'arrive' || participantOf(actor) !== participant || atMs >= toMs) continue;
    const message = fieldOf(record, 'message');
    if (session !== undefined && textOf(message, 'type') === 'connected') current = textOf(message, 'sessionId');
    if (textOf(message, 'type') === 'reply' && current === session) sinceMs = atMs;
  }
  const leaseMs = index.sessions.leaseMs.get(participant) ?? Infinity;
  const isLong = toMs < endMs && toMs - sinceMs > worthShowing * leaseMs;
  return isLong ? [{ fromMs: sinceMs, dueMs: toMs, endsMs: toMs }] : [];
}
