import type { Arrow, Band, Mark, Span } from '../../core/pictures/timeline/timeline.ts';
import type { BandOf, LaneOf, RunView } from '../../core/pictures/timeline/run-view.ts';
import { requestsIn, type RequestInterval } from '../../core/analysis/facts/calls.ts';
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import { expiriesOf } from '../../core/analysis/facts/sessions.ts';
import { effectsIn, stepsOf, type Interval } from '../../core/analysis/facts/steps.ts';
import { during, ground, inTurn, isIn, blank, type LookChange } from '../../core/pictures/timeline/spans.ts';
import { silencesOf } from '../../core/pictures/timeline/lanes/lock.ts';
import { crossAt } from '../../core/pictures/timeline/lanes/states.ts';
import { follower, pricesOf, writer, type Price } from './checks.ts';

/** The price in ZooKeeper. Each change goes to Ana, or gets no further than a session without a watch. */
export const price: LaneOf = (run) => {
  const prices = pricesOf(run.trace, writer);
  const notifications = stepsOf(run.trace, follower).filter(({ event }) => event.type === 'notified');
  const unwatched = sessionSpans(run).filter(({ tone }) => tone !== 'holds');
  const missed = prices.slice(1).filter(({ step }) => isIn(unwatched, step.atMs));
  const arrow = (atMs: number): Arrow => ({ from: 'price', to: 'ana', sentMs: atMs, arrivedMs: atMs, tone: 'calls' });
  return {
    id: 'price',
    name: 'The price',
    spans: inTurn(prices.map(({ step, value }) => ({ atMs: step.atMs, ...ground('done', value) }))),
    arrows: [
      ...notifications.map(({ atMs }) => ({ ...arrow(atMs), label: 'watch fires', short: 'fires' })),
      ...missed.map(({ step }) => {
        return { ...arrow(step.atMs), to: 'session', refused: true, label: 'nobody is told', short: 'not told' };
      }),
      // On Ana's own lane, the arrow would land on the note that she's back.
      ...readsOnReturn(run).map(({ step, value }) => {
        return { ...arrow(step.atMs), to: 'session', label: `reads ${value}`, short: 'reads' };
      }),
    ],
  };
};

/** @returns the prices that Ana has read because she has a new session. */
function readsOnReturn(run: RunView): Price[] {
  const moves = stepsOf(run.trace, follower).filter(({ from, to }) => from !== to);
  const known = pricesOf(run.trace, follower);
  return moves
    .filter(({ to }, at) => to === 'following' && moves[at - 1]?.event.type === 'connected')
    .filter(({ event }) => event['id'] === 'read')
    .flatMap((step) => {
      const read = known.findLast((price) => price.step.seq <= step.seq);
      return read ? [{ ...read, step }] : [];
    });
}

/** Ana's sessions, and whether she has a watch in them. */
export const session: LaneOf = (run) => {
  const spans = sessionSpans(run);
  const lives = spans.filter(({ tone }) => tone === 'holds').map((span) => ({ ...span, participant: 'ana' }));
  // A recording doesn't say when ZooKeeper's count ran out.
  const wedges = run.trace.header.vantage === 'client' ? [] : silencesOf(run, lives);
  return { id: 'session', name: 'Her session', spans, wedges };
};

/** A watch that is set this soon is drawn from the start of its session. */
const startupMs = 1000;

function setsWatch({ request, answer }: RequestInterval): boolean {
  const asked = request['request'] as { op: string; watch?: boolean };
  return answer?.event['error'] === null && (asked.watch ?? asked.op === 'addWatch');
}

/** @returns when each of Ana's sessions begins and ends. */
export function sessionLives(run: RunView): Interval[] {
  const opened = effectsIn(stepsOf(run.trace, 'ana/session'), 'connected');
  const firsts = opened.filter(({ effect }, at) => effect['sessionId'] !== opened[at - 1]?.effect['sessionId']);
  return firsts.map(({ atMs, effect }, at) => ({
    fromMs: atMs,
    toMs: Math.min(expiryOf(run, effect['sessionId'], atMs), firsts[at + 1]?.atMs ?? Infinity),
  }));
}

export const expiredAt = (atMs: number): LookChange => ({
  atMs,
  look: 'gap',
  tone: 'done',
  says: 'expired',
  label: 'expired',
});

