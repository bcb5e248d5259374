import { displayName } from './naming.ts';
import type { Actors } from '../../../kernel/actor.ts';
import { endpointMachine } from '../../../machines/calls/endpoint.ts';
import { chargeMachine } from '../../../machines/idempotency/charge.ts';
import { corrected } from '../../../machines/retry/policy.ts';
import { endpointLayer, retryLayer } from '../../../machines/stack/call-layers.ts';
import { stack } from '../../../machines/stack/stack.ts';
import { asker } from '../../../simulator/cast/calls.ts';
import { attemptsLane, charges, withKeyedRetries } from '../../../pictures/timeline/lanes/payments.ts';
import type { Fault } from '../../../simulator/scenario/faults.ts';
import type { FaultSentence } from '../parse/faults.ts';
import { limits } from '../parse/limits.ts';
import { backoffOf } from './backoff-of.ts';
import { findAction, findInAny, retriesOf, type Participants } from './participants.ts';
import { forCallers } from './picture/for-callers.ts';
import { latencyCues, type BuiltSetup } from './setup.ts';
import { unanswered } from './unanswered.ts';

const defaultChargeMs = 100;

/** A client that pays over the network, and retries when no answer comes. */
export function paymentSetup(participants: Participants): BuiltSetup {
  const { clients, resources } = participants;
  const { name, actions, atMs = 200 } = clients[0]!;
  const bank = findAction(actions, 'pay')!.target;
  const declarations = resources.filter((resource) => resource.name === bank);
  const key = findAction(actions, 'useKey') ? 'order-17' : undefined;
  const keyTtlMs = findInAny(declarations, 'keepKeys')?.forMs;
  const tryTimeoutMs = findAction(actions, 'giveUp')?.ms;
  const policy = {
    ...corrected,
    deadlineMs: Infinity,
    totalCalls: retriesOf(actions).totalCalls,
    backoff: backoffOf(actions, { kind: 'exponential', baseMs: 1000, factor: 2 }),
    whenUnsure: 'always' as const,
    tryTimeoutMs: tryTimeoutMs ?? 10_000,
  };
  const names = [name, bank];
  const [api, charging] = [`${bank}/api`, `${bank}/charges`];
  const bankLane = charges(displayName(bank, participants.naming), charging);
  return {
    names,
    served: charging,
    retouch: forCallers,
    unanswered,
    actors: {
      ...asker('customer', `${name}/retry`, { patienceMs: 120_000, key }),
      ...stack(name, retryLayer(endpointLayer(api), policy), { callers: ['customer/asker'] }),
      [api]: { machine: endpointMachine, input: { name: api }, wires: { call: [charging] } },
      [charging]: {
        machine: chargeMachine,
        input: { serviceMs: defaultChargeMs, knowsKeys: key !== undefined, keyTtlMs },
        clocked: keyTtlMs !== undefined,
        wires: { settled: [api], charged: [] },
      },
    } satisfies Actors,
    starts: { customer: atMs },
    cues: latencyCues(declarations, charging, defaultChargeMs),
    faultTypes: ['pause', 'kill', 'partition', 'loseReply', 'loseRequest'],
    lanes: [
      attemptsLane(name, displayName(name, participants.naming), `${name}/retry`),
      key === undefined ? bankLane : withKeyedRetries(bankLane),
    ],
    inject(fault, fromMs) {
      const { type, forMs = limits.runMs } = fault;
      if (type === 'partition') return { faults: [{ type, between: [name, bank], fromMs, toMs: fromMs + forMs }] };
      return lostMessages(fault, fromMs, [name], bank);
    },
  };
}

/** @returns undefined unless the fault loses a request or a reply. */
export function lostMessages(
  { type, forMs = limits.runMs }: FaultSentence,
  fromMs: number,
  callers: readonly string[],
  service: string,
): { faults: Fault[] } | undefined {
  if (type !== 'loseReply' && type !== 'loseRequest') return undefined;
  // A `cut` between a and b loses the next message from b to a.
  const faults = callers.map((caller): Fault => ({
    type: 'cut',
    between: type === 'loseReply' ? [caller, service] : [service, caller],
    fromMs,
    toMs: fromMs + forMs,
  }));
  return { faults };
}
