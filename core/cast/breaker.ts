import type { Actors } from '../kernel/actor.ts';
import type { BreakerRules } from '../machines/breaker/rules.ts';
import { arrivalsMachine } from '../machines/workload/arrivals.ts';
import { flakyServiceMachine } from '../machines/workload/flaky-service.ts';
import * as layers from '../machines/stack/layers.ts';
import { stack } from '../machines/stack/stack.ts';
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

/** Callers at a steady rate, the breaker they share, and the service behind it. */
export function behindBreaker(callers: readonly string[], rules: BreakerRules, traffic: Traffic): Actors {
  const { perSecond, forMs, failing, limitMs } = traffic;
  const gapMs = (callers.length * 1000) / perSecond;
  const clients = callers.map((caller): Actors => {
    const input = { name: `${caller}/client`, gapMs, calls: Math.ceil(forMs / gapMs) };
    return { [input.name]: { machine: arrivalsMachine, input, wires: { call: ['breaker/breaker'] } } };
  });
  const call = layers.endpointLayer('service');
  const below = limitMs > 0 ? layers.timeoutLayer(call, { totalMs: limitMs }) : call;
  // Enough for every call that can be in flight before the first one times out.
  const callsAtOnce = Math.ceil((perSecond * limitMs) / 1000) + callers.length;
  return {
    ...(Object.assign({}, ...clients) as Actors),
    ...stack('breaker', layers.breakerLayer(below, rules), { callsAtOnce }),
    service: { machine: flakyServiceMachine, input: { failing: failing / 1000 } },
  };
}

/** The service refuses every call from then on, or every second one, or hangs, until it recovers. */
export function outageCues(how: 'broke' | 'hung' | 'lostInstance', fromMs: number, toMs = Infinity): Cue[] {
  const cues = [
    { atMs: fromMs, to: 'service', event: { type: how } },
    { atMs: toMs, to: 'service', event: { type: 'recovered' } },
  ];
  return cues.filter(({ atMs }) => atMs < Infinity);
}
