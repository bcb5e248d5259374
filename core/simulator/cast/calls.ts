/** Actors that call and are called over a network. A separate file, so that a lesson without calls loads none of their machines. */

import type { Actors } from '../../kernel/actor.ts';
import { endpointMachine } from '../../machines/calls/endpoint.ts';
import { askerMachine, type AskerInput } from '../../machines/workload/asker.ts';
import { chargeMachine, type ChargeInput } from '../../machines/idempotency/charge.ts';
import { statementMachine } from '../../machines/idempotency/statement.ts';

/** An actor at `name/asker` that makes one call to the address `below`. */
export function asker(name: string, below: string, input: Omit<AskerInput, 'name'>): Actors {
  const [address, wires] = [`${name}/asker`, { call: [below], cancel: [below] }];
  return { [address]: { machine: askerMachine, input: { ...input, name: address }, wires } };
}

/** A bank that is called over the network, at `bank/api`. */
export function bank(input: ChargeInput): Actors {
  const [api, charges] = ['bank/api', 'bank/charges'];
  return {
    [api]: { machine: endpointMachine, input: { name: api }, wires: { call: [charges] } },
    [charges]: { machine: chargeMachine, input, wires: { settled: [api], charged: [] } },
  };
}

/** Adds a statement at `bank/statement` to the bank among these actors. It lists a charge as soon as that is made. */
export function withStatement(actors: Actors): Actors {
  const charges = actors['bank/charges']!;
  return {
    ...actors,
    'bank/charges': { ...charges, wires: { ...charges.wires, charged: ['bank/statement'] } },
    'bank/statement': { machine: statementMachine, input: {} },
  };
}
