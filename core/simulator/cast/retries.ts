import type { Actors } from '../../kernel/actor.ts';
import { arrivalsMachine } from '../../machines/workload/arrivals.ts';
import { exponential } from '../../machines/workload/service-time.ts';
import type { Backoff } from '../../machines/retry/backoff.ts';
import { asWritten, type RetryPolicy } from '../../machines/retry/policy.ts';
import { retryLayer, retryBudgetLayer, timeoutLayer, workerQueue } from '../../machines/stack/layers.ts';
import { stack, type Layer } from '../../machines/stack/stack.ts';
import { asker } from './calls.ts';

export interface Questions {
  /** The rate of all users together. With 0 there is only Ana, who asks once. */
  perSecond: number;
  forMs: number;
  patienceMs: number;
  serviceMs: number;
}

export interface Retries {
  tries: readonly [app: number, framework: number, library: number];
  tryMs: number;
  backoff?: Backoff;
  /** The library may retry at most one call in ten. */
  hasBudget?: boolean;
  /** Whether the layers are cancelled when a user gives up after `patienceMs`. */
  cancels?: boolean;
  /** How many calls may wait for the model, which refuses any more. Unlimited if absent. */
  waitingRoom?: number;
}

/** Users of an app over a framework over a client library, each of which retries every failure; below them, a model. */
export function behindRetries({ perSecond, forMs, patienceMs, serviceMs }: Questions, retries: Retries): Actors {
  const { waitingRoom } = retries;
  const model = workerQueue('the-model', { servers: 1, serviceMs, ...(waitingRoom !== undefined && { waitingRoom }) });
  const app = layersOf(model, retries);
  if (perSecond === 0) {
    const ana = asker('ana', 'app', { patienceMs, cancels: retries.cancels });
    return { ...ana, ...stack('', app, { callers: ['ana/asker'] }) };
  }
  const [name, calls] = ['users/client', (perSecond * forMs) / 1000];
  const input = { name, gapMs: 1000 / perSecond, spread: exponential, calls };
  const top = retries.cancels ? timeoutLayer(app, { totalMs: patienceMs, callersDeadline: 'ignored' }) : app;
  const users = { machine: arrivalsMachine, input, wires: { call: [top.name] } };
  return { [name]: users, ...stack('', top, { callers: [name], callsAtOnce: calls }) };
}

function layersOf(model: Layer, { tries: [app, framework, library], tryMs, backoff, hasBudget }: Retries): Layer {
  const again = (name: string, below: Layer, policy: Partial<RetryPolicy>): Layer => {
    return { ...retryLayer(below, { ...asWritten, ...(backoff && { backoff }), ...policy }), name };
  };
  const lowest = hasBudget ? retryBudgetLayer(model) : model;
  const client = again('library', lowest, { totalCalls: library, tryTimeoutMs: tryMs });
  return again('app', again('framework', client, { totalCalls: framework }), { totalCalls: app });
}
