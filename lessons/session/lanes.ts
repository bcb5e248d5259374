import { amendLane } from '../kit/amend-lane.ts';
import type { Span } from '../../core/pictures/timeline/timeline.ts';
import type { LaneOf, RunView } from '../../core/pictures/timeline/run-view.ts';
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import { sessionRecordsOf } from '../../core/analysis/facts/sessions.ts';
import { effectsIn, stepsOf, type Interval } from '../../core/analysis/facts/steps.ts';
import { during, inTurn, isIn } from '../../core/pictures/timeline/spans.ts';
import { connection, session } from '../../core/pictures/timeline/lanes/session.ts';
import { statesOf } from '../../core/pictures/timeline/lanes/states.ts';
import { owned } from '../../core/pictures/timeline/lanes/lock.ts';
import { listingsOf } from '../../core/analysis/facts/holdings.ts';
import { lossesWhileSending } from './kazoo.ts';

const aNewOne = { look: 'ground', tone: 'holds', label: 'a new one', says: 'alive' } as const;
const isDisconnected = ({ tone }: Span) => tone === 'doubtful';

/** Ana's session, and how much of it is left when her client says Disconnected. */
export const anasSession = amendLane(session('ana', 'Ana’s session'), (lane, run) => {
  const renewed = during(lane.spans, laterSessionsOf(run), aNewOne);
  let spans = inTurn(renewed.map((span) => ({ ...span, atMs: span.fromMs })));
  for (const { leftMs, ...stretch } of remaindersOf(run)) {
    const short = `${Math.max(1, Math.round(leftMs / 1000))} s`;
    const countdown = { tone: 'waits', label: `${short} left`, short } as const;
    spans = during(spans, [stretch], ({ tone }) => tone === 'holds' && countdown);
  }
  return { spans };
});

/** @returns her sessions after the first, whether or not she has an entry in them. */
function laterSessionsOf(run: RunView): Interval[] {
  const counts = sessionRecordsOf(run.trace, 'ana');
  return [...new Set(counts.map((count) => count.session))].slice(1).map((id) => {
    const own = counts.filter((count) => count.session === id);
    return { fromMs: own[0]!.atMs, toMs: own.find(({ expiresMs }) => expiresMs === undefined)?.atMs ?? Infinity };
  });
}

/** @returns from each Disconnected until ZooKeeper hears from Ana again. */
function remaindersOf(run: RunView): (Interval & { leftMs: number })[] {
  const counts = sessionRecordsOf(run.trace, 'ana');
  const disconnections = statesOf(run, 'ana/session').filter(isDisconnected);
  return disconnections.flatMap(({ fromMs }) => {
    const dueMs = counts.findLast(({ atMs }) => atMs <= fromMs)?.expiresMs;
    const toMs = counts.find(({ atMs, expiresMs }) => atMs > fromMs && expiresMs !== undefined)?.atMs ?? Infinity;
    return dueMs === undefined ? [] : [{ fromMs, toMs, leftMs: dueMs - fromMs }];
  });
}

/** Ana's connection, in the words of her log. */
export const ana = amendLane(connection('ana'), (lane, run) => {
  const expiries = effectsIn(stepsOf(run.trace, 'ana/session'), 'expired');
  const spans = lane.spans.map((span): Span => {
    if (isDisconnected(span)) return { label: 'Disconnected', ...span };
    const isExpired = span.look === 'none' && expiries.some(({ atMs }) => isIn([span], atMs));
    return isExpired ? { ...span, look: 'ground', label: 'Expired', says: 'has lost her session' } : span;
  });
  return { spans };
});

const unaware = {
  tone: 'waits',
  wrong: true,
  label: '“connected”, but hears nothing',
  short: 'hears nothing',
} as const;

/** Also marks the part of a cut that her library hasn't noticed. */
export const anaUnderStage = amendLane(ana, ({ spans }, { trace }) => {
  const unnoticed = faultIntervals(trace, 'partition', 'ana').map(({ fromMs, toMs }) => {
    const hangUp = spans.find((span) => span.fromMs >= fromMs && isDisconnected(span));
    return { fromMs, toMs: Math.min(toMs, hangUp?.fromMs ?? Infinity) };
  });
  return { spans: during(spans, unnoticed, ({ tone }) => tone === 'holds' && { ...unaware, says: unaware.short }) };
});

const listed = { label: 'clients find her', short: 'found', says: 'on the list' };
const missing = { look: 'ground', label: 'clients can’t find her', short: 'not found' } as const;

/** Whether clients find Ana on the list. Being off it is harm if it lasts to the end of the run, or if kazoo hides it. */
export const listing: LaneOf = (run) => {
  const listings = listingsOf(run.trace).filter(({ participant }) => participant === 'ana');
  const hidden = lossesWhileSending(run.trace);
  const spans = owned(run, listings, () => listed, 'off the list').map((span): Span => {
    const isHarm = span.toMs === Infinity || hidden.some(({ atMs }) => isIn([span], atMs));
    return span.look === 'gap' ? { ...span, ...missing, tone: isHarm ? 'harm' : 'waits' } : span;
  });
  return { id: 'entry', name: 'Ana’s znode', spans };
};
