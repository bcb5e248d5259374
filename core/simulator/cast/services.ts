/** Actors and faults for locks on services other than ZooKeeper. */

import type { Actors } from '../../kernel/actor.ts';
import { lockHolderMachine, type LockHolderInput } from '../../machines/lock/holder.ts';
import { lockClientMachine, type LockClientInput } from '../../machines/lock-service/lock-client.ts';
import { lockServiceDisk, lockServiceMachine } from '../../machines/lock-service/lock-service.ts';
import type { LockRules, ServerFailure } from '../../machines/lock-service/rules.ts';
import type { Fault } from '../scenario/faults.ts';
import type { Cue } from '../scenario/scenario.ts';

/** The service at the address `name`. @param followers the actors that are told who holds the lock. */
export function lockService(name: string, rules: LockRules, followers: string[] = []): Actors {
  const wires = { leased: followers, ended: followers };
  const input = { name, rules };
  return {
    [name]: { machine: lockServiceMachine, input, wires, clocked: true, hearsFaults: true, disk: lockServiceDisk },
  };
}

type Client = Pick<LockClientInput, 'service' | 'rules' | 'acquireWithinMs'>;

/**
 * A worker that holds a service's lock and writes to a resource.
 *
 * @param at where its machines live: `ana` has `ana/caller` and `ana/lock`. One process with several locks needs a place for each: `ana/redis`.
 */
export function serviceHolder(input: LockHolderInput, client: Client, at = input.name): Actors {
  const [caller, lock] = [`${at}/caller`, `${at}/lock`];
  const wires = { acquire: [lock], release: [lock], close: [] };
  return {
    [caller]: { machine: lockHolderMachine, input, wires },
    ...serviceLock(lock, caller, { ...client, name: input.name, listens: input.stopsOn !== 'nothing' }),
  };
}

/** A client library at `address`, for the program at `program`. */
export function serviceLock(address: string, program: string, input: LockClientInput): Actors {
  const wires = { held: [program], lost: [program], released: [program], failed: [program] };
  return { [address]: { machine: lockClientMachine, input, clocked: true, wires } };
}

/** What a scenario needs for one fault of a service or its clients. */
export interface ServiceFault {
  faults: Fault[];
  cues: Cue[];
}

/** SIGTERM, as in a deployment: the process's client gets a chance to release its lock. */
export function terminated(process: string, atMs: number): ServiceFault {
  return {
    cues: [{ atMs, to: `${process}/lock`, event: { type: 'terminate' } }],
    faults: [{ type: 'kill', process, fromMs: atMs }],
  };
}

/** The service is down between these times. */
export function outageOf(service: string, outage: ServerFailure, fromMs: number, toMs: number): ServiceFault {
  return {
    cues: [{ atMs: fromMs, to: service, event: { type: 'goingDown', outage } }],
    faults: [{ type: 'kill', process: service, fromMs, toMs }],
  };
}
