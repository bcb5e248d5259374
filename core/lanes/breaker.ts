import type { TraceHeader } from '../trace/record.ts';
import type { Arrow, Lane, Span } from '../frame/figure/figure.ts';
import type { LaneOf, RunView } from '../frame/figure/run.ts';
import { service } from './calls.ts';
import { during, inTurn, isIn, type Look } from '../frame/figure/spans.ts';
import { type StateMark, wordsFor } from '../frame/reading/words.ts';
import { added, type Counts, countsOf, emptyWindow, type Threshold } from '../machines/breaker/window.ts';
import type { BreakerRules } from '../machines/breaker/rules.ts';
import { counted } from '../text/count.ts';
import { breakerLife } from '../facts/breaker.ts';

const looks: Readonly<Record<Switch, Look>> = {
  closed: { look: 'bar', tone: 'holds', says: 'closed' },
  open: { look: 'bar', tone: 'harm', says: 'open' },
  'half-open': { look: 'thin', tone: 'calls', says: 'half-open' },
  'by-hand': { look: 'thin', tone: 'calls', says: 'set by hand' },
};

/** Half-open, it refuses calls while its probes are under way: longer than this, and it does so as an open one does. */
const probeMs = 2000;

/**
 * How a circuit breaker stands, and above it what it counts and how much of that opens it. To refuse calls keeps load off a service
 * that is down, and does harm in front of one that is well.
 *
 * @param countsOf reads what it counts.
 * @param limitMs after which callers of the service give up.
 */
export function breaker(
  name: string,
  countsOf: (breaker: Breaker, header: TraceHeader) => Pick<Lane, 'stairs' | 'counts' | 'limit'>,
  limitMs = 0,
): LaneOf {
  return (run) => {
    const life = breakerOf(run);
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

/** How the switch stands. Where somebody has set it by hand, the state's own words say how. */
export type Switch = 'closed' | 'open' | 'half-open' | 'by-hand';

/** A call that the breaker let through. */
interface Call {
  atMs: number;
  /** Null: never. */
  endedMs: number | null;
  ok: boolean;
}

export interface Breaker {
  moves: readonly { atMs: number; from: Switch; to: Switch }[];
  calls: readonly Call[];
  rejectedMs: readonly number[];
}

export function breakerOf({ trace, words }: RunView): Breaker | null {
  const life = breakerLife(trace);
  const actor = trace.records[life[0]?.seq ?? -1]?.actor;
  if (actor === undefined) return null;
  const calls = new Map<string, Call>();
  for (const { atMs, passed, ended } of life) {
    const call = ended && calls.get(ended.call);
    if (call?.endedMs === null) Object.assign(call, { endedMs: atMs, ok: ended?.ok });
    for (const id of passed) calls.set(id, { atMs, endedMs: null, ok: false });
  }
  const known: Record<string, Switch> = {};
  const switchAt = (state: string) => (known[state] ??= switches[wordsFor(words, actor, state).mark] ?? 'by-hand');
  const states = life.map(({ atMs, from, to }) => ({ atMs, from: switchAt(from), to: switchAt(to) }));
  return {
    moves: states.filter(({ from, to }) => from !== to),
    calls: [...calls.values()],
    rejectedMs: life.flatMap(({ atMs, rejected }) => rejected.map(() => atMs)),
  };
}

/** A closed breaker serves, an open one makes callers wait, and one that is half-open does not know yet. */
const switches: Partial<Record<StateMark, Switch>> = { holds: 'closed', waits: 'open', doubtful: 'half-open' };

/** What a breaker counts while it is closed, by its own rules, and how much of it opens it: failures, or their share of its calls. */
export function countsOfBreaker(
  { calls, moves }: Breaker,
  { window: kind, trips: [trip] }: BreakerRules,
): Pick<Lane, 'stairs' | 'counts' | 'limit'> {
  if (!trip) return { stairs: [] };
  const stairs: Lane['stairs'] = [{ atMs: 0, count: 0 }];
  let [window, state] = [emptyWindow(kind), 'closed'];
  const all = [
    ...calls.flatMap(({ endedMs: atMs, ok }) => (atMs === null ? [] : [{ atMs, ok, to: null }])),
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
  return { stairs, counts, limit: { count: limit, label: `opens at ${counted(limit, counts)}` } };
}

/** Failures, or in percent their share, once there are enough calls to judge by. */
function amountOf(trip: Threshold, { failures, fires, completed }: Counts): number {
  if ('calls' in trip) return failures;
  const volume = trip.outOf === 'fires' ? fires : completed;
  return volume === 0 || volume < trip.minimumVolume ? 0 : Math.floor((100 * failures) / volume);
}
