/** The steps of a lock recipe, each a single request, so that a reader's lock is a few short lines. */

import { validPath } from '../node/client/arguments.ts';
import type { CreateOptions } from '../node/client/operations.ts';
import type { ZooKeeper } from '../node/client/zookeeper.ts';
import { parentOf } from '../zk/paths.ts';
import { namedError } from './errors.ts';

export const sequenceOf = (path: string): number => Number(path.slice(-10));

/** @returns false if the znode exists already. */
export async function tryCreate(
  zk: ZooKeeper,
  path: string,
  mode: CreateOptions['mode'] = 'persistent',
): Promise<boolean> {
  try {
    await zk.create(path, '', { mode });
    return true;
  } catch (error) {
    if ((error as Error).name === 'NodeExists') return false;
    throw error;
  }
}

/** Sets a watch and waits for it, even if the znode doesn't exist. */
export function nextChange(zk: ZooKeeper, path: string): Promise<void> {
  return new Promise((resolve, reject) => void zk.exists(path, () => resolve()).catch(reject));
}

/** Waits until the znode is deleted, if it exists. */
export function gone(zk: ZooKeeper, path: string): Promise<void> {
  return new Promise((resolve, reject) => {
    let found: unknown;
    // The watch on a missing znode stays, and fires when somebody creates it.
    zk.exists(path, ({ type }) => resolve(found && type !== 'NodeDeleted' ? gone(zk, path) : undefined)).then(
      (stat) => {
        found = stat;
        if (!found) resolve();
      },
      reject,
    );
  });
}

export async function lineIn(zk: ZooKeeper, parent: string): Promise<string[]> {
  const paths = (await zk.getChildren(parent)).map((name) => `${parent.replace(/\/$/, '')}/${name}`);
  return paths.sort((a, b) => sequenceOf(a) - sequenceOf(b));
}

/** @returns the child with the lowest sequence number, if there is one. */
export async function first(zk: ZooKeeper, parent: string): Promise<string | null> {
  return (await lineIn(zk, parent))[0] ?? null;
}

/** @returns the sequential znode just ahead of `place`, or null if that is first. @throws NoNode if it isn't in line. */
export async function ahead(zk: ZooKeeper, place: string): Promise<string | null> {
  const line = await lineIn(zk, parentOf(validPath(place)) ?? place);
  if (!line.includes(place)) throw namedError('NoNode', `${place} is not in line`);
  return line[line.indexOf(place) - 1] ?? null;
}
