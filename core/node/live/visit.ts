import { setTimeout as delay } from 'node:timers/promises';
import { ancestorsOf } from '../../zk/paths.ts';
import { connect, type ZooKeeper } from '../client.ts';
import { ZooKeeperError } from '../client/zookeeper-error.ts';
import { closeSession, Unreachable } from '../wire/reach.ts';
import { hostPort, type ConnectString } from '../wire/servers.ts';
import type { dial } from '../wire/zk-connection.ts';
import { footprint } from './footprint.ts';
import { guestLine, type GuestCredential, type GuestLine } from './guest-line.ts';

/**
 * A run's stay on an ensemble that is not ours: below a znode, with credentials, and leaving nothing behind. The machines
 * know none of that, so it isn't in the trace either.
 */
export interface EnsembleVisit {
  dial: typeof dial;
  /** Creates the chroot where it is missing. @throws {Unreachable} */
  arrive(): Promise<void>;
  /** Closes the sessions whose connections are open. */
  closeSessions(): Promise<void>;
  /** Closes all other sessions and deletes what the run created. @returns what could not be done, a line each. */
  leave(): Promise<string[]>;
}

interface VisitSettings extends ConnectString {
  auth: readonly GuestCredential[];
  /** Hears that the ensemble forbids what the run does. */
  denied: (error: Unreachable) => void;
}

/** How long to wait for an answer at the end before the next way is tried. */
const answerWithinMs = 3000;

export function visit({ servers, chroot, auth, denied }: VisitSettings): EnsembleVisit {
  const sessions = new Map<string, string>();
  const left = footprint();
  const lines = new Set<GuestLine>();
  const guest = { chroot, auth, sessions, left, denied: (error: string, what: string) => denied(refusal(error, what)) };

  /** Does something in a session of its own, on the real root. */
  async function housekeeping<T>(act: (zk: ZooKeeper) => Promise<T>): Promise<T> {
    const zk = await connect(servers.map(hostPort).join(','), { auth, connectWithinMs: answerWithinMs });
    try {
      return await act(zk);
    } finally {
      await zk.close();
    }
  }

  /** Creates every znode of a path that is missing. */
  async function ensure(zk: ZooKeeper, path: string): Promise<void> {
    for (const part of [...ancestorsOf(path), path]) if ((await zk.exists(part)) === null) await left.create(zk, part);
  }

  return {
    dial(server, heard) {
      const line = guestLine(guest, server, heard);
      lines.add(line);
      return line;
    },
    async arrive() {
      if (chroot === '') return;
      try {
        await housekeeping((zk) => ensure(zk, chroot));
      } catch (error) {
        if (error instanceof ZooKeeperError) throw refusal(error.name, error.message);
        throw error;
      }
    },
    async closeSessions() {
      const patience = delay(answerWithinMs, undefined, { ref: false });
      await Promise.race([patience, Promise.all([...lines].map((line) => line.closeSession()))]);
    },
    async leave() {
      try {
        const open = [...sessions].map(([sessionId, password]) => ({ sessionId, password }));
        await Promise.all(open.map((session) => closeSession(servers, session, answerWithinMs * servers.length)));
        return left.isEmpty() ? [] : await housekeeping(left.erase);
      } catch (error) {
        return [`could not tidy up, sessions end with their timeout: ${(error as Error).message}`];
      }
    },
  };
}

const remedies: Partial<Record<string, string>> = {
  NoAuth: 'use --auth, or a znode where you may: --on HOST:PORT/PATH',
  SessionClosedRequireSaslAuth: 'it takes only clients that log in with SASL, which zootrope cannot',
  Unimplemented: 'this needs ZooKeeper 3.5 or newer',
};

/** @param what such as `create2 /app`, where the 2 is the protocol's. */
function refusal(error: string, what: string): Unreachable {
  const refuses = error === 'NoAuth' ? 'does not permit' : 'refuses';
  const remedy = remedies[error] === undefined ? '' : `; ${remedies[error]}`;
  return new Unreachable(`${error}: the ensemble ${refuses} "${what.replace(/^create2/, 'create')}"${remedy}`);
}
