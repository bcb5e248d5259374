/** In a text's figure, a holder's session that goes silent gets a lane of its own, in place of a countdown under another lane. */
import { strandedOn } from '../../../../analysis/facts/cut-off-servers.ts';
import { sessionHistoryOf } from '../../../../analysis/facts/session-history.ts';
import { sessionsOf } from '../../../../analysis/facts/sessions.ts';
import { emptyLane, type Lane } from '../../../../pictures/timeline/timeline.ts';
import type { RunView } from '../../../../pictures/timeline/run-view.ts';
import { blank, ground, inTurn, laneUntil, type LookChange } from '../../../../pictures/timeline/spans.ts';
import { seenByServer, worthShowing } from '../../../../pictures/timeline/lanes/lock.ts';
import { formatDuration } from '../../../../text/duration.ts';

/** @param lanes their countdowns are all of sessions. */
export function sessionLanes(lanes: readonly Lane[], run: RunView): Lane[] {
  const drawnMs = new Set(lanes.flatMap(({ wedges }) => wedges.map(({ fromMs }) => fromMs)));
  if (drawnMs.size === 0) return [];
  return lanes.flatMap((owner) => {
    const drawn = seenByServer(run, owner.id).filter(({ fromMs }) => drawnMs.has(Math.round(fromMs)));
    return [...new Set(drawn.map(({ session }) => session))].map((session) => sessionLane(run, owner, session));
  });
}

function sessionLane(run: RunView, owner: Lane, session: string): Lane {
  const changes = [...lifeOf(run, owner.id, session), ...silencesOf(run, owner, session)]
    .map((change) => ({ ...change, atMs: Math.round(change.atMs) }))
    .sort((a, b) => a.atMs - b.atMs);
  const sessions = sessionHistoryOf(run.trace, owner.id).map((record) => record.session);
  // A restarted process has a new session before this one ends.
  const isReplaced = sessions
    .slice(sessions.indexOf(session), sessions.lastIndexOf(session))
    .some((id) => id !== session);
  const timeoutMs = sessionsOf(run.trace).leaseMs.get(owner.id)!;
  const details = { qualifier: `of ${run.nameOf(owner.id)}`, settings: [`${formatDuration(timeoutMs)} timeout`] };
  return laneUntil(
    {
      ...emptyLane,
      id: `session/${session}`,
      name: isReplaced ? 'Old session' : 'Session',
      ...details,
      spans: inTurn(changes),
    },
    run.endMs,
  );
}

/** Each heartbeat shows that the session is alive. */
function lifeOf({ trace, instant }: RunView, who: string, session: string): LookChange[] {
  const all = sessionHistoryOf(trace, who);
  const records = all.filter((record) => record.session === session);
  const end = records.find(({ change }) => change === 'expired' || change === 'closed');
  const alive = records
    .filter(({ expiresMs, seq }) => expiresMs !== undefined && seq < (end?.seq ?? Infinity))
    .map(({ atMs }) => ({ atMs, ...ground('holds', 'alive') }));
  if (!end) return alive;
  const expired = { ...ground('done', `expired at ${instant(end.atMs)}`, 'expired'), remark: 'its znode is deleted' };
  if (end.change === 'closed') return [...alive, { atMs: end.atMs, ...blank }];
  const next = all.find(({ change, seq }) => change === 'opened' && seq > end.seq);
  const renewed = next ? [{ atMs: next.atMs, ...ground('holds', 'a new session', 'new') }] : [];
  const nextEnd = all.find((record) => record.session === next?.session && record.expiresMs === undefined);
  return [...alive, { atMs: end.atMs, ...expired }, ...renewed, ...(nextEnd ? [{ atMs: nextEnd.atMs, ...blank }] : [])];
}

/** The timeout counts from the last heartbeat, but the next one is missing only once there is a fault. */
function silencesOf(run: RunView, { id, faults = [], marks }: Lane, session: string): LookChange[] {
  const deaths = marks.filter(({ look }) => look === 'cross');
  const faultsMs = [...faults.map(({ fromMs }) => fromMs), ...deaths.map(({ atMs }) => atMs)].sort((a, b) => a - b);
  // A fault can expire a session between two ordinary heartbeats.
  const leastMs = worthShowing * (sessionsOf(run.trace).leaseMs.get(id) ?? 0);
  return seenByServer(run, id)
    .filter((silence) => silence.session === session && silence.endsMs - silence.fromMs > leastMs)
    .map(({ fromMs, endsMs }) => {
      const cut = strandedOn(run.trace, id, fromMs, endsMs);
      if (cut) {
        const stuck = ground('waits', `heartbeats stop at ${run.whoIs(cut.server)}`, 'not renewed');
        return { ...stuck, atMs: Math.max(fromMs, cut.begins.atMs) };
      }
      return {
        ...ground('waits', 'no heartbeats'),
        remark: 'the timeout runs down',
        atMs: faultsMs.find((atMs) => atMs >= fromMs && atMs < endsMs) ?? fromMs,
      };
    });
}
