/** Tells what really happens to the locks on a ZooKeeper server. It changes nothing there, and never reads a znode's data. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Observation } from '../../trace/recording/observation.ts';
import { type ClientOptions, connect, type ErrorName, Unreachable, type ZooKeeper, ZooKeeperError } from '../client.ts';
import { explainLogin } from '../wire/explain-login.ts';
import { readOnOption } from '../wire/servers.ts';
import { type ContenderReports, reportContenders } from './report-contenders.ts';

export interface ServerObserver {
  /** First reports all that the server has done so far, if the server still answers. */
  close(): Promise<void>;
}

export type ServerAccess = Pick<ClientOptions, 'auth' | 'tls'>;

/** Short, so that a silent server is soon given up. */
const timeoutMs = 6000;
const connectWithinMs = 4000;
const retryMs = 500;
const closeWithinMs = 2000;

/**
 * After a lost connection, it reports the unobserved period, and starts again in a new session.
 *
 * @throws {Unreachable} if it can't begin. @throws {UsageError} for a malformed connect string.
 */
export async function observeServer(
  connectString: string,
  observe: (observation: Observation) => void,
  access: ServerAccess = {},
): Promise<ServerObserver> {
  const { chroot } = readOnOption(connectString);
  const knownLocks = new Set<string>();
  const closing = new AbortController();
  let current: { zk: ZooKeeper; reports: ContenderReports } | undefined;

  async function begin(): Promise<void> {
    const zk = await connect(connectString, { ...access, timeoutMs, connectWithinMs, closeWithinMs: retryMs });
    try {
      closing.signal.throwIfAborted();
      const reports = await reportContenders(zk, { chroot, knownLocks, observe, signal: closing.signal });
      current = { zk, reports };
      void reports.lost.then(() => beginAgain(zk));
    } catch (error) {
      await zk.close();
      throw error;
    }
  }

  async function beginAgain(lost: ZooKeeper): Promise<void> {
    current = undefined;
    await lost.close();
    while (!closing.signal.aborted) {
      try {
        return await begin();
      } catch {
        await delay(retryMs, undefined, { ref: false });
      }
    }
  }

  await begin().catch((error: unknown) => {
    throw error instanceof ZooKeeperError ? cannotObserve(connectString, error, access) : error;
  });
  return {
    async close() {
      await Promise.race([current?.reports.catchUp(), delay(closeWithinMs, undefined, { ref: false })]);
      closing.abort();
      await current?.zk.close();
    },
  };
}

function cannotObserve(connectString: string, { name }: ZooKeeperError, { auth = [] }: ServerAccess): Unreachable {
  const tooOld = '--on needs the recursive watches of ZooKeeper 3.6 or later';
  const hints: Partial<Record<ErrorName, string>> = {
    NoAuth: '; --auth or $ZOOTROPE_AUTH takes credentials, such as digest:USER:PASSWORD',
    SessionClosedRequireSaslAuth: `; ${explainLogin(auth, '--auth digest:USER:PASSWORD')}`,
    Unimplemented: `; ${tooOld}`,
    // `WatchManagerOptimized` throws on a recursive watch, and the server reports any such exception under this name.
    MarshallingError:
      '; --on needs recursive watches, which a server lacks if its zookeeper.watchManagerName is WatchManagerOptimized',
    // An old server hangs up on a request that it doesn't know.
    ConnectionLoss: `; ${tooOld}`,
  };
  return new Unreachable(`cannot observe ${connectString}: ${name}${hints[name] ?? ''}`);
}
