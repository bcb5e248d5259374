import { loginErrorIn } from '../../machines/session/session.ts';
import { authXid, setWatchesXid, type ClientMessage, type Reply } from '../../zk/messages.ts';
import { maxBreaks } from './requests.ts';
import { withReason } from './zookeeper-error.ts';

export interface ConnectionSetup {
  sent(message: ClientMessage): void;
  /** @returns false if the connection lacks our credentials or watches, and must be replaced. */
  accepts(reply: Reply): boolean;
  /** The server or the network has ended the connection. */
  broken(): void;
}

/** Follows the requests with which a connection begins. No caller waits for them, so nobody else would see them fail. */
export function connectionSetup(): ConnectionSetup {
  let unanswered = 0;
  let failuresInARow = 0;
  const isSetup = (xid: number) => xid === setWatchesXid || xid === authXid;

  function fail(why: string): void {
    unanswered = 0;
    if (++failuresInARow === maxBreaks) process.emitWarning(`${why}. The client keeps reconnecting`);
  }

  return {
    sent(message) {
      if (message.type === 'connect') unanswered = 0;
      else if (isSetup(message.xid)) unanswered++;
    },
    accepts(reply) {
      if (!isSetup(reply.xid) || loginErrorIn(reply) !== undefined) return true;
      if (reply.error !== null)
        fail(withReason(reply.xid === authXid ? 'can’t log in' : 'can’t renew the watches', reply.error));
      else if (--unanswered === 0) failuresInARow = 0;
      return reply.error === null;
    },
    broken() {
      if (unanswered > 0)
        fail(
          'connections break while watches or credentials are renewed: maxRequestBytes may exceed the server’s jute.maxbuffer',
        );
    },
  };
}
