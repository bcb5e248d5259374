/** Actors for lessons, with or without a ZooKeeper client: machines at their addresses, wired to each other. */

import type { Actors } from '../../kernel/actor.ts';
import { callerMachine, type CallerInput } from '../../machines/workload/caller.ts';
import { limiterMachine, type LimiterInput } from '../../machines/limit/limiter.ts';
import type { ClientBehaviour } from '../../machines/session/behaviour.ts';
import { lockMachine, type LockInput } from '../../machines/lock/lock.ts';
import { lockHolderMachine, type LockHolderInput } from '../../machines/lock/holder.ts';
import { modelMachine, type ModelInput } from '../../machines/workload/model.ts';
import { resourceMachine, type ResourceInput } from '../../machines/lock/resource.ts';
import { kazooLockOf, type KazooLockSettings } from './kazoo.ts';
import { sessionActor } from './session.ts';

/** A caller that goes straight to the model, or asks the limiter first. */
export function plainCaller(input: CallerInput): Actors {
  return { [`${input.name}/caller`]: { machine: callerMachine, input, wires: { close: [] } } };
}

/** A lock's settings, and those of its client's session. */
export interface LockSettings {
  path: string;
  permits: number;
  sessionTimeoutMs: number;
  servers: number;
}

/** A lock at `name/lock`, which doesn't tell `asker` about doubt or loss. */
export function lockActor(name: string, asker: string, input: Omit<LockInput, 'contender'>): Actors {
  const results = { held: [asker], failed: [asker], released: [asker] };
  const wires = { submit: [`${name}/session`], ...results, queued: [], doubted: [], lost: [] };
  return { [`${name}/lock`]: { machine: lockMachine, input: { ...input, contender: name }, wires } };
}

/** A caller that calls only while it holds a permit of the lock at `path`; with a session of its own. */
export function lockedCaller(input: CallerInput, { path, permits, sessionTimeoutMs, servers }: LockSettings): Actors {
  const { name } = input;
  const [caller, lock] = [`${name}/caller`, `${name}/lock`];
  const wires = { acquire: [lock], release: [lock], close: [`${name}/session`] };
  return {
    [caller]: { machine: callerMachine, input, wires },
    ...lockActor(name, caller, { path, permits }),
    ...sessionActor(name, { timeoutMs: sessionTimeoutMs, servers }, [lock]),
  };
}

export function model(input: ModelInput): Actors {
  return { model: { machine: modelMachine, input } };
}

export function limiter(input: LimiterInput): Actors {
  return { limiter: { machine: limiterMachine, input } };
}

/** The same, plus further options for the lock and its client. */
export type HolderLockSettings = LockSettings &
  Pick<LockInput, 'kind' | 'waitsFor' | 'acquireWithinMs' | 'reentrant' | 'revocable'> & {
    behaviour?: ClientBehaviour;
  };

/** A lock and a session for an actor of `name` that asks for the lock, and is told when it is in doubt or lost. */
export function lockWithSession(name: string, asker: string, settings: HolderLockSettings): Actors {
  const { sessionTimeoutMs: timeoutMs, servers, behaviour, ...input } = settings;
  const address = `${name}/lock`;
  const lock = lockActor(name, asker, input)[address]!;
  const warnings = { doubted: [asker], lost: [asker], unwelcome: [asker] };
  return {
    [address]: { ...lock, clocked: true, wires: { ...lock.wires, ...warnings } },
    ...sessionActor(name, { timeoutMs, servers, ...(behaviour && { behaviour }) }, [address], { closed: [address] }),
  };
}

/** A worker that holds a lock and writes to a resource; its caller is told to `start`, and to `hang`. */
export function lockHolder(input: LockHolderInput, settings: HolderLockSettings): Actors {
  return { ...holding(input), ...lockWithSession(input.name, `${input.name}/caller`, settings) };
}

/** A lock holder under kazoo's lock and on kazoo's client, as written. */
export function kazooLockHolder(input: LockHolderInput, settings: KazooLockSettings): Actors {
  return { ...holding(input), ...kazooLockOf(input.name, `${input.name}/caller`, settings) };
}

/** Lock holders whose processes have other work afterwards, so their sessions stay open. */
export function stayingConnected(holders: Actors): Actors {
  return Object.fromEntries(
    Object.entries(holders).map(([address, actor]) => {
      const stays = address.endsWith('/caller') ? { ...actor, wires: { ...actor.wires, close: [] } } : actor;
      return [address, stays];
    }),
  );
}

/** A lock holder's worker, wired to the lock and session with the same name. */
export function holding(input: LockHolderInput): Actors {
  const { name } = input;
  const wires = { acquire: [`${name}/lock`], release: [`${name}/lock`], close: [`${name}/session`] };
  return { [`${name}/caller`]: { machine: lockHolderMachine, input, wires } };
}

/** What a lock protects, at the address `resource`. */
export function resource(input: ResourceInput): Actors {
  return { resource: { machine: resourceMachine, input } };
}
