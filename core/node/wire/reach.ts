import { authXid, noPassword, noSession, type Request } from '../../zk/messages.ts';
import { diagnose, type FailedAttempt } from './no-session.ts';
import { hostPort, perAddress, type ServerAddress } from './servers.ts';
import { dial } from './zk-connection.ts';

/**
 * The error for an ensemble that can't be used. {@link connect} rejects with it if no server grants a session, and its
 * message gives a reason for each server. It isn't a {@link ZooKeeperError}, and has no `code` or `definite`.
 * @see docs/client/connect.md#fix-a-failed-connection
 */
export class Unreachable extends Error {
  override name = 'Unreachable';
}

interface Session {
  sessionId: string;
  password: string;
  /** Requests that present credentials. A server that requires a login doesn't even close a session without them. */
  auth?: readonly Request[];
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
  const failures = new Map<ServerAddress, FailedAttempt>();
  const attempts = await perAddress(servers, timeoutMs);
  for (const server of attempts) {
    const failure = await tryServer(server, session, Math.ceil(timeoutMs / attempts.length));
    if (failure === undefined) return;
    failures.set(server, failure);
  }
  const reasons = await Promise.all(
    [...failures].map(async ([server, failure]) => `${hostPort(server)} (${(await diagnose(server, failure)).why})`),
  );
  const isSomebodyThere = [...failures.values()].some(({ kind }) => kind !== 'other');
  throw new Unreachable(`${isSomebodyThere ? 'no session from' : 'no ZooKeeper answers at'} ${reasons.join(', ')}`);
}

/** @returns why the server does not answer, or undefined when it does. */
function tryServer(
  server: ServerAddress,
  { auth = [], ...session }: Session,
  timeoutMs: number,
): Promise<FailedAttempt | undefined> {
  return new Promise((resolve) => {
    const connection = dial(server, {
      opened() {
        connection.send({ type: 'connect', lastZxidSeen: 0, timeoutMs, ...session });
      },
      received(message) {
        if (message.type === 'reply' && message.xid === authXid && message.error === null) return;
        if (message.type !== 'connected' || message.sessionId === noSession) return finish(undefined);
        for (const request of auth) connection.send({ type: 'request', xid: authXid, request });
        connection.send({ type: 'request', xid: 1, request: { op: 'closeSession' } });
      },
      ended: (why, kind) => finish({ why, kind }),
    });
    const timer = setTimeout(() => finish({ why: `no answer within ${timeoutMs} ms`, kind: 'other' }), timeoutMs);

    function finish(failure: FailedAttempt | undefined): void {
      clearTimeout(timer);
      connection.drop();
      resolve(failure);
    }
  });
}
