import type { Actors } from '../../kernel/actor.ts';
import { endpointMachine } from '../../machines/calls/endpoint.ts';
import { chargeMachine } from '../../machines/idempotency/charge.ts';
import { corrected } from '../../machines/retry/policy.ts';
import { endpointLayer, retryLayer } from '../../machines/stack/layers.ts';
import { stack } from '../../machines/stack/stack.ts';
import { asker } from '../../cast/calls.ts';
import { attemptsLane, charges } from '../../lanes/payments.ts';
import type { Participants } from './participants.ts';
import { called, serviceChanges, actionOf, type Setup } from './setup.ts';
import { triesOf } from './tries-of.ts';

/** How long a charge takes unless that is said. */
const usualMs = 100;

/** Somebody who pays over the network, and tries again when no answer comes. */
export function paymentStage({ parts, things }: Participants): Setup {
  const { name, actions, atMs = 200 } = parts[0]!;
  const bank = actionOf(actions, 'pay')!.target;
  const its = things.filter((thing) => thing.name === bank);
  const key = actionOf(actions, 'useKey') ? 'order-17' : undefined;
  const tryTimeoutMs = actionOf(actions, 'giveUp')?.ms;
  const policy = {
    ...corrected,
    deadlineMs: Infinity,
    backoff: { kind: 'exponential', baseMs: 1000, factor: 2 } as const,
    ...triesOf(actions),
    whenUnsure: 'always' as const,
    tryTimeoutMs: tryTimeoutMs ?? 10_000,
  };
  const [api, charging] = [`${bank}/api`, `${bank}/charges`];
  return {
    names: [name, bank],
    permits: 1,
    holds: undefined,
    served: charging,
    actors: {
      ...asker('customer', `${name}/retry`, { patienceMs: 120_000, key }),
      ...stack(name, retryLayer(endpointLayer(api), policy), { callers: ['customer/asker'] }),
      [api]: { machine: endpointMachine, input: { name: api }, wires: { call: [charging] } },
      [charging]: {
        machine: chargeMachine,
        input: { serviceMs: usualMs, knowsKeys: key !== undefined },
        wires: { settled: [api], charged: [] },
      },
    } satisfies Actors,
    starts: { customer: atMs },
    cues: serviceChanges(its, 'last', (action) => ({
      to: charging,
      event: { type: 'slow', serviceMs: action?.ms ?? usualMs },
    })),
    faultTypes: ['pause', 'kill', 'partition', 'loseReply', 'loseRequest'],
    lanes: [
      attemptsLane(name, called(name, [name, bank]), `${name}/retry`, {
        succeeded: 'Thank you',
        failed: 'Payment failed',
      }),
      charges(called(bank, [name, bank]), charging),
    ],
    bands: [],
    inject({ type, forMs }, fromMs) {
      // A cut takes one message: the first that the second sends to the first.
      const toMs = fromMs + (forMs ?? 600_000);
      if (type === 'loseReply') return { faults: [{ type: 'cut', between: [name, bank], fromMs, toMs }] };
      if (type === 'loseRequest') return { faults: [{ type: 'cut', between: [bank, name], fromMs, toMs }] };
      if (type === 'partition') return { faults: [{ type, between: [name, bank], fromMs, toMs }] };
      return undefined;
    },
  };
}
