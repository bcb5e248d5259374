/** Services that register, and clients that look them up. */

import type { Actors } from '../../kernel/actor.ts';
import { lookupMachine } from '../../machines/registry/lookup.ts';
import { registrarMachine, type RegistrarInput } from '../../machines/registry/registrar.ts';
import { clientPresets } from '../../machines/session/behaviour.ts';
import type { SessionInput } from '../../machines/session/events.ts';
import { sessionActor } from './session.ts';

/** A service with an entry in a registry. By default, its client opens a new session when one expires. */
export function registered(name: string, input: RegistrarInput, client: SessionInput): Actors {
  const own = [`${name}/registrar`];
  const settings = { behaviour: clientPresets.kazoo28, ...client };
  return {
    [`${name}/registrar`]: { machine: registrarMachine, input, wires: { submit: [`${name}/session`] } },
    ...sessionActor(name, settings, own, { suspended: [], expired: [] }),
  };
}

/** A client that looks a service up whenever its entry changes. */
export function lookup(name: string, path: string, servers: number): Actors {
  const own = [`${name}/lookup`];
  return {
    [`${name}/lookup`]: { machine: lookupMachine, input: { path }, wires: { submit: [`${name}/session`] } },
    ...sessionActor(name, { timeoutMs: 10_000, servers }, own, { suspended: [], expired: [] }),
  };
}
