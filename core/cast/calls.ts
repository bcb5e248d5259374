/** Actors that call and are called over a network. A separate file, so that a lesson without calls loads none of their machines. */

import type { Actors } from '../kernel/actor.ts';
import { endpointMachine } from '../machines/calls/endpoint.ts';
import { askerMachine, type AskerInput } from '../machines/workload/asker.ts';
import { chargeMachine, type ChargeInput } from '../machines/idempotency/charge.ts';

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
