/** One queue in front of a few servers, with random arrivals and several ways to shed load. */

import { queueLength } from '../../../core/lanes/callers.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import { aimd, gradient2, vegas, type LimitRule } from '../../../core/machines/limit/adaptive-limit-rules.ts';
import { arrivalsMachine } from '../../../core/machines/workload/arrivals.ts';
import { adaptiveLimitLayer } from '../../../core/machines/stack/layers.ts';
import { exponential, fixed, longTailed, type Spread } from '../../../core/machines/workload/service-time.ts';
import { stack, type Layer } from '../../../core/machines/stack/stack.ts';
import { workerQueueMachine, type WorkerQueueInput } from '../../../core/machines/tasks/worker-queue.ts';
import { type Scenario, startCue, assembleScenario } from '../../../core/scenario/scenario.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { choice } from '../../kit/knobs.ts';
import { named, networkKnobs, setOf, type SetParts, knobValue, callerOutcomes } from './set.ts';
import { callLanes } from './stacks.ts';

const rules = [aimd, vegas, gradient2];

type Options = Partial<WorkerQueueInput> & { spread: Spread; over?: (queue: Layer) => Layer; deadline?: boolean };

function queued(knobs: Knobs, { over = (queue) => queue, deadline = false, ...options }: Options): Scenario {
  const input = { servers: knobValue(knobs, 'servers'), serviceMs: knobValue(knobs, 'serviceMs'), ...options };
  const queue: Layer = { name: 'queue', machine: workerQueueMachine, input, kind: 'shared', clocked: true };
  const callers = named('caller', 3).map((name) => `${name}/calls`);
  const below = stack('gateway', over(queue), { callsAtOnce: 1000, callers });
  const [top = ''] = Object.keys(below);
  const clients = callers.map((name): Actors => {
    const input = {
      name,
      gapMs: 3000 / knobValue(knobs, 'perSecond'),
      calls: knobValue(knobs, 'calls'),
      spread: exponential,
      ...(deadline && { leftMs: knobValue(knobs, 'leftMs') }),
    };
    return { [name]: { machine: arrivalsMachine, input, wires: { call: [top] } } };
  });
  return assembleScenario({
    actors: { ...(Object.assign({}, ...clients) as Actors), ...below },
    script: callers.map((name) => startCue(100, name)),
    // Everything runs in one process.
    latencyMs: 0,
    endMs: 120_000,
  });
}

const knobs = {
  perSecond: { label: 'Calls per second', unit: '1/s', value: 9, min: 1, max: 100 },
  calls: { label: 'Calls from each of three callers', unit: 'calls', value: 30, min: 1, max: 300 },
  servers: { label: 'Servers', unit: 'servers', value: 1, min: 1, max: 20 },
  serviceMs: { label: 'One call takes, on average', unit: 'ms', value: 100, min: 5, max: 5000, step: 5 },
  room: { label: 'Size of the waiting room', unit: 'calls', value: 4, min: 0, max: 100 },
  rule: choice('Rule of the adaptive limit', ['AIMD', 'Vegas', 'Gradient2']),
  leftMs: { label: 'Deadline of a call', unit: 'ms', value: 400, min: 10, max: 20_000, step: 10 },
};

const variants = {
  fixed: {
    title: 'Equal call times',
    summary: 'Every call takes the same time (an M/D/c queue).',
    scenario: (knobs) => queued(knobs, { spread: fixed }),
  },
  exponential: {
    title: 'Random call times',
    summary: 'Call times vary at random (an M/M/c queue).',
    scenario: (knobs) => queued(knobs, { spread: exponential }),
  },
  'long-tailed': {
    title: 'Long tail',
    summary: 'Most calls are quick, and a few take very long.',
    scenario: (knobs) => queued(knobs, { spread: longTailed }),
  },
  'waiting-room': {
    title: 'Waiting room',
    summary: 'Calls that find it full are turned away.',
    scenario: (knobs) => queued(knobs, { spread: exponential, waitingRoom: knobValue(knobs, 'room') }),
  },
  deadlines: {
    title: 'Deadlines',
    summary: 'Calls that are past their deadline are skipped.',
    scenario: (knobs) => queued(knobs, { spread: exponential, dropsDead: true, deadline: true }),
  },
  shedding: {
    title: 'Shedding',
    summary: 'Calls that could not be answered in time are refused at once.',
    scenario: (knobs) => {
      const rule = { kind: 'fixed', limit: knobValue(knobs, 'servers') } as const;
      const over = (queue: Layer) => adaptiveLimitLayer(queue, { rule, queueLength: 1000, sheds: true });
      return queued(knobs, { spread: exponential, deadline: true, over });
    },
  },
  adaptive: {
    title: 'Adaptive',
    summary: 'A concurrency limit that adjusts itself.',
    scenario: (knobs) => {
      const bounds = { start: 4, min: 1, max: 50, timeoutMs: knobValue(knobs, 'leftMs') };
      const rule = { ...rules[knobValue(knobs, 'rule')], ...bounds } as LimitRule;
      const over = (queue: Layer) => adaptiveLimitLayer(queue, { rule, queueLength: knobValue(knobs, 'room') });
      return queued(knobs, { spread: exponential, over });
    },
  },
} satisfies SetParts['variants'];

/** The earlier edition had unused network knobs, and always used AIMD. */
function earlier(): SetParts['earlier'] {
  const { rule: _, ...others } = knobs;
  const { adaptive, ...rest } = variants;
  const idle = Object.entries(networkKnobs).map(([id, knob]) => [id, { ...knob, isIdle: true }]);
  return {
    knobs: { ...others, ...(Object.fromEntries(idle) as typeof networkKnobs) },
    variants: {
      ...rest,
      aimd: { ...adaptive, title: 'AIMD', scenario: (values) => adaptive.scenario({ ...values, rule: 0 }) },
    },
  };
}

export const queues = setOf({
  id: 'queues',
  title: 'A queue and its servers',
  question: 'Nine calls a second for ten places a second: how long is the line?',
  summary: 'Poisson calls, one queue, a few servers; with a waiting room, deadlines or shedding in front.',
  path: 'Overload',
  outcome: [callerOutcomes],
  figure: { lanes: [queueLength('queue', 'The queue', 'gateway/queue'), ...callLanes] },
  knobs,
  turns: { serviceMs: (serviceMs) => [{ to: 'gateway/queue', event: { type: 'slow', serviceMs } }] },
  variants,
  earlier: earlier(),
});
