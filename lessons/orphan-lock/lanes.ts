import { amendLane } from '../kit/amend-lane.ts';
import type { Arrow, Span } from '../../core/pictures/timeline/timeline.ts';
import type { LaneOf, RunView } from '../../core/pictures/timeline/run-view.ts';
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import { queueOf } from '../../core/analysis/facts/holdings.ts';
import { placesOf, recoveryOf } from '../../core/analysis/facts/lock-queue.ts';
import { effectsIn, stepsOf } from '../../core/analysis/facts/steps.ts';
import { during, ground, inTurn, type Look, isIn } from '../../core/pictures/timeline/spans.ts';
import { textOf, fieldOf } from '../../core/trace/fields.ts';
import { nobodyGetsIt } from '../../core/pictures/timeline/lanes/bands.ts';
import { beliefs } from '../../core/pictures/timeline/lanes/beliefs.ts';
import { statesOf, markOf, stopAt } from '../../core/pictures/timeline/lanes/states.ts';

/** A place that is cleared within this time was never left empty. */
const soonMs = 500;

const gaveUpMs = ({ trace }: RunView) => effectsIn(stepsOf(trace, 'bo/lock'), 'failed')[0]?.atMs ?? Infinity;

const elsewhere: Look = { ...ground('done', 'back, same session', 'back again'), says: 'does other things' };

/** Bo waits for the lock and gives up. From then on, his lane shows the state of his connection. */
export const waiter = amendLane(beliefs('bo'), ({ spans, marks }, run) => {
  const atMs = gaveUpMs(run);
  const session = statesOf(run, 'bo/session');
  const broken = session.filter(({ tone }) => tone === 'doubtful');
  const connected = session.filter(({ tone }) => tone === 'holds');
  const stepAt = (atMs: number) => stepsOf(run.trace, 'bo/lock').findLast((step) => step.atMs <= atMs)!;
  const away = (['pause', 'kill'] as const).flatMap((type) => faultIntervals(run.trace, type, 'bo'));
  const isIdle = ({ fromMs }: Span) => markOf(run, stepAt(fromMs)) === 'idle' && !isIn(away, fromMs);
  const ifGone = (look: Partial<Look>) => (span: Span) => span.fromMs >= atMs && isIdle(span) && look;
  spans = during(spans, [{ fromMs: atMs, toMs: Infinity }], (span) => isIdle(span) && { says: 'gave up' });
  spans = during(spans, broken, ifGone({ look: 'thin', tone: 'doubtful' }));
  return {
    spans: during(spans, connected, ifGone(elsewhere)),
    marks: [...marks, stopAt({ atMs })],
    notes: broken.slice(0, 1).map(({ fromMs }) => ({ atMs: fromMs, text: 'connection breaks' })),
  };
});

/** Names the cross of the process that the reader restarts. */
export function withRestart(laneOf: LaneOf): LaneOf {
  return amendLane(laneOf, ({ id, notes = [] }, { trace }) => {
    const restarts = faultIntervals(trace, 'kill', id)
      .filter(({ fromMs }) => fromMs === trace.header.knobs['restartedAtMs'])
      .map(({ fromMs }) => ({ atMs: fromMs, text: 'restart' }));
    return restarts.length > 0 ? { notes: [...notes, ...restarts] } : {};
  });
}

export const stuck = nobodyGetsIt(['place', 'cleo'], 'nobody gets the lock', 'stuck');

/** Bo's place in line according to ZooKeeper, each request to delete it, and his lost heartbeats. */
export const place: LaneOf = (run) => {
  const own = queueOf(run.trace).contenders.find(({ participant }) => participant === 'bo');
  if (!own) return undefined;
  const { createdMs: fromMs, deletedMs: toMs } = own;
  const taken: Span = { fromMs, toMs, ...ground('waits', 'Bo’s znode', 'Bo') };
  const leftMs = gaveUpMs(run);
  const empty = leftMs + soonMs < toMs ? [{ fromMs: leftMs, toMs }] : [];
  return {
    id: 'place',
    name: 'ZooKeeper',
    spans: [
      ...during([taken], empty, { ...ground('waits', 'Bo’s znode, left behind', 'left behind'), look: 'ghost' }),
      { fromMs: toMs, toMs: Infinity, look: 'none', tone: 'done', says: 'Bo’s znode is gone' },
    ],
    arrows: [...deletes(run, toMs), ...lostHeartbeats(run)],
  };
};

/** Under the stage: when Bo leaves, and that he keeps running. */
export const bosWait = amendLane(waiter, ({ spans }, run) => {
  const leftMs = gaveUpMs(run);
  const askedMs = spans.find(({ look }) => look !== 'none')?.fromMs ?? Infinity;
  if (leftMs === Infinity) return {};
  const turns = [
    { atMs: askedMs, ...ground('waits', 'waits'), look: 'thin' as const },
    { atMs: leftMs, ...ground('done', 'gave up, and keeps running', 'gave up') },
  ];
  return { spans: inTurn(turns), marks: [] };
});

/** Under the stage: when the znode that Bo has left behind gets the lock, and while he doesn't know of it. */
export const bosZnode = amendLane(place, ({ spans }, { trace }) => {
  const [first, own] = queueOf(trace).contenders;
  const blocking = ground(own?.deletedMs === Infinity ? 'harm' : 'waits', 'holds the lock for nobody', 'holds it');
  const named = spans.map((span): Span => {
    if (span.look === 'none') return span;
    const label = span.look === 'ghost' ? 'left behind' : 'in line';
    return { ...span, ...ground('waits', label, label), look: span.look };
  });
  const atFront = [{ fromMs: first!.deletedMs, toMs: Infinity }];
  const { path } = placesOf(trace).find(({ who }) => who === 'bo') ?? {};
  const found = path === undefined ? undefined : recoveryOf(trace, 'bo', path);
  const unclaimed = found ? [{ fromMs: own!.createdMs, toMs: found.atMs }] : [];
  const known = during(named, unclaimed, ground('doubtful', 'an orphan', 'orphan'));
  return { name: 'Bo’s znode', spans: during(known, atFront, ({ look }) => look === 'ghost' && blocking) };
});

function lostHeartbeats({ trace: { records } }: RunView): Arrow[] {
  return records.flatMap((record): Arrow[] => {
    const sent = record.kind === 'lost' ? records[record.cause ?? -1] : undefined;
    if (sent?.kind !== 'send' || sent.actor !== 'bo/session' || textOf(sent.message['request'], 'op') !== 'ping')
      return [];
    const words = { label: 'heartbeat: lost', short: 'lost' };
    return [{ from: 'bo', to: 'place', sentMs: sent.atMs, arrivedMs: null, tone: 'calls', ...words }];
  });
}

/** @param goneMs when the place was deleted. A request sent long before that was lost. */
function deletes(run: RunView, goneMs: number): Arrow[] {
  const sent = effectsIn(stepsOf(run.trace, 'bo/session'), 'send').filter(
    ({ effect }) => textOf(fieldOf(effect['message'], 'request'), 'op') === 'delete',
  );
  return sent.map(({ atMs: sentMs }, at): Arrow => {
    const arrow = { from: 'bo', to: 'place', sentMs, tone: 'calls' } as const;
    const hasArrived = goneMs < Math.min(sentMs + soonMs, sent[at + 1]?.atMs ?? Infinity);
    if (!hasArrived) return { ...arrow, arrivedMs: null, label: 'delete: lost', short: 'lost' };
    const label = at > 0 ? 'delete, again' : 'delete';
    return { ...arrow, arrivedMs: Math.max(sentMs, goneMs), label, short: 'delete' };
  });
}
