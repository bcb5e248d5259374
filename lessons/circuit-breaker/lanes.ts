import type { Model } from '../kit/model.ts';
import type { BreakerRules } from '../../core/machines/breaker/rules.ts';
import type { Knobs } from '../../core/trace/record.ts';
import { breaker, countsOfBreaker } from '../../core/pictures/timeline/lanes/breaker.ts';
import { amendLane } from '../kit/amend-lane.ts';
import type { BandOf, LaneOf } from '../../core/pictures/timeline/run-view.ts';
import { harms } from '../../core/pictures/timeline/lanes/bands.ts';
import { service } from '../../core/pictures/timeline/lanes/calls.ts';
import type { Arrow } from '../../core/pictures/timeline/timeline.ts';
import { type Breaker, periodsIn, breakerOf } from '../../core/analysis/facts/breaker.ts';
import { during, ground, isIn } from '../../core/pictures/timeline/spans.ts';
import { stallsOf } from './two-servers.ts';

/** The service's real health, with a note that explains its first mark. */
export const failingService = amendLane(service('The service'), ({ spans, marks }, { trace }) => {
  const stalls = stallsOf(trace);
  const strays = marks.filter(({ atMs }) => !isIn(stalls, atMs));
  const [first] = strays;
  const stopped = stalls.map(({ fromMs, resumedMs }) => ({ fromMs, toMs: resumedMs }));
  const behind = during(spans, stalls, ground('doubtful', 'server 2 has a backlog', 'backlog'));
  return {
    spans: during(behind, stopped, { ...ground('done', 'server 2 is stalled', 'stalled'), look: 'hatched' }),
    marks: strays,
    ...(first && { notes: [{ atMs: first.atMs, text: 'a call fails' }] }),
  };
});

const recovering = ['recovery', 'outage', 'fallback'];

/** An open period is too narrow for its band's label, so a note on the breaker's lane carries it. */
export function namingRefusals(laneOf: LaneOf): LaneOf {
  return amendLane(laneOf, ({ spans }, run) => {
    const moves = breakerOf(run.trace)?.moves ?? [];
    if (recovering.includes(run.trace.header.variant)) return { arrows: testsIn(moves) };
    const open = periodsIn('open', moves);
    const pauses = spans.filter(({ tone, fromMs }) => tone === 'harm' && isIn(open, fromMs));
    return { notes: pauses.map(({ fromMs }) => ({ atMs: fromMs, text: 'refuses calls' })) };
  });
}

/** A half-open period is too short to see, so its test calls get an arrow, with a label if the result is new. */
function testsIn(moves: Breaker['moves']): Arrow[] {
  const ends = moves.filter(({ from }) => from === 'half-open');
  return ends.map(({ atMs, to }, at): Arrow => {
    const refused = to !== 'closed';
    const short = refused ? 'fails' : 'passes';
    const words = to === ends[at - 1]?.to ? {} : { label: `test ${short}`, short };
    return { from: 'breaker', to: 'service', sentMs: atMs, arrivedMs: atMs, tone: 'calls', refused, ...words };
  });
}

/** A short label would stand beside a pause, where the breaker is closed. Only one that is stuck has room for it. */
export const refusals: BandOf = (lanes, found, run) => {
  const label = recovering.includes(run.trace.header.variant) ? 'still open' : 'refuses calls to a healthy service';
  const short = run.trace.header.variant === 'stuck' ? 'needless refusals' : label;
  return harms(['service', 'breaker'], label, short)(lanes, found, run);
};

/** The figure without notes, for the earlier edition and the playground. */
export function breakerFigure(rulesOf: (variant: string, knobs: Knobs) => BreakerRules): Model['figure'] {
  const lane = breaker('The breaker', (found, { variant, knobs }) => countsOfBreaker(found, rulesOf(variant, knobs)));
  return {
    lanes: [service('The service'), lane],
    bands: [harms(['service', 'breaker'], 'refuses calls to a healthy service', 'needless refusals')],
  };
}