function sessionSpans(run: RunView): Span[] {
  const watches = requestsIn(stepsOf(run.trace, follower), 'submit', 'replied').filter(setsWatch);
  const changes = sessionLives(run).flatMap(({ fromMs: atMs, toMs: endsMs }, at): LookChange[] => {
    const watchedMs = watches.find(({ toMs }) => toMs >= atMs && toMs < endsMs)?.toMs ?? Infinity;
    const prefix = at === 0 ? '' : 'new, ';
    const life: LookChange[] = [
      { atMs, ...ground('waits', `${prefix}without a watch`, 'no watch') },
      { atMs: watchedMs - atMs < startupMs ? atMs : watchedMs, ...ground('holds', `${prefix}with a watch`, 'watch') },
      expiredAt(endsMs),
    ];
    return life.filter((change) => change.atMs < Infinity);
  });
  return inTurn(changes);
}

/** @returns when ZooKeeper ended a session or, if that is earlier or all that the trace has, when its client gave it up. */
function expiryOf(run: RunView, id: unknown, sinceMs: number): number {
  const ended = expiriesOf(run.trace).find(({ record }) => record.session === id)?.record;
  const known = effectsIn(stepsOf(run.trace, 'ana/session'), 'expired').find(({ atMs }) => atMs > sinceMs);
  return Math.min(ended?.atMs ?? Infinity, known?.atMs ?? Infinity);
}

/** For this long after a change, the notification may still be in flight. */
const newsMs = 100;

/** @returns when Ana's price is an old one, and the notification is overdue. */
function staleIn({ trace }: RunView): Interval[] {
  const reads = pricesOf(trace, follower);
  return pricesOf(trace, writer)
    .slice(1)
    .map(({ step, version }) => {
      const toMs = reads.find((read) => read.version >= version)?.step.atMs ?? Infinity;
      return { fromMs: step.atMs + newsMs, toMs };
    })
    .filter(({ fromMs, toMs }) => toMs > fromMs);
}

/** The price that Ana has in memory. */
export const ana: LaneOf = (run) => {
  const frozen = faultIntervals(run.trace, 'pause', 'ana');
  const killed = faultIntervals(run.trace, 'kill', 'ana');
  const known = pricesOf(run.trace, follower).map(({ step, value }): LookChange => {
    return { atMs: step.atMs, ...ground('holds', `charges ${value}`, value) };
  });
  let spans = during(inTurn(known), staleIn(run), ({ short }) => ({
    look: 'bar',
    wrong: true,
    label: `still charges ${short}`,
    short: `still ${short}`,
    says: `still charges ${short}`,
  }));
  spans = during(spans, frozen, { look: 'hatched', label: 'frozen', says: 'frozen' });
  spans = during(spans, killed, { ...blank, says: 'killed' });
  return { id: 'ana', name: 'Ana', spans, marks: killed.map(({ fromMs }) => crossAt({ atMs: fromMs })) };
};

/** A dot for each order. An old price is amber if Ana catches up, and harm if she never does. */
export const orders: LaneOf = (run) => {
  const stale = staleIn(run);
  const lasting = stale.filter(({ toMs }) => toMs === Infinity);
  const toneAt = (atMs: number) => (isIn(lasting, atMs) ? 'harm' : isIn(stale, atMs) ? 'waits' : 'holds');
  const marks = pricesOf(run.trace, follower, 'uses').map(({ step: { atMs } }): Mark => {
    const says = isIn(stale, atMs) ? 'an order at the old price' : 'an order at the right price';
    return { atMs, look: 'dot', tone: toneAt(atMs), says };
  });
  const changes = marks.map(({ atMs, tone }): LookChange => {
    return { ...blank, atMs, tone, says: tone === 'holds' ? 'at the right price' : 'at the old price' };
  });
  return { id: 'orders', name: 'Orders', spans: inTurn(changes), marks };
};

/** From the first order at the sale's price after the sale, until she catches up. Harm if she never does. */
export const halfPrice: BandOf = (_lanes, _harms, run) => {
  const [, sale] = pricesOf(run.trace, writer);
  const cheap = pricesOf(run.trace, follower, 'uses').filter(({ value }) => value === sale?.value);
  return staleIn(run).flatMap((stale): Band[] => {
    const fromMs = cheap.find(({ step }) => isIn([stale], step.atMs))?.step.atMs;
    if (fromMs === undefined || fromMs >= run.endMs) return [];
    const harm = stale.toMs === Infinity && { harmsFromMs: fromMs };
    return [
      { between: ['ana', 'orders'], ...stale, fromMs, label: 'sold at half price', short: 'half price', ...harm },
    ];
  });
};
