import type { Stat } from '../../zk/messages.ts';
import { validFunction, validPath } from './arguments.ts';
import { callerContext } from './caller-context.ts';
import type { Operations } from './operations.ts';
import { endReporter, isClosed } from './report-end.ts';
import { isTemporary, isWorthRetrying, maxRetries, retryDelayMs } from './retry-rules.ts';
import type { ClientSession } from './session.ts';
import type { WatchedEvent } from './listeners.ts';
import { withReason, type ZooKeeperError } from './zookeeper-error.ts';

/** What the listener of {@link ZooKeeper.follow} gets while the znode exists. */
export interface Znode {
  data: Buffer | null;
  stat: Stat;
}

export interface Follow {
  /**
   * Calls a listener with a znode's value, now and after each change. Several quick changes may be reported as one, the
   * latest. Following continues after a reconnection, and in a new session if the client opens one. The call rejects if
   * the first read fails, for example with `NoAuth`.
   *
   * @param listener Gets `null` while the znode doesn't exist.
   * @param ended Gets the error if following has to stop, such as `SessionExpired`. Without it, that error is
   * uncaught. `close()` stops following without an error.
   * @returns a function that stops following, once the listener has had its first value.
   */
  follow(
    path: string,
    listener: (znode: Znode | null) => void,
    ended?: (error: ZooKeeperError) => void,
  ): Promise<() => void>;
}

export function clientFollow(session: ClientSession, { getData, exists }: Operations): Follow {
  const willReconnect = () => session.opensAnother && !isClosed(session);

  const follow: Follow['follow'] = (path, listener, ended) => {
    validPath(path);
    validFunction(listener, 'a listener');
    if (ended !== undefined) validFunction(ended, 'ended');
    return new Promise((resolve, reject) => {
      let last: Znode | null | undefined;
      let hasStopped = false;
      let isStoppedByCaller = false;
      /** A read was lost with its connection, or its session. */
      let isBehind = false;
      let failures = 0;
      let nextRead: NodeJS.Timeout | undefined;
      const asCaller = callerContext();
      const reportEnd = endReporter(session, ended, () => isStoppedByCaller);

      // Avoids a promise: otherwise a change right after an answer would be reported before that answer.
      function read(): void {
        if (!hasStopped) getData(path, changed).then(report, fail);
      }

      /** A missing znode can't be read, but `exists` sets a watch for it. */
      function checkExists(): void {
        if (!hasStopped) exists(path, changed).then((stat) => (stat ? read() : report(null)), fail);
      }

      function changed({ type }: WatchedEvent): void {
        if (type === 'NodeDeleted') checkExists();
        else read();
      }

      function report(znode: Znode | null): void {
        failures = 0;
        if (hasStopped || (last !== undefined && isSame(znode, last))) return;
        last = znode;
        resolve(stopFollowing);
        asCaller(() => listener(znode));
      }

      function fail(error: ZooKeeperError): void {
        if (error.name === 'NoNode') return checkExists();
        if (session.hasSocket()) return retry(error);
        if (error.name !== 'ConnectionLoss' && error.name !== 'SessionExpired') return end(error);
        isBehind = true;
        // A session that had already ended sends no more events.
        if (error.name === 'SessionExpired' && last === undefined && !willReconnect()) end(error);
      }

      function retry(error: ZooKeeperError): void {
        if (hasStopped) return;
        const keepsTrying = last !== undefined && isTemporary(error.name);
        if (!isWorthRetrying(error.name, ++failures) && !keepsTrying) return end(error);
        if (failures === maxRetries + 1)
          process.emitWarning(
            `${withReason(`can’t follow ${path}`, error.name)}. The client keeps trying while its session lasts`,
          );
        clearTimeout(nextRead);
        nextRead = setTimeout(read, retryDelayMs(failures));
      }

      function end(error: ZooKeeperError): void {
        if (hasStopped) return;
        stop();
        if (last === undefined) reject(error);
        else if (!isClosed(session)) reportEnd(error);
      }

      function stopFollowing(): void {
        isStoppedByCaller = true;
        stop();
      }

      function stop(): void {
        hasStopped = true;
        clearTimeout(nextRead);
        for (const stopListening of listening) stopListening();
      }

      const fatal = () => session.errorOf('SessionExpired', `follow ${path}`);
      const listening = [
        session.subscribe(({ type }) => {
          if (type !== 'connected' && type !== 'unwatched') return;
          if (!isBehind && session.isWatching(changed)) return;
          isBehind = false;
          read();
        }),
        session.on('expired', () => !session.opensAnother && end(fatal())),
        session.on('authFailed', () => end(fatal())),
        session.on('closed', () => {
          stop();
          reject(fatal());
        }),
      ];
      read();
    });
  };
  return { follow };
}

/** After a reconnection it may be read again though nothing has changed. */
function isSame(a: Znode | null, b: Znode | null): boolean {
  return a?.stat.mzxid === b?.stat.mzxid && a?.stat.mtimeMs === b?.stat.mtimeMs;
}
