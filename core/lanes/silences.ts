import { fieldOf, textOf } from '../trace/fields.ts';
import { participantOf } from '../trace/participant-of.ts';
import type { Wedge } from '../frame/figure/figure.ts';
import type { RunView } from '../frame/figure/run.ts';
import type { Holding } from '../facts/holdings.ts';
import { sessionRecordsOf, sessionsOf } from '../facts/sessions.ts';

/** A client pings after a third of its session timeout; a silence longer than this fraction of it is drawn. */
const worthShowing = 0.5;

/**
 * @returns ZooKeeper's countdowns for silent holders. Each starts with the last message that ZooKeeper received, not
 * with the fault, and ends when it expires the session.
 */
export function silencesOf(run: RunView, holdings: readonly Holding[]): Wedge[] {
  return holdings.flatMap((holding) => {
    const { participant, fromMs, toMs } = holding;
    const counts = run.trace.header.vantage === 'client' ? seenByClient(run, holding) : seenByServer(run, participant);
    return counts
      .filter(({ fromMs: beginsMs, endsMs }) => endsMs > fromMs && beginsMs < toMs)
      .map(({ fromMs: beginsMs, endsMs, dueMs }): Wedge => {
        const words = { label: 'time left without a heartbeat', short: 'time left' };
        return { fromMs: beginsMs, toMs: dueMs, ...words, ...(endsMs < dueMs && { stoppedMs: endsMs }) };
      });
  });
}

interface Countdown {
  fromMs: number;
  dueMs: number;
  endsMs: number;
}

function seenByServer({ trace, endMs }: RunView, participant: string): Countdown[] {
  const counts: Countdown[] = [];
  /** By session, because a restarted process has a new one. */
  const lasts = new Map<string, Countdown>();
  for (const record of sessionRecordsOf(trace, participant)) {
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

/** A client's trace shows only when a server last answered it, and that another client had the lock later. */
function seenByClient({ trace, endMs }: RunView, holding: Holding): Countdown[] {
  const { participant, fromMs, toMs, session } = holding;
  let [sinceMs, current] = [fromMs, session];
  for (const { kind, actor, atMs, ...record } of trace.records) {
    if (kind !== 'arrive' || participantOf(actor) !== participant || atMs >= toMs) continue;
    const message = fieldOf(record, 'message');
    if (session !== undefined && textOf(message, 'type') === 'connected') current = textOf(message, 'sessionId');
    if (textOf(message, 'type') === 'reply' && current === session) sinceMs = atMs;
  }
  const leaseMs = sessionsOf(trace).leaseMs.get(participant) ?? Infinity;
  const isLong = toMs < endMs && toMs - sinceMs > worthShowing * leaseMs;
  return isLong ? [{ fromMs: sinceMs, dueMs: toMs, endsMs: toMs }] : [];
}
