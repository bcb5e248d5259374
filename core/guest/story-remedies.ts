/** Calls that no solution needs. The stories' listings have them, and a reader may type those into an exercise. */

import { formatValue, validNumber, validText } from '../node/client/arguments.ts';
import type { ZooKeeper } from '../node/client/zookeeper.ts';
import { ahead, gone, lineIn, sequenceOf, tryCreate } from './lock-steps.ts';
import { sleep } from './timers.ts';
import { readClock } from './turn.ts';

interface Permit {
  release: () => unknown;
}

const unitsMs: Record<string, number> = { ms: 1, s: 1000, second: 1000, minute: 60_000 };
const ratePattern = /^(\d+) (?:a|(?:every|in) ([\d.]+))\s(\w+)$/;

function parseRate(rate: unknown): { quota: number; windowMs: number } {
  const [, count, length = 1, unit = ''] = ratePattern.exec(validText(rate, 'a rate')) ?? [];
  const quota = Number(count);
  const windowMs = Number(length) * (unitsMs[unit] ?? NaN);
  if (quota > 0 && windowMs > 0) return { quota, windowMs };
  throw new TypeError(`a rate looks like '300 a minute' or '1 every 250 ms', not ${formatValue(rate)}`);
}

async function joinLine(zk: ZooKeeper, path: string): Promise<string> {
  await tryCreate(zk, path);
  return zk.create(`${path}/lock-`, '', { mode: 'ephemeralSequential' });
}

/** A fixed-window limiter that all processes share. It reserves a place in a window, and waits for that to begin. */
export async function rateLimit(zk: ZooKeeper, rate: unknown): Promise<void> {
  const { quota, windowMs } = parseRate(rate);
  let window = Math.floor(readClock() / windowMs);
  for (;;) {
    const place = sequenceOf(await joinLine(zk, `/rate-${window}`));
    if (place < quota) return sleep(Math.ceil(window * windowMs - readClock()));
    window += Math.floor(place / quota);
  }
}

/** @returns null if somebody else has the lock. */
export async function tryLock(zk: ZooKeeper, path: string): Promise<Permit | null> {
  const place = await joinLine(zk, path);
  const release = (): Promise<void> => zk.delete(place);
  if (!(await ahead(zk, place))) return { release };
  await release();
  return null;
}

/** @returns a function that takes one of this process's permits. */
export function localSemaphore(): (permits: number) => Promise<Permit> {
  const held = new Set<Promise<void>>();
  return async (permits) => {
    validNumber(permits, 'the number of permits');
    while (held.size >= permits) await Promise.race(held);
    let wake: () => void;
    const released = new Promise<void>((resolve) => (wake = resolve));
    held.add(released);
    return {
      release() {
        held.delete(released);
        wake();
      },
    };
  };
}

/** After a create under `/lock` has failed: finds the znode whose name begins with `id`, or creates it if the request was lost. */
export async function findMine(zk: ZooKeeper, id: unknown): Promise<string> {
  const prefix = `/lock/${validText(id, 'an id')}`;
  try {
    const mine = (await lineIn(zk, '/lock')).find((path) => path.startsWith(prefix));
    return mine ?? (await zk.create(`${prefix}__lock__`, '', { mode: 'ephemeralSequential' }));
  } catch (error) {
    if ((error as Error).name === 'ConnectionLoss') return findMine(zk, id);
    throw error;
  }
}

/** Calls back once the znode doesn't exist. Like the watch behind it, this outlasts a connection, but not the session. */
export async function whenGone(zk: ZooKeeper, path: string, callback: () => unknown): Promise<unknown> {
  if (typeof callback !== 'function')
    throw new TypeError('whenGone needs a function to call: whenGone(path, callback)');
  try {
    await gone(zk, path);
  } catch (error) {
    const { name } = error as Error;
    if (name === 'ConnectionLoss') return whenGone(zk, path, callback);
    if (name === 'SessionExpired') return undefined;
    throw error;
  }
  return callback();
}
