import type { Actors } from '../../kernel/actor.ts';
import { flakyServiceMachine } from '../../machines/workload/flaky-service.ts';
import { outageCues } from '../../cast/breaker.ts';
import { serviceChanges, type Participant, type Setup } from './setup.ts';

/** The called service, at the address `service` for every caller: its health, and the faults it can suffer. */
export function served(target: string, things: readonly Participant[]) {
  const actors: Actors = { service: { machine: flakyServiceMachine, input: { failing: 0 } } };
  const its = things.filter(({ name }) => name === target);
  const setup: Pick<Setup, 'permits' | 'holds' | 'served' | 'cues' | 'faultTypes' | 'inject' | 'cutOff'> = {
    permits: 1,
    holds: undefined,
    served: 'service',
    cues: [
      ...serviceChanges(its, 'last', (action) => ({
        to: 'service',
        event: { type: 'slow', serviceMs: action?.ms ?? 0 },
      })),
      ...serviceChanges(its, 'fail', (action) => ({
        to: 'service',
        event: { type: 'fails', failing: action ? action.calls / action.of : 0 },
      })),
    ],
    faultTypes: ['pause', 'kill', 'partition'],
    cutOff: target,
    inject({ type, targets: struck, forMs }, fromMs) {
      if (!struck.includes(target)) return undefined;
      // Its callers hear nothing either way.
      return { cues: outageCues(type === 'kill' ? 'broke' : 'hung', fromMs, fromMs + (forMs ?? Infinity)) };
    },
  };
  return { target, actors, setup };
}
