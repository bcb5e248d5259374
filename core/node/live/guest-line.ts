import { chrooted, stripChroot, unchrooted } from '../../machines/session/chroot.ts';
import type { ServerAddress } from '../wire/servers.ts';
import type { ErrorName } from '../../zk/errors.ts';
import { authXid, noSession, type Reply, type Request } from '../../zk/messages.ts';
import { base64 } from '../client/operations.ts';
import { dial, type ConnectionListener, type ZkConnection } from '../wire/zk-connection.ts';
import type { Footprint } from './footprint.ts';

/** What the connections of one visit share. */
export interface Guest {
  /** The znode that the run takes for the root; empty for the real one. */
  chroot: string;
  auth: readonly GuestCredential[];
  /** Passwords of the sessions that are open, by session id. */
  sessions: Map<string, string>;
  left: Footprint;
  /** Hears of every request that the ensemble refuses to us whatever it holds, such as `create /report-lock`. */
  denied(error: ErrorName, what: string): void;
}

/** Errors that say nothing of the znodes or the run: the ensemble doesn't let us do what the run does, or doesn't know how. */
const refusals: ReadonlySet<ErrorName> = new Set<ErrorName>([
  'NoAuth',
  'AuthFailed',
  'SessionClosedRequireSaslAuth',
  'Unimplemented',
  'InvalidACL',
  'NotReadOnly',
  'EphemeralOnLocalSession',
  'QuotaExceeded',
]);

/** Such as `digest` and `name:password`. */
export interface GuestCredential {
  scheme: string;
  auth: string;
}

/** A connection whose client knows neither the chroot nor the credentials. */
export interface GuestLine extends ZkConnection {
  /** Closes the session that it carries. Done when the server has said so, or the connection is gone. */
  closeSession(): Promise<void>;
}

/** No machine counts this far. */
const lastXid = 2 ** 31 - 1;

export function guestLine(guest: Guest, server: ServerAddress, heard: ConnectionListener): GuestLine {
  const { chroot, auth, sessions, left } = guest;
  const asked = new Map<number, Request>();
  let sessionId = noSession;
  let closing = false;
  let finish!: () => void;
  const finished = new Promise<void>((resolve) => (finish = resolve));

  const line = dial(server, {
    opened: heard.opened,
    ended(why) {
      finish();
      heard.ended(why);
    },
    received(message) {
      if (message.type === 'reply') return answered(message);
      if (message.type === 'notification')
        return heard.received({ ...message, path: stripChroot(message.path, chroot) });
      sessions.delete(sessionId);
      sessionId = message.sessionId;
      if (sessionId !== noSession) sessions.set(sessionId, message.password);
      for (const credential of auth)
        line.send({
          type: 'request',
          xid: authXid,
          request: { op: 'auth', scheme: credential.scheme, auth: base64(credential.auth) },
        });
      if (closing) ask(lastXid, { op: 'closeSession' });
      heard.received(message);
    },
  });

  function ask(xid: number, request: Request): void {
    asked.set(xid, request);
    left.asked(request);
    line.send({ type: 'request', xid, request });
  }

  function answered(reply: Reply): void {
    const request = asked.get(reply.xid) ?? { op: 'auth', scheme: '', auth: null };
    asked.delete(reply.xid);
    if (reply.error !== null && refusals.has(reply.error))
      guest.denied(reply.error, 'path' in request ? `${request.op} ${request.path}` : request.op);
    if (reply.xid === authXid) return;
    left.answered(request, reply);
    if (request.op === 'closeSession') {
      sessions.delete(sessionId);
      finish();
    }
    heard.received(reply.error === null ? { ...reply, body: unchrooted(reply.body, chroot) } : reply);
  }

  return {
    send(message) {
      if (message.type === 'request') return ask(message.xid, chrooted(message.request, chroot));
      sessionId = message.sessionId;
      line.send(message);
    },
    drop() {
      line.drop();
      finish();
    },
    closeSession() {
      closing = true;
      if (sessions.has(sessionId)) ask(lastXid, { op: 'closeSession' });
      return finished;
    },
  };
}
