import { readerPrefix } from './naming.ts';
import type { Actors } from '../../../kernel/actor.ts';
import { lookup, registered } from '../../../simulator/cast/registries.ts';
import { harms } from '../../../pictures/timeline/lanes/bands.ts';
import { entry, registration } from '../../../pictures/timeline/lanes/session.ts';
import { findAction, rolesByPlace, type Participants } from './participants.ts';
import { forHolders } from './picture/for-holders.ts';
import { mergeActors, sessionOptions, zooKeeperFaults, type BuiltSetup } from './setup.ts';

/** Services that register in ZooKeeper, each with a client that looks it up. */
export function registrySetup({ clients, settings, names, naming }: Participants): BuiltSetup {
  const session = sessionOptions(settings);
  const { nameOf } = naming;
  const roles = rolesByPlace(names, 'register');
  const actors = clients.map(({ name, actions }): Actors => {
    const { path, again } = findAction(actions, 'register')!;
    const strategy = findAction(actions, 'waitForOld') ? 'ownEntry' : again ? 'everySession' : 'once';
    const isShared = clients.some(
      (client) => client.name !== name && findAction(client.actions, 'register')!.path === path,
    );
    // Services that share a path each get a child of it.
    const own = isShared ? `${path}/${name}` : path;
    return {
      ...registered(name, { path: own, strategy }, session),
      ...lookup(readerOf(name, names), own, session.servers),
    };
  });
  return {
    holds: 'registrar',
    retouch: forHolders,
    ...zooKeeperFaults([...names, ...names.map((name) => readerOf(name, names))], settings),
    roles: new Map(
      [...roles].flatMap(([name, role]) => [
        [name, role],
        [readerOf(name, names), readerOf(role, names)],
      ]),
    ),
    restMs: 2 * session.timeoutMs,
    actors: mergeActors(actors),
    starts: Object.fromEntries(clients.flatMap(({ name, atMs }) => (atMs === undefined ? [] : [[name, atMs]]))),
    lanes: names.flatMap((name) => [entry(name, `${nameOf(name)}’s entry`, entryOf(name, names)), registration(name)]),
    bands: names.map((name) => harms([entryOf(name, names), name], 'running, and nobody finds it', 'nobody finds it')),
  };
}

function readerOf(name: string, names: readonly string[]): string {
  return names.length === 1 ? 'a-client' : readerPrefix + name;
}

/** @returns the id of the lane for a service's entry. */
function entryOf(name: string, names: readonly string[]): string {
  return names.length === 1 ? 'entry' : `${name}-entry`;
}
