import type { TraceHeader } from '../../../trace/record.ts';
import type { Arrow, Lane, Span } from '../timeline.ts';
import type { LaneOf } from '../run-view.ts';
import { service } from './calls.ts';
import { during, inTurn, isIn, type Look } from '../spans.ts';
import { added, type Counts, countsOf, emptyWindow, type Threshold } from '../../../machines/breaker/window.ts';
import type { BreakerRules } from '../../../machines/breaker/rules.ts';
import { counted } from '../../../text/count.ts';
import { type BreakerPosition, type Breaker, breakerOf } from '../../../analysis/facts/breaker.ts';

type LaneCount = Pick<Lane, 'stairs' | 'stairsAre' | 'counts' | 'limit'>;

const looks: Readonly<Record<BreakerPosition, Look>> = {
  closed: { look: 'bar', tone: 'holds', says: 'closed', remark: 'lets calls through' },
  open: { look: 'bar', tone: 'harm', says: 'open', isTimed: true, remark: 'refuses every call' },
  'half-open': { look: 'thin', tone: 'calls', says: 'half-open', isTimed: true, remark: 'trial calls' },
  'by-hand': { look: 'thin', tone: 'calls', says: 'set by hand' },
};

/** A half-open breaker refuses calls while its probes are in flight. After this long, it is drawn like an open one. */
const probeMs = 2000;

/**
 * A circuit breaker's state and, above it, what it counts and the threshold at which it opens. Refusing calls protects a
 * service that is down, and is harm in front of a healthy one.
 *
 * @param countsOf reads what it counts.
 * @param limitMs the callers' timeout.
 */
export function breaker(name: string, countsOf: (of: Breaker, header: TraceHeader) => LaneCount, limitMs = 0): LaneOf {
  return (run) => {
    const life = breakerOf(run.trace);
    if (!life) return { id: 'breaker', name };
    const { moves, rejectedMs, calls } = life;
    const states = [{ atMs: 0, to: moves[0]?.from ?? 'closed' }, ...moves];
    const spans = inTurn(states.map(({ atMs, to }) => ({ atMs, ...looks[to] })));
    const isStuck = ({ fromMs, toMs, look }: Span) =>
      look === 'thin' && (rejectedMs.findLast((atMs) => atMs < toMs) ?? 0) - fromMs >= probeMs;
    const stuck = spans.filter(isStuck);
    const refusing = during(spans, stuck, ({ says }) => ({ look: 'bar', tone: 'harm', label: says }));
    const unanswered = calls.filter(({ atMs, endedMs }) => endedMs === null && isIn(stuck, atMs));
    const unwell = service('The service', 'service', limitMs)(run)?.spans?.filter(({ tone }) => tone !== 'holds') ?? [];
    const judged = during(refusing, unwell, ({ tone, says }) => tone === 'harm' && { tone: 'waits', label: says });
    return {
      ...countsOf(life, run.trace.header),
      id: 'breaker',
      name,
      spans: inTurn(judged.map((span) => ({ ...span, atMs: span.fromMs }))),
      arrows: unanswered.map(({ atMs }): Arrow => {
        const words = { label: 'test call: no answer', short: 'no answer' };
        return { from: 'breaker', to: 'service', sentMs: atMs, arrivedMs: atMs, tone: 'calls', ...words };
      }),
    };
  };
}

/** What a closed breaker counts under its rules, failures or their share of the calls, and the threshold. */
export function countsOfBreaker({ calls, moves }: Breaker, { window: kind, trips: [trip] }: BreakerRules): LaneCount {
  if (!trip) return { stairs: [] };
  const stairs: Lane['stairs'] = [{ atMs: 0, count: 0 }];
  let [window, state] = [emptyWindow(kind), 'closed'];
  const all = [
    ...calls.filter(({ endedMs }) => endedMs !== null).map(({ endedMs, ok }) => ({ atMs: endedMs!, ok, to: null })),
    ...moves.map(({ atMs, to }) => ({ atMs, ok: false, to })),
  ];
  for (const { atMs, ok, to } of all.sort((a, b) => a.atMs - b.atMs)) {
    // Calls that were under way when it opened may still end: they change nothing.
    if (to === null && state !== 'closed') continue;
    const call = { fires: 1, completed: 1, failures: ok ? 0 : 1, slow: 0 };
    window = to === null ? added(window, call, atMs) : emptyWindow(kind);
    state = to ?? state;
    const count = amountOf(trip, countsOf(window, atMs));
    if (count !== stairs.at(-1)!.count) stairs.push({ atMs, count });
  }
  const [counts, limit] = 'calls' in trip ? ['failures', trip.calls] : ['% failures', (100 * trip.share) / trip.per];
  return {
    stairs,
    stairsAre: 'calls' in trip ? 'failures counted' : 'share of calls that fail',
    counts,
    limit: { count: limit, label: `opens at ${counted(limit, counts)}` },
  };
}

/** Failures, or in percent their share, once there are enough calls to judge by. */
function amountOf(trip: Threshold, { failures, fires, completed }: Counts): number {
  if ('calls' in trip) return failures;
  const volume = trip.outOf === 'fires' ? fires : completed;
  return volume === 0 || volume < trip.minimumVolume ? 0 : Math.floor((100 * failures) / volume);
}
