/** Actors that run a reader's code, beside the same session and lock machines as in a lesson. */

import type { Actor, Actors, SpawnedActor } from '../../kernel/actor.ts';
import { programMachine, type ProgramInput } from '../../machines/program/program.ts';
import { programmedStoreMachine } from '../../machines/program/programmed-store.ts';
import { programSessionMs, recipeAddress, recipeCommands, type SpawnRecipe } from '../../machines/program/protocol.ts';
import { clientPresets } from '../../machines/session/behaviour.ts';
import type { SessionInput } from '../../machines/session/events.ts';
import type { Trace, Typed } from '../../trace/record.ts';
import { recipeActors } from './client-recipes.ts';
import { sessionActor } from './session.ts';

const announcements = [
  ...['ran', 'interrupted', 'returned', 'threw', 'logged', 'gaveUp', 'usedRandom'],
  ...['beganWork', 'finishedWork', 'showed', 'shipped'],
];
const onlyRecorded = Object.fromEntries(announcements.map((type) => [type, []]));
const sessionEffects = ['connected', 'suspended', 'expired', 'closed', 'replied', 'notified'];

/** A process at `name/caller`, with a session if its code has `zk`. Its locks join the run when the code asks for them. */
export function programProcess(input: ProgramInput, servers: number): Actors {
  const { name, zk } = input.setup;
  const [caller, session] = [`${name}/caller`, `${name}/session`];
  const program: Actor = { machine: programMachine, input, wires: onlyRecorded, clocked: true };
  if (!zk) return { [caller]: program };
  return {
    [caller]: {
      ...program,
      wires: { ...onlyRecorded, submit: [session], close: [session] },
      accepts: isForCode,
      spawn: (effect) => spawnedRecipe(name, caller, effect as Typed & SpawnRecipe),
    },
    ...programSession(name, caller, { timeoutMs: programSessionMs, servers }, zk.opensAnother),
  };
}

/** The session of the code at the address `caller`. */
export function programSession(name: string, caller: string, settings: SessionInput, opensAnother = false): Actors {
  const input = { ...settings, ...(opensAnother && { behaviour: clientPresets.curator59 }) };
  return sessionActor(name, input, [caller], { closed: [caller], authFailed: [caller] });
}

/** What a lock protects, at the address `resource`. */
export function programmedStore(input: ProgramInput): Actors {
  return { resource: { machine: programmedStoreMachine, input, wires: onlyRecorded, clocked: true } };
}

/** @returns the actors that a run began with, and those that they spawned. */
export function withSpawned(actors: Actors, { records }: Trace): Actors {
  const all = { ...actors };
  for (const record of records)
    for (const effect of record.kind === 'step' ? record.effects : [])
      if (effect.type === 'spawn') Object.assign(all, actors[record.actor]?.spawn?.(effect));
  return all;
}

/** The client numbers the code's own requests and names its watchers. Machines do neither. */
export function isForCode({ type, id, watchers }: Typed): boolean {
  if (type === 'notified') return Array.isArray(watchers) && watchers.some(Boolean);
  return type !== 'replied' || /^\d+$/.test(id as string);
}

export function spawnedRecipe(
  name: string,
  caller: string,
  { kind, input, slot }: SpawnRecipe,
): Record<string, SpawnedActor> {
  const session = `${name}/session`;
  const addressOf = (machine: string) => recipeAddress(name, machine, slot);
  const as = `lock${slot}`;
  const ownIds = kind === 'registration' ? /^[a-z]+$/i : new RegExp(`^${as}/`);
  const machines = Object.entries(recipeActors({ kind, input: { ...input, as } }));
  return Object.fromEntries(
    machines.map(([machine, actor]): [string, SpawnedActor] => {
      const wires = Object.fromEntries(
        Object.entries(actor.wires ?? {}).map(([type, to]) => [type, to.map(addressOf)]),
      );
      const spawned: SpawnedActor = {
        ...actor,
        wires: { ...wires, submit: [session] },
        subscriptions: { [caller]: recipeCommands, [session]: 'submit' in wires ? sessionEffects : [] },
        accepts: ({ type, id }) => type !== 'replied' || ownIds.test(id as string),
        observer: { address: caller, wants: kind === 'registration' ? () => true : concernsClient },
      };
      return [addressOf(machine), spawned];
    }),
  );
}

/** Every step that is passed on costs a turn in the sandbox, and the client ignores a lock's requests. */
const concernsClient: NonNullable<Actor['observer']>['wants'] = ({ from, to, effects }) =>
  effects.some(({ type }) => type !== 'submit' && type !== 'queued') || (to === 'idle' && from !== null && from !== to);
