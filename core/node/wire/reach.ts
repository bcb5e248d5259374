import { noPassword, noSession } from '../../zk/messages.ts';
import { perAddress, type ServerAddress } from './servers.ts';
import { dial } from './zk-connection.ts';

/** The ensemble cannot be used: no server answers like a ZooKeeper, or it denies our requests. */
export class Unreachable extends Error {
  override name = 'Unreachable';
}

interface Session {
  sessionId: string;
  password: string;
}

/**
 * Tries each server in turn until one grants a session, and closes that session again.
 * @param timeoutMs for all servers together.
 * @throws {Unreachable}
 */
export async function checkReachable(servers: readonly ServerAddress[], timeoutMs: number): Promise<void> {
  await closeSession(servers, { sessionId: noSession, password: noPassword }, timeoutMs);
}

/**
 * Closes a session that has no connection, on the first server that answers.
 * @param timeoutMs for all of them together.
 * @throws {Unreachable}
 */
export async function closeSession(
  servers: readonly ServerAddress[],
  session: Session,
  timeoutMs: number,
): Promise<void> {
  const reasons: string[] = [];
  const attempts = await perAddress(servers, timeoutMs);
  for (const server of attempts) {
    const reason = await tryServer(server, session, Math.ceil(timeoutMs / attempts.length));
    if (reason === undefined) return;
    reasons.push(`${server.host}:${server.port} (${reason})`);
  }
  throw new Unreachable(`no ZooKeeper answers at ${reasons.join(', ')}`);
}

/** @returns why the server does not answer, or undefined when it does. */
function tryServer(server: ServerAddress, session: Session, timeoutMs: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const connection = dial(server, {
      opened: () => connection.send({ type: 'connect', lastZxidSeen: 0, timeoutMs, ...session }),
      received(message) {
        const open = message.type === 'connected' && message.sessionId !== noSession;
        if (open) connection.send({ type: 'request', xid: 1, request: { op: 'closeSession' } });
        else finish(undefined);
      },
      ended: finish,
    });
    const timer = setTimeout(() => finish(`no answer within ${timeoutMs} ms`), timeoutMs);

    function finish(reason: string | undefined): void {
      clearTimeout(timer);
      connection.drop();
      resolve(reason);
    }
  });
}
