import { actorsFor } from './groups.ts';
import type { Actors } from '../../kernel/actor.ts';
import type { BreakerRules } from '../../machines/breaker/rules.ts';
import { arrivalsMachine } from '../../machines/workload/arrivals.ts';
import { flakyServiceMachine } from '../../machines/workload/flaky-service.ts';
import * as layers from '../../machines/stack/call-layers.ts';
import { type Layer, stack } from '../../machines/stack/stack.ts';
import { workerQueueMachine } from '../../machines/tasks/worker-queue.ts';
import type { Cue } from '../scenario/scenario.ts';

export interface Traffic {
  /** The rate of all callers together. */
  perSecond: number;
  forMs: number;
  /** Failures per thousand calls while the service is healthy. */
  failing: number;
  /** The call timeout; 0 for none. */
  limitMs: number;
}

/** Callers at a steady rate, the breaker they share, and the service behind it. @param around wraps the breaker. */
export function behindBreaker(
  callers: readonly string[],
  rules: BreakerRules,
  traffic: Traffic,
  around = (breaker: Layer): Layer => breaker,
): Actors {
  const { perSecond, forMs, failing, limitMs } = traffic;
  const gapMs = (callers.length * 1000) / perSecond;
  const call = layers.endpointLayer('service');
  const below = limitMs > 0 ? layers.timeoutLayer(call, { totalMs: limitMs }) : call;
  const top = around(layers.breakerLayer(below, rules));
  const clients = actorsFor(callers, (caller) => {
    const input = { name: `${caller}/client`, gapMs, calls: Math.ceil(forMs / gapMs) };
    return {
      [input.name]: { machine: arrivalsMachine, input, wires: { call: [`breaker/${top.name}`] }, reachesFrozen: true },
    };
  });
  // Enough for every call that can be in flight before the first one times out.
  const callsAtOnce = Math.ceil((perSecond * Math.min(limitMs, forMs)) / 1000) + callers.length;
  const breaker = stack('breaker', top, { callsAtOnce });
  return { ...clients, ...breaker, ...flakyService(failing) };
}

/** A service at the address `service`. @param failing failures per thousand calls while it is healthy. */
export function flakyService(failing: number): Actors {
  return { service: { machine: flakyServiceMachine, input: { failing: failing / 1000 } } };
}

/** Replaces `flakyService` with one whose instances take calls in turn. Each works off its own queue, even after a caller has left. */
export function balancedService(failing: number, instances: readonly string[], serviceMs: number): Actors {
  const input = { failing: failing / 1000, forwardsAs: 'service', instances };
  return {
    service: { machine: flakyServiceMachine, input, wires: { call: [...instances], cancel: [] } },
    ...actorsFor(instances, (address) => ({
      [address]: { machine: workerQueueMachine, input: { servers: 1, serviceMs }, wires: { settled: ['service'] } },
    })),
  };
}

/** The service refuses every call from then on, or every second one, or hangs, until it recovers. */
export function outageCues(
  how: 'broke' | 'hung' | 'lostInstance',
  fromMs: number,
  toMs = Infinity,
  to = 'service',
): Cue[] {
  const cues = [
    { atMs: fromMs, to, event: { type: how } },
    { atMs: toMs, to, event: { type: 'recovered' } },
  ];
  return cues.filter(({ atMs }) => atMs < Infinity);
}
