/** Actors that use kazoo's lock and client. */

import type { Actors } from '../../kernel/actor.ts';
import { kazooLockMachine } from '../../machines/lock/kazoo-lock.ts';
import { clientPresets } from '../../machines/session/behaviour.ts';
import { sessionActor } from './session.ts';

/** The input of kazoo's lock: it has no permits, and its GUID is derived from its owner's name. */
export interface KazooLockSettings {
  path: string;
  sessionTimeoutMs: number;
  servers: number;
  acquireTimeoutMs?: number;
}

/** kazoo's lock and client, as written. The lock reports no doubt or loss, so the asker gets the client's session events. */
export function kazooLockOf(name: string, asker: string, settings: KazooLockSettings): Actors {
  const address = `${name}/lock`;
  const { sessionTimeoutMs: timeoutMs, servers, ...input } = settings;
  const both = [address, asker];
  const sessionWires = { connected: both, suspended: both, expired: both, closed: [address] };
  return {
    [address]: {
      machine: kazooLockMachine,
      input: { ...input, guid: guidOf(name) },
      clocked: true,
      wires: { submit: [`${name}/session`], held: [asker], failed: [asker], released: [asker], queued: [] },
    },
    ...sessionActor(name, { timeoutMs, servers, behaviour: clientPresets.kazoo28 }, [address], sessionWires),
  };
}

/** @returns the path of the first znode in the line of kazoo's lock, for the contender that came first. */
export function kazooPlace(name: string, path: string): string {
  return `${path}/${guidOf(name)}__lock__0000000000`;
}

/** 32 hexadecimal digits unique to a name: its character codes, padded with zeros. Those of a long name end in a hash of all. */
function guidOf(name: string): string {
  const digits = Array.from(name, (letter) => letter.charCodeAt(0).toString(16)).join('');
  if (digits.length <= 32) return digits.padEnd(32, '0');
  const hash = Array.from(digits).reduce((sum, digit) => (Math.imul(sum, 31) + digit.charCodeAt(0)) >>> 0, 0);
  return digits.slice(0, 24) + hash.toString(16).padStart(8, '0');
}
