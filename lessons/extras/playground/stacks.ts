/** All policies in one stack, each switched by a knob: `gate(retry(budget(breaker(bulkhead(timeout(call))))))`. */

import { actorsFor, named } from '../../../core/simulator/cast/groups.ts';
import { flakyService } from '../../../core/simulator/cast/breaker.ts';
import { calls, service } from '../../../core/pictures/timeline/lanes/calls.ts';
import { aimd } from '../../../core/machines/limit/adaptive-limit-rules.ts';
import { breakerCorrected } from '../../../core/machines/breaker/rules.ts';
import * as layers from '../../../core/machines/stack/layers.ts';
import { corrected, transientErrors } from '../../../core/machines/retry/policy.ts';
import { type Layer, stack } from '../../../core/machines/stack/stack.ts';
import { type Cue, type Scenario, startCue } from '../../../core/simulator/scenario/scenario.ts';
import { type Knob, choice, count, ms } from '../../kit/knobs.ts';
import { model } from '../../../core/simulator/cast/zookeeper.ts';
import { serviceKnobs, unwell } from './outage.ts';
import { networkKnobs, setOf, staged, callerOutcomes } from './set.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import { arrivalsMachine } from '../../../core/machines/workload/arrivals.ts';
import { exponential } from '../../../core/machines/workload/service-time.ts';

/** The number of callers, their rate, and how many calls each may have in flight. */
export const callKnobs = {
  callers: count('Callers', 3, { min: 1, max: 12 }, 'callers'),
  perSecond: count('Calls per second, in total', 3, { min: 1, max: 100 }, '1/s'),
  calls: count('Calls per caller', 20, { min: 1, max: 200 }, 'calls'),
  atOnce: count('Concurrent calls per caller', 4, { min: 1, max: 20 }, 'calls'),
};
type CallKnobs = Readonly<Record<keyof typeof callKnobs | keyof typeof networkKnobs, number>>;

/** Lanes for the first three callers. A wait of over two seconds is marked. */
export const callLanes = [1, 2, 3].map((n) => calls(`caller-${n}`, `Caller ${n}`, `caller-${n}/calls`, 2000));

/** Callers with random arrivals, each with its own stack of policies. @param called the actors below the stacks. */
export function stacked(knobs: CallKnobs, layers: () => Layer, called: Actors, script: readonly Cue[] = []): Scenario {
  const names = named('caller', knobs.callers);
  const gapMs = (names.length * 1000) / knobs.perSecond;
  const callers = actorsFor(names, (name) => {
    const calls = `${name}/calls`;
    const below = stack(name, layers(), { callsAtOnce: knobs.atOnce, callers: [calls] });
    const [top = ''] = Object.keys(below);
    const input = { name: calls, gapMs, calls: knobs.calls, spread: exponential };
    return { [calls]: { machine: arrivalsMachine, input, wires: { call: [top] } }, ...below };
  });
  return staged(knobs, {
    actors: { ...callers, ...called },
    script: [...names.map((name, index) => startCue(500 + index * 50, `${name}/calls`)), ...script],
    endMs: 180_000,
  });
}

/** The policies, from the innermost to the outermost. */
const policies: Record<
  string,
  { label: string; value: 0 | 1; over: (below: Layer, timeoutMs: number, servers: number) => Layer }
> = {
  timeout: {
    label: 'Timeout',
    value: 1,
    over: (below, totalMs) => layers.timeoutLayer(below, { totalMs }),
  },
  hedge: {
    label: 'Hedge, after half that',
    value: 0,
    over: (below, timeoutMs) =>
      layers.hedgeLayer(below, { totalCalls: 2, hedgingDelayMs: timeoutMs / 2, hedges: 'everything' }),
  },
  bulkhead: {
    label: 'Bulkhead of two',
    value: 0,
    over: (below) => layers.bulkheadLayer(below, { maxConcurrent: 2, queueLength: 2 }),
  },
  adaptive: {
    label: 'Adaptive limit (AIMD)',
    value: 0,
    over: (below) => layers.adaptiveLimitLayer(below, { rule: aimd }),
  },
  limiter: {
    label: 'Rate limit of two a second',
    value: 0,
    over: (below) => {
      const quota = { kind: 'tokenBucket', capacity: 2, intervalMs: 500 } as const;
      return layers.rateLimitLayer(below, { quota, maxWaitMs: 5000 });
    },
  },
  breaker: {
    label: 'Circuit breaker',
    value: 1,
    over: (below) => layers.breakerLayer(below, breakerCorrected({ minimumCalls: 4, openForMs: 3000 })),
  },
  budget: { label: 'Retry budget', value: 0, over: (below) => layers.retryBudgetLayer(below) },
  retry: {
    label: 'Retry',
    value: 1,
    over: (below) => {
      const retryOn = [...transientErrors, 'broken', 'rejected'];
      return layers.retryLayer(below, { ...corrected, totalCalls: 4, retryOn, whenUnsure: 'always' });
    },
  },
  gate: {
    label: 'Gate: a lock in ZooKeeper',
    value: 0,
    over: (below, _, servers) => layers.gate(below, { path: '/gate', sessionTimeoutMs: 6000, servers }),
  },
};

const switches = Object.fromEntries(
  Object.entries(policies).map(([id, { label, value }]): [string, Knob] => {
    return [id, { ...choice(label, ['no', 'yes']), value }];
  }),
);

const knobs = {
  ...callKnobs,
  callers: { ...callKnobs.callers, max: 6 },
  atOnce: { ...callKnobs.atOnce, value: 2, max: 4 },
  ...switches,
  timeoutMs: ms('Timeout of a call', 1000, { min: 50, max: 20_000, step: 50 }),
  ...serviceKnobs,
  unwellFromMs: { ...serviceKnobs.unwellFromMs, value: 5000 },
  unwellForMs: { ...serviceKnobs.unwellForMs, value: 5000 },
  ...networkKnobs,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

function all(knobs: Knobs, endpoint: 'service' | 'model', servers: number): Scenario {
  const chosen = Object.entries(policies).filter(([id]) => knobs[id as keyof Knobs] === 1);
  const top = () =>
    chosen.reduce((below, [, { over }]) => over(below, knobs.timeoutMs, servers), layers.endpointLayer(endpoint));
  if (endpoint === 'model') return stacked(knobs, top, model({ limit: 2, serviceMs: 400 }));
  return stacked(knobs, top, flakyService(knobs.failing), unwell(knobs));
}

export const stacks = setOf({
  id: 'stacks',
  title: 'A stack of policies',
  question: 'Switch them on one by one. Which of them earns its keep?',
  summary:
    'Callers with any of nine policies on top of each other, before a service that fails or a model that throttles.',
  path: 'Overload',
  outcome: [callerOutcomes],
  figure: { lanes: [service('The service'), ...callLanes] },
  knobs,
  variants: {
    service: {
      title: 'A service',
      summary: 'It fails now and then, and for a while it is not well.',
      scenario: (knobs, { servers }) => all(knobs, 'service', servers),
    },
    model: {
      title: 'A model',
      summary: 'It serves two at once, and throttles the rest.',
      scenario: (knobs, { servers }) => all(knobs, 'model', servers),
    },
  },
});
