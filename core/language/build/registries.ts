import { namingOf } from '../../text/names.ts';
import type { Actors } from '../../kernel/actor.ts';
import { lookup, registered } from '../../cast/registries.ts';
import { harms } from '../../lanes/bands.ts';
import { entry, registration } from '../../lanes/entry.ts';
import type { Participants } from './participants.ts';
import { behaviours, zooKeeperFaultTypes, actionOf, type Setup } from './setup.ts';

/** Services that put themselves on a list, and somebody who looks each of them up there. */
export function registryStage({ parts, settings }: Participants): Setup {
  const { sessionTimeoutMs: timeoutMs = 10_000, servers = 1, client } = settings;
  const its = { timeoutMs, servers, ...(client && { behaviour: behaviours[client]! }) };
  const names = parts.map(({ name }) => name);
  const actors = parts.map(({ name, actions }): Actors => {
    const { path, again } = actionOf(actions, 'register')!;
    const strategy = actionOf(actions, 'waitForOld') ? 'ownEntry' : again ? 'everySession' : 'once';
    const isShared = parts.some((part) => part.name !== name && actionOf(part.actions, 'register')!.path === path);
    // Of several on one list, each has an entry of its own below it.
    const own = isShared ? `${path}/${name}` : path;
    const reader = parts.length === 1 ? 'a-client' : `a-client-of-${name}`;
    return { ...registered(name, { path: own, strategy }, its), ...lookup(reader, own, servers) };
  });
  return {
    names,
    permits: 1,
    holds: 'registrar',
    faultTypes: zooKeeperFaultTypes,
    restMs: 2 * timeoutMs,
    actors: Object.assign({}, ...actors) as Actors,
    starts: Object.fromEntries(parts.flatMap(({ name, atMs }) => (atMs === undefined ? [] : [[name, atMs]]))),
    lanes: names.flatMap((name) => [
      entry(name, `${namingOf(names).nameOf(name)}’s entry`, entryOf(name, names)),
      registration(name),
    ]),
    bands: names.map((name) => harms([entryOf(name, names), name], 'running, and nobody finds it', 'not found')),
  };
}

/** @returns the lane of somebody's entry. */
function entryOf(name: string, names: readonly string[]): string {
  return names.length === 1 ? 'entry' : `${name}-entry`;
}
