import type { Arrow, Band, Span } from '../../core/frame/figure/figure.ts';
import type { BandOf, LaneOf, RunView } from '../../core/frame/figure/run.ts';
import { faultIntervals } from '../../core/facts/faults.ts';
import { queueOf } from '../../core/facts/holdings.ts';
import { effectsIn, stepsOf } from '../../core/facts/steps.ts';
import { during, ground, type Look, isIn } from '../../core/frame/figure/spans.ts';
import { textOf } from '../../core/trace/fields.ts';
import { nameOf } from '../../core/text/names.ts';
import { nobodyGetsIt } from '../../core/lanes/bands.ts';
import { beliefs } from '../../core/lanes/beliefs.ts';
import { statesOf, markOf, stopAt } from '../../core/lanes/states.ts';

/** A place that is cleared within this time was never left empty. */
const soonMs = 500;

const gaveUpMs = (run: RunView, who: string) =>
  effectsIn(stepsOf(run.trace, `${who}/lock`), 'failed')[0]?.atMs ?? Infinity;

const elsewhere: Look = {
  ...ground('done', 'back, same session', 'back again'),
  says: 'does other things',
};

/** A client that waits for the lock and gives up, and the state of its connection from then on. */
export function waiter(who: string): LaneOf {
  return (run) => {
    const lane = beliefs(who)(run);
    if (!lane) return undefined;
    const atMs = gaveUpMs(run, who);
    const session = statesOf(run, `${who}/session`);
    const broken = session.filter(({ tone }) => tone === 'doubtful');
    const connected = session.filter(({ tone }) => tone === 'holds');
    const lock = stepsOf(run.trace, `${who}/lock`);
    const away = (['pause', 'kill'] as const).flatMap((type) => faultIntervals(run.trace, type, who));
    const isIdle = ({ fromMs }: Span) =>
      markOf(
        run,
        lock.findLast((step) => step.atMs <= fromMs)!,
      ) === 'idle' && !isIn(away, fromMs);
    const ifGone = (look: Partial<Look>) => (span: Span) => span.fromMs >= atMs && isIdle(span) && look;
    let { spans = [] } = lane;
    spans = during(spans, [{ fromMs: atMs, toMs: Infinity }], (span) => isIdle(span) && { says: 'gave up' });
    spans = during(spans, broken, ifGone({ look: 'thin', tone: 'doubtful' }));
    return {
      ...lane,
      spans: during(spans, connected, ifGone(elsewhere)),
      marks: [...(lane.marks ?? []), stopAt({ atMs })],
      notes: broken.slice(0, 1).map(({ fromMs }) => ({ atMs: fromMs, text: 'connection breaks' })),
    };
  };
}

/** Names the cross of the process that the reader restarts. */
export function withRestart(laneOf: LaneOf): LaneOf {
  return (run) => {
    const lane = laneOf(run);
    if (!lane) return undefined;
    const notes = faultIntervals(run.trace, 'kill', lane.id)
      .filter(({ fromMs }) => fromMs === run.trace.header.knobs['restartedAtMs'])
      .map(({ fromMs }) => ({ atMs: fromMs, text: 'restart' }));
    return notes.length > 0 ? { ...lane, notes: [...(lane.notes ?? []), ...notes] } : lane;
  };
}

/** Nobody gets the lock. That is harm, too, if it only ends because the owner of the empty place is killed. */
export function stuckBehind(who: string, between: [string, string]): BandOf {
  return (lanes, arrows, run) => {
    const killedMs = faultIntervals(run.trace, 'kill', who)[0]?.fromMs ?? Infinity;
    const bands = nobodyGetsIt(between, 'nobody gets the lock', 'stuck')(lanes, arrows, run);
    return bands.map((band): Band => {
      const { fromMs, toMs } = band;
      return fromMs < killedMs && killedMs < toMs ? { ...band, harmsFromMs: fromMs } : band;
    });
  };
}

/** A client's place in line according to ZooKeeper, and each request to delete it. */
export function place(who: string): LaneOf {
  return (run) => {
    const own = queueOf(run.trace).contenders.find(({ participant }) => participant === who);
    if (!own) return undefined;
    const { createdMs: fromMs, deletedMs: toMs } = own;
    const whose = `${nameOf(who)}’s place`;
    const taken: Span = { fromMs, toMs, ...ground('waits', whose, nameOf(who)) };
    const leftMs = gaveUpMs(run, who);
    const empty = leftMs + soonMs < toMs ? [{ fromMs: leftMs, toMs }] : [];
    return {
      id: 'place',
      name: 'ZooKeeper',
      spans: [
        ...during([taken], empty, { ...ground('waits', `${whose}, empty`, 'empty'), look: 'ghost' }),
        { fromMs: toMs, toMs: Infinity, look: 'none', tone: 'done', says: `${whose} is gone` },
      ],
      arrows: deletes(run, who, toMs),
    };
  };
}

/** @param goneMs when the place was deleted. A request sent long before that was lost. */
function deletes(run: RunView, who: string, goneMs: number): Arrow[] {
  const sent = effectsIn(stepsOf(run.trace, `${who}/session`), 'send').filter(
    ({ effect }) => textOf((effect['message'] as { request?: unknown }).request, 'op') === 'delete',
  );
  return sent.map(({ atMs: sentMs }, at): Arrow => {
    const arrow = { from: who, to: 'place', sentMs, tone: 'calls' } as const;
    const hasArrived = goneMs < Math.min(sentMs + soonMs, sent[at + 1]?.atMs ?? Infinity);
    if (hasArrived)
      return {
        ...arrow,
        arrivedMs: Math.max(sentMs, goneMs),
        label: at > 0 ? 'delete, again' : 'delete',
        short: 'delete',
      };
    return { ...arrow, arrivedMs: null, label: 'delete: lost', short: 'lost' };
  });
}
