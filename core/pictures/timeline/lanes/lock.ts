import { faultIntervals } from '../../../analysis/facts/faults.ts';
import { type Holding, holdingsOf } from '../../../analysis/facts/holdings.ts';
import { fencingNumbersOf } from '../../../analysis/facts/fencing-numbers.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { LaneOf, RunView } from '../run-view.ts';
import type { Span, Wedge } from '../timeline.ts';
import { during, ground, type Look } from '../spans.ts';
import { fieldOf, textOf } from '../../../trace/fields.ts';
import { isObserved } from '../../../analysis/facts/observed.ts';
import { sessionHistoryOf } from '../../../analysis/facts/session-history.ts';
import { sessionsOf } from '../../../analysis/facts/sessions.ts';

/** Who holds the lock. */
export function lock(name: string): LaneOf {
  return (run) => {
    const holdings = holdingsOf(run.trace, run.endMs);
    const spans = lockSpans(run, holdings, fencingNumbersOf(run.trace).during);
    return { id: 'lock', name, spans, wedges: silencesOf(run, holdings) };
  };
}

/** Who leads according to ZooKeeper. */
export const elected: LaneOf = (run) => {
  const holdings = holdingsOf(run.trace, run.endMs);
  const leads = ({ participant }: Holding) =>
    ground('holds', `has ${run.nameOf(participant)} as leader`, run.nameOf(participant));
  const left = (name: string) => ({
    ...ground('holds', `still has ${name} as leader`, `still ${name}`),
    look: 'ghost' as const,
    isTimed: true,
  });
  const spans = owned(run, holdings, leads, 'has no leader', left);
  return { id: 'zookeeper/leader', name: 'ZooKeeper', spans, wedges: silencesOf(run, holdings) };
};

/** The words for a lock or a lease while somebody has it. */
export function heldBy({ nameOf }: RunView, who: string): Look {
  const name = nameOf(who);
  return { ...ground('holds', `${name}’s`), label: `held by ${name}`, short: name, means: 'held' };
}

/** The same, once its holder is dead. */
export function stillHeldBy(name: string): Partial<Look> {
  return {
    label: `still held by ${name}`,
    short: 'still held',
    isTimed: true,
    means: 'still held after the crash',
    says: `still ${name}’s`,
  };
}

/** @param tokenOf the fencing number to show on a holding. */
export function lockSpans(run: RunView, holdings: Holding[], tokenOf?: (of: Holding) => number | undefined): Span[] {
  const held = (holding: Holding) => {
    return { ...heldBy(run, holding.participant), number: tokenOf?.(holding) };
  };
  return owned(run, holdings, held, 'nobody’s', stillHeldBy).map((span) =>
    span.look === 'gap' ? { ...span, label: 'free' } : span,
  );
}

/**
 * Who holds something according to ZooKeeper, whatever clients believe. A killed process keeps it until its session ends.
 *
 * @param lookOf the label and caption of a holding.
 * @param left the same, once its owner is dead.
 * @param free the caption while it has no owner.
 */
export function owned(
  run: RunView,
  holdings: readonly Holding[],
  lookOf: (holding: Holding, at: number) => Partial<Look>,
  free: string,
  left?: (name: string) => Partial<Look>,
): Span[] {
  return holdings.flatMap((holding, at): Span[] => {
    const { participant, fromMs, toMs } = holding;
    const span: Span = { fromMs, toMs, look: 'ground', tone: 'holds', says: '', ...lookOf(holding, at) };
    const deaths = faultIntervals(run.trace, 'kill', participant).filter(
      (death) => left && death.toMs > fromMs && death.fromMs < toMs,
    );
    const ghosts = deaths.slice(0, 1).map((death) => ({ fromMs: death.fromMs, toMs }));
    const gap = { fromMs: toMs, toMs: holdings[at + 1]?.fromMs ?? Infinity };
    return [
      ...during([span], ghosts, { look: 'ghost', ...left?.(run.nameOf(participant)) }),
      { ...gap, look: 'gap', tone: 'done', says: free },
    ];
  });
}

/** A client pings after a third of its session timeout; a silence longer than this fraction of it is drawn. */
export const worthShowing = 0.5;

/**
 * @returns ZooKeeper's countdowns for silent holders. Each starts with the last message that ZooKeeper received, not
 * with the fault, and ends when it expires the session.
 */
export function silencesOf(run: RunView, holdings: readonly Holding[]): Wedge[] {
  const holders = new Set(holdings.map(({ participant }) => participant));
  const hasOnlyClients = run.trace.header.vantage === 'client' && !isObserved(run.trace);
  const byServer = new Map([...holders].map((participant) => [participant, seenByServer(run, participant)]));
  return holdings.flatMap((holding) => {
    const { participant, fromMs, toMs } = holding;
    const counts = hasOnlyClients ? seenByClient(run, holding) : byServer.get(participant)!;
    return counts
      .filter(({ fromMs: beginsMs, endsMs }) => endsMs > fromMs && beginsMs < toMs)
      .map(({ fromMs: beginsMs, endsMs, dueMs }): Wedge => {
        const words = {
          label: 'timeout, from the last heartbeat',
          short: 'session timeout',
          ending: 'session expires',
        };
        return { fromMs: beginsMs, toMs: dueMs, ...words, ...(endsMs < dueMs && { stoppedMs: endsMs }) };
      });
  });
}

interface Countdown {
  fromMs: number;
  dueMs: number;
  endsMs: number;
}

/** @returns the long silences of a participant's sessions. */
export function seenByServer({ trace, endMs }: RunView, participant: string): (Countdown & { session: string })[] {
  const counts: (Countdown & { session: string })[] = [];
  /** By session, because a restarted process has a new one. */
  const lasts = new Map<string, Countdown>();
  for (const record of sessionHistoryOf(trace, participant)) {
    const last = lasts.get(record.session);
    if (last) last.endsMs = record.atMs;
    if (last && record.change === 'expired') last.dueMs = record.atMs;
    lasts.delete(record.session);
    if (record.expiresMs === undefined) continue;
    const endsMs = Math.min(endMs, trace.records.at(-1)!.atMs);
    const next = { fromMs: record.atMs, dueMs: record.expiresMs, endsMs, session: record.session };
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
