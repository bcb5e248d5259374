/** One queue in front of a few servers, with random arrivals and several ways to shed load. */

import { actorsFor, named } from '../../../core/simulator/cast/groups.ts';
import { queueLength } from '../../../core/pictures/timeline/lanes/callers.ts';
import { aimd, gradient2, vegas, type LimitRule } from '../../../core/machines/limit/adaptive-limit-rules.ts';
import { arrivalsMachine } from '../../../core/machines/workload/arrivals.ts';
import { adaptiveLimitLayer } from '../../../core/machines/stack/layers.ts';
import { exponential, fixed, longTailed, type Spread } from '../../../core/machines/workload/service-time.ts';
import { stack, type Layer } from '../../../core/machines/stack/stack.ts';
import { workerQueueMachine, type WorkerQueueInput } from '../../../core/machines/tasks/worker-queue.ts';
import { type Scenario, startCue, assembleScenario } from '../../../core/simulator/scenario/scenario.ts';
import { choice, count, ms } from '../../kit/knobs.ts';
import { networkKnobs, setOf, type SetParts, callerOutcomes, type PlaygroundSet } from './set.ts';
import { callLanes } from './stacks.ts';

const knobs = {
  perSecond: count('Calls per second', 9, { min: 1, max: 100 }, '1/s'),
  calls: count('Calls from each of three callers', 30, { min: 1, max: 300 }, 'calls'),
  servers: count('Servers', 1, { min: 1, max: 20 }, 'servers'),
  serviceMs: ms('One call takes, on average', 100, { min: 5, max: 5000, step: 5 }),
  room: count('Size of the waiting room', 4, { min: 0, max: 100 }, 'calls'),
  rule: choice('Rule of the adaptive limit', ['AIMD', 'Vegas', 'Gradient2']),
  leftMs: ms('Deadline of a call', 400, { min: 10, max: 20_000, step: 10 }),
};
/** Without `rule`, which the earlier edition doesn't have. */
type Knobs = Readonly<Record<Exclude<keyof typeof knobs, 'rule'>, number>>;

const rules = [aimd, vegas, gradient2];

type Options = Partial<WorkerQueueInput> & { spread: Spread; over?: (queue: Layer) => Layer; deadline?: boolean };

function queued(knobs: Knobs, { over = (queue) => queue, deadline = false, ...options }: Options): Scenario {
  const input = { servers: knobs.servers, serviceMs: knobs.serviceMs, ...options };
  const queue: Layer = { name: 'queue', machine: workerQueueMachine, input, kind: 'shared', clocked: true };
  const callers = named('caller', 3).map((name) => `${name}/calls`);
  const below = stack('gateway', over(queue), { callsAtOnce: 1000, callers });
  const [top = ''] = Object.keys(below);
  const traffic = { gapMs: 3000 / knobs.perSecond, calls: knobs.calls, spread: exponential };
  const clients = actorsFor(callers, (name) => {
    const input = { name, ...traffic, ...(deadline && { leftMs: knobs.leftMs }) };
    return { [name]: { machine: arrivalsMachine, input, wires: { call: [top] } } };
  });
  return assembleScenario({
    actors: { ...clients, ...below },
    script: callers.map((name) => startCue(100, name)),
    // Everything runs in one process.
    latencyMs: 0,
    endMs: 120_000,
  });
}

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
    scenario: (knobs) => queued(knobs, { spread: exponential, waitingRoom: knobs.room }),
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
      const rule = { kind: 'fixed', limit: knobs.servers } as const;
      const over = (queue: Layer) => adaptiveLimitLayer(queue, { rule, queueLength: 1000, sheds: true });
      return queued(knobs, { spread: exponential, deadline: true, over });
    },
  },
} satisfies SetParts<keyof Knobs>['variants'];

const adaptive = { title: 'Adaptive', summary: 'A concurrency limit that adjusts itself.' };

function adapting(knobs: Knobs, kind: LimitRule): Scenario {
  const rule = { ...kind, start: 4, min: 1, max: 50, timeoutMs: knobs.leftMs } as LimitRule;
  const over = (queue: Layer) => adaptiveLimitLayer(queue, { rule, queueLength: knobs.room });
  return queued(knobs, { spread: exponential, over });
}

const parts: SetParts<keyof typeof knobs> = {
  id: 'queues',
  title: 'A queue and its servers',
  question: 'Nine calls a second for ten places a second: how long is the line?',
  summary: 'Poisson calls, one queue, a few servers; with a waiting room, deadlines or shedding in front.',
  path: 'Overload',
  outcome: [callerOutcomes],
  figure: { lanes: [queueLength('queue', 'The queue', 'gateway/queue'), ...callLanes] },
  knobs,
  turns: { serviceMs: (serviceMs) => [{ to: 'gateway/queue', event: { type: 'slow', serviceMs } }] },
  variants: { ...variants, adaptive: { ...adaptive, scenario: (knobs) => adapting(knobs, rules[knobs.rule]!) } },
};

/** The earlier edition had unused network knobs, and always used AIMD. */
function earlier(): PlaygroundSet {
  const { rule: _, ...others } = knobs;
  const { latencyMs, loss } = networkKnobs;
  return setOf({
    ...parts,
    knobs: { ...others, latencyMs: { ...latencyMs, isIdle: true }, loss: { ...loss, isIdle: true } },
    variants: { ...variants, aimd: { ...adaptive, title: 'AIMD', scenario: (knobs) => adapting(knobs, aimd) } },
  });
}

export const queues: PlaygroundSet = { ...setOf(parts), earlier: earlier() };
