import { actorsFor } from '../../core/simulator/cast/groups.ts';
import { serviceMs, visibleCalls } from '../../core/simulator/cast/visible-calls.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import type { Backoff } from '../../core/machines/retry/backoff.ts';
import { retryBudgetMachine } from '../../core/machines/retry/budget-layer.ts';
import type { RetryBudget } from '../../core/machines/retry/budget.ts';
import type { RetryPolicy } from '../../core/machines/retry/policy.ts';
import { endpointLayer, retryLayer } from '../../core/machines/stack/call-layers.ts';
import { type Layer, stack } from '../../core/machines/stack/stack.ts';
import { workerQueueMachine } from '../../core/machines/tasks/worker-queue.ts';
import { flakyServiceMachine } from '../../core/machines/workload/flaky-service.ts';
import type { Scenario } from '../../core/simulator/scenario/scenario.ts';
import type { Knobs } from '../../core/trace/record.ts';

export const fixed: Backoff = { kind: 'fixed', baseMs: 1000 };
export const doubling = { kind: 'exponential', baseMs: 1000, factor: 2, windowCapMs: 16_000 } satisfies Backoff;
/** As long as `doubling` on average, so that comparing them shows only what chance does. */
export const jittered: Backoff = { ...doubling, jitter: { times: [0, 2] } };

/** Ten calls earn one retry, and a client can save up for three. It starts full, like a client that has long been up. */
export const tenthOfCalls: RetryBudget = {
  reserve: 30,
  most: 30,
  perRequest: 1,
  perRetry: 10,
  perSuccess: 0,
  perFailure: 0,
  keeps: 0,
};

export interface Retrying {
  clients: number;
  tries: number;
  backoff: Backoff;
  timeoutMs?: number;
  /** Each client has its own. */
  budget?: RetryBudget;
  workers: number;
  /** How many calls can wait for a worker. */
  queue: number;
}

function clientNames(clients: number): string[] {
  return clients === 1 ? ['ana'] : Array.from({ length: clients }, (_, index) => `client-${index + 1}`);
}

/** Built here, because `layers.ts` would load every other policy into the primer's page. */
function callOn(budget: RetryBudget | undefined): Layer {
  const below = endpointLayer('service');
  if (!budget) return below;
  const input = { budget, counts: 'anything' };
  return { name: 'budget', machine: retryBudgetMachine, input, kind: 'shared', clocked: true, below };
}

/** Clients that retry, and their service. A client that is still busy with one request skips its next. */
export function retrying(setup: Retrying, knobs: Knobs): Scenario {
  const { clients, tries, backoff, timeoutMs, budget, workers, queue } = setup;
  const policy: RetryPolicy = {
    totalCalls: tries,
    backoff,
    ...(timeoutMs && { tryTimeoutMs: timeoutMs }),
    callersDeadline: 'ignored',
    retryOn: 'anything',
    whenUnsure: 'always',
    retryAfter: 'ignored',
  };
  const names = clientNames(clients);
  const actors: Actors = {
    ...actorsFor(names, (name) => stack(name, retryLayer(callOn(budget), policy))),
    service: {
      machine: flakyServiceMachine,
      input: { failing: 0, forwardsAs: 'service' },
      wires: { call: ['service/queue'], cancel: ['service/queue'], slow: ['service/queue'] },
    },
    'service/queue': {
      machine: workerQueueMachine,
      input: { servers: workers, serviceMs, waitingRoom: queue, hearsCancel: true },
      wires: { settled: ['service'] },
    },
  };
  // A stride, so that the calls come from all over the crowd.
  const turns = names.map((_, index) => `${names[(index * 19) % clients]}/retry`);
  return visibleCalls(actors, turns, knobs);
}
