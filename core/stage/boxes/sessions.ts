import { affectedBy, faultRecordsOf } from '../../facts/faults.ts';
import { hangOf, sessionsOf } from '../../facts/sessions.ts';
import { stepsOf } from '../../facts/steps.ts';
import type { StageSession } from '../../frame/stage/stage.ts';
import { instantOf, setValue } from '../../frame/stage/track.ts';
import { textOf } from '../../trace/fields.ts';
import type { RecordOf, Trace } from '../../trace/record.ts';
import type { BoxRole } from '../roles.ts';
import type { Run } from '../run.ts';
import { setValueBetween } from './tracks.ts';
import { sessionEndsOf } from './tree.ts';

/** A client pings after a third of its timeout. After this share of it, the heartbeat is overdue. */
const overdueShare = 0.5;

/** @returns the cards' sessions; none if no session is ever in danger, since their meters would only distract. */
export function sessionsIn({ trace, endMs }: Run, roles: readonly BoxRole[]): StageSession[] {
  const cards = roles.filter(({ kind }) => kind === 'card').map(({ id }) => id);
  const records = trace.records.filter((record) => record.kind === 'session');
  const sessions = cards.flatMap((card) =>
    records.length > 0 ? recordedSessions(trace, records, card, endMs) : provenSessions(trace, card),
  );
  const isHit = faultRecordsOf(trace).some((record) => affectedBy(record).some((who) => cards.includes(who)));
  const isLost = sessions.some(({ isExpired, isLow }) => isExpired ?? isLow.some(([, , low]) => low));
  const hangs = cards.some((card) => hangOf(trace, card));
  return isHit || isLost || hangs ? sessions.sort((a, b) => a.from.seq - b.from.seq) : [];
}

function recordedSessions(
  trace: Trace,
  all: readonly RecordOf<'session'>[],
  owner: string,
  endMs: number,
): StageSession[] {
  const { owners, leaseMs } = sessionsOf(trace);
  const overdueMs = overdueShare * (leaseMs.get(owner) ?? Infinity);
  const ids = [...owners.keys()].filter((id) => owners.get(id) === owner);
  return ids.flatMap((id) => {
    const records = all.filter(({ session }) => session === id);
    const end = records.find(({ change }) => change === 'closed' || change === 'expired');
    const heartbeats = records.filter(({ seq, expiresMs }) => expiresMs !== undefined && seq < (end?.seq ?? Infinity));
    if (!records[0]) return [];
    const session: StageSession = { owner, from: instantOf(records[0]), expiresMs: [], isLow: [] };
    for (const [index, heartbeat] of heartbeats.entries()) {
      setValue(session.expiresMs, heartbeat, heartbeat.expiresMs!);
      setValue(session.isLow, heartbeat, false);
      const lowMs = Math.round(heartbeat.atMs + overdueMs);
      if (lowMs < ((heartbeats[index + 1] ?? end)?.atMs ?? endMs))
        setValueBetween(session.isLow, heartbeat, lowMs, true);
    }
    if (end) session.to = instantOf(end);
    if (end?.change === 'expired') session.isExpired = true;
    return [session];
  });
}

/** In a client's trace, a session lasts until its client hears of its end. */
function provenSessions(trace: Trace, owner: string): StageSession[] {
  const ends = sessionEndsOf(trace).filter(({ participant }) => participant === owner);
  const sessions = new Map<string, StageSession>();
  for (const step of stepsOf(trace, `${owner}/session`)) {
    const id = textOf(
      step.effects.find(({ type }) => type === 'connected'),
      'sessionId',
    );
    if (id !== undefined && !sessions.has(id))
      sessions.set(id, { owner, from: instantOf(step), expiresMs: [], isLow: [] });
  }
  return [...sessions.values()].map((session, index, all) => {
    const next = all[index + 1]?.from;
    const end = ends.find(({ seq }) => seq > session.from.seq && seq <= (next?.seq ?? Infinity));
    // The session of a killed process ends unseen. It is shown until the restarted process has a new one.
    const to = end ?? next;
    return { ...session, ...(to && { to: instantOf(to) }), ...(end?.isExpired && { isExpired: true }) };
  });
}
