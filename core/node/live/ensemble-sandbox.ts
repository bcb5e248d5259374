import { setTimeout as delay } from 'node:timers/promises';
import { ancestorsOf, parentOf, rootPath } from '../../zk/paths.ts';
import { connect, type ZooKeeper } from '../client.ts';
import { ZooKeeperError } from '../client/zookeeper-error.ts';
import { closeSession, Unreachable } from '../wire/reach.ts';
import { hostPort, type ConnectString, type ServerAddress } from '../wire/servers.ts';
import { dial, type ConnectionListener, type ZkConnection } from '../wire/zk-connection.ts';
import { chrooted, stripChroot, unchrooted } from '../../machines/session/chroot.ts';
import type { ErrorName } from '../../zk/errors.ts';
import { authXid, noSession, type Reply, type Request, type MultiOp } from '../../zk/messages.ts';
import { base64 } from '../client/operations.ts';

/**
 * A run's stay on an ensemble that is not ours: below a znode, with credentials, and leaving nothing behind. The machines
 * know none of that, so it isn't in the trace either.
 */
export interface EnsembleSandbox {
  dial: typeof dial;
  /** Creates the chroot where it is missing. @throws {Unreachable} */
  arrive(): Promise<void>;
  /** Closes the sessions whose connections are open. */
  closeSessions(): Promise<void>;
  /** Closes all other sessions and deletes what the run created. @returns what could not be done, a line each. */
  leave(): Promise<string[]>;
}

interface VisitSettings extends ConnectString {
  auth: readonly PlainCredential[];
  /** Hears that the ensemble forbids what the run does. */
  denied: (error: Unreachable) => void;
}

/** How long to wait for an answer at the end before the next way is tried. */
const answerWithinMs = 3000;

export function ensembleSandbox({ servers, chroot, auth, denied }: VisitSettings): EnsembleSandbox {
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

/** What the connections of one visit share. */
export interface Guest {
  /** The znode that the run takes for the root; empty for the real one. */
  chroot: string;
  auth: readonly PlainCredential[];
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
export interface PlainCredential {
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

type Create = Extract<MultiOp, { mode: unknown }>;

/** The znodes that a run creates and that outlive its sessions. */
export function footprint() {
  const made = new Set<string>();
  /** How many znodes we may have created below each, by its path. */
  const births = new Map<string, number>();
  /** How many times we have changed the data of each. */
  const writes = new Map<string, number>();

  function count(request: Request, by: 1 | -1): void {
    for (const { path } of createsIn(request)) {
      const parent = parentOf(path) ?? path;
      births.set(parent, (births.get(parent) ?? 0) + by);
    }
    for (const operation of operationsIn(request))
      if (operation.op === 'setData') writes.set(operation.path, (writes.get(operation.path) ?? 0) + by);
  }

  async function isOursAlone(zk: ZooKeeper, path: string): Promise<boolean> {
    const stat = await zk.exists(path);
    if (stat === null) return true;
    // cversion counts every child that came or went, and there are none left.
    const hadOurChildren = stat.numChildren === 0 && stat.cversion / 2 <= (births.get(path) ?? 0);
    return hadOurChildren && stat.version === (writes.get(path) ?? 0);
  }

  function asked(request: Request): void {
    count(request, 1);
  }

  function answered(request: Request, { error, body }: Reply): void {
    if (error !== null) return count(request, -1);
    const results = 'results' in body ? body.results : [body];
    for (const [index, one] of operationsIn(request).entries()) {
      const result = results[index];
      if (isCreate(one) && !isEphemeral(one) && result && 'path' in result) made.add(result.path);
    }
  }

  return {
    asked,
    answered,
    /** Creates a persistent znode for the run, unless it is there by now. */
    async create(zk: ZooKeeper, path: string): Promise<void> {
      count({ op: 'create', path, data: '', mode: 'persistent' }, 1);
      try {
        made.add(await zk.create(path));
      } catch (error) {
        if ((error as Error).name !== 'NodeExists') throw error;
      }
    },
    isEmpty: () => made.size === 0,
    /**
     * Deletes them, but for those that somebody else has used: with children, or former children, or data that are not ours.
     * @returns a line about each that stays.
     */
    async erase(zk: ZooKeeper): Promise<string[]> {
      await zk.sync(rootPath);
      const stays: string[] = [];
      for (const path of [...made].sort(deepestFirst))
        try {
          if (await isOursAlone(zk, path)) await zk.delete(path, writes.get(path) ?? 0);
          else stays.push(`${path} stays, as somebody else uses it`);
        } catch (error) {
          const { name } = error as Error;
          if (name !== 'NoNode') stays.push(`${path} stays, as it cannot be deleted: ${name}`);
        }
      return stays;
    },
  };
}

export type Footprint = ReturnType<typeof footprint>;

function deepestFirst(a: string, b: string): number {
  return b.split('/').length - a.split('/').length;
}

function isEphemeral({ mode }: Create): boolean {
  return mode === 'ephemeral' || mode === 'ephemeralSequential';
}

function createsIn(request: Request): Create[] {
  return operationsIn(request).filter(isCreate);
}

function operationsIn(request: Request): readonly Request[] {
  return request.op === 'multi' ? request.ops : [request];
}

function isCreate(request: Request): request is Create {
  return 'mode' in request && 'data' in request;
}
