import {
  noPassword,
  noSession,
  pingXid,
  type ClientMessage,
  type ConnectRequest,
  type RequestMessage,
} from '../../../zk/messages.ts';
import type { Proposal } from '../changes/proposal.ts';
import type { Role } from '../quorum/role.ts';
import {
  executeImmediately,
  executeLocally,
  replyToCommitted,
  routeOf,
  type RequestResult,
} from '../replica/execute-request.ts';
import type { Effect, Replica } from '../replica/replica.ts';
import { authInfos } from '../tree/auth-infos.ts';
import type { WatchOwner } from '../tree/watches.ts';
import type { Outbox } from './outbox.ts';
import { sessionPassword } from './session-ids.ts';

/** What a request processor needs from its server. */
interface ProcessorHost {
  name: string;
  out: Outbox;
  replica: Replica;
  /** The shortest and the longest session timeout that it grants. Source: `minSessionTimeout`, `maxSessionTimeout`. */
  timeoutsMs: readonly [number, number];
  nextSession(): string;
  role(): Role | undefined;
  /** Whether reads have to wait for the disk too. */
  waitsForDisk(): boolean;
}

interface Connection {
  id: string;
  /** The client's, such as `127.0.0.1`. */
  address: string;
  /** Set when the connect request has arrived. */
  handshake?: { session: string; timeoutMs: number };
  /** Set when the session is established. This object identifies the connection's watches. */
  client?: WatchOwner;
  /** Requests that arrived before the session was established. */
  early: RequestMessage[];
  unanswered: ReturnType<typeof requestQueue<QueuedRequest>>;
}

interface QueuedRequest extends Omit<RequestMessage, 'type'> {
  /** Set while the request waits for the leader or the disk. */
  ticket?: number;
  /** Set once the result is known. The outcome itself may be undefined, for no reply. */
  settled?: { outcome: RequestResult };
}

const hexId = /^0x[0-9a-f]+$/;

/**
 * Serves the clients of one server. The requests of a connection are answered in order, so a read waits for the writes
 * before it.
 *
 * Source: `ZooKeeperServer.processConnectRequest`, `CommitProcessor`, `FinalRequestProcessor`.
 */
export class RequestProcessor {
  readonly #host: ProcessorHost;
  readonly #connections = new Map<string, Connection>();
  readonly #byTicket = new Map<number, Connection>();
  #lastTicket = 0;

  constructor(host: ProcessorHost) {
    this.#host = host;
  }

  accept(id: string, address = '127.0.0.1'): Connection {
    let connection = this.#connections.get(id);
    if (!connection) this.#connections.set(id, (connection = { id, address, early: [], unanswered: requestQueue() }));
    return connection;
  }

  receive(id: string, message: ClientMessage): void {
    const connection = this.accept(id);
    if (message.type === 'connect' && !connection.handshake) this.#connect(connection, message);
    else if (message.type === 'request' && connection.client) this.#serve(connection, message);
    else if (message.type === 'request' && connection.handshake) connection.early.push(message);
    else this.close(id);
  }

  /** Drops a closed connection and its watches. */
  forget(id: string): void {
    const client = this.#connections.get(id)?.client;
    if (client) this.#host.replica.forget(client);
    this.#connections.delete(id);
  }

  close(id: string): void {
    this.forget(id);
    this.#host.out.close(id);
  }

  closeAll(): void {
    this.#byTicket.clear();
    for (const id of this.#connections.keys()) this.close(id);
  }

  /** A transaction has been applied. Its watch events go out before the reply. */
  applied({ txn, asker, header }: Proposal, { result, effects }: ReturnType<Replica['apply']>): void {
    this.#emit(effects);
    const connection = asker?.server === this.#host.name ? this.#redeem(asker.ticket) : undefined;
    if (connection && txn.type === 'createSession') this.#attach(connection);
    else if (connection) {
      const queued = connection.unanswered.find(({ ticket }) => ticket === asker!.ticket);
      if (queued) queued.settled = { outcome: replyToCommitted(queued.request, result) };
      this.#answerReady(connection);
    }
    if (txn.type === 'closeSession') this.#closeConnectionsOf(header.session);
  }

  /** This server has applied everything that the leader had committed when it received the sync. */
  flushed(ticket: number): void {
    const connection = this.#redeem(ticket);
    const queued = connection?.unanswered.find((request) => request.ticket === ticket);
    if (!connection || !queued) return;
    delete queued.ticket;
    this.#answerReady(connection);
  }

  /** The leader's answer to whether a reconnecting client's session still exists. */
  validated(ticket: number, valid: boolean): void {
    const connection = this.#redeem(ticket);
    if (!connection?.handshake) return;
    if (valid) this.#attach(connection);
    else this.#refuse(connection, connection.handshake.session);
  }

  #connect(connection: Connection, request: ConnectRequest): void {
    const host = this.#host;
    // The client has seen more than this server, so it must find one that isn't behind.
    if (request.lastZxidSeen > host.replica.tree.lastZxid()) return this.close(connection.id);
    const [minMs, maxMs] = host.timeoutsMs;
    const timeoutMs = Math.min(Math.max(request.timeoutMs, minMs), maxMs);
    const isNew = request.sessionId === noSession;
    const session = isNew ? host.nextSession() : request.sessionId;
    connection.handshake = { session, timeoutMs };
    if (isNew) {
      const asker = { server: host.name, ticket: this.#ticketFor(connection) };
      return host.role()?.submit({ session, ask: { op: 'createSession', timeoutMs }, asker });
    }
    // The session's previous connection is closed even if the new one has the wrong password.
    this.#closeConnectionsOf(session);
    if (!hexId.test(session) || request.password !== sessionPassword(session)) return this.#refuse(connection, session);
    host.role()?.validate(this.#ticketFor(connection), session, timeoutMs);
  }

  #refuse({ id }: Connection, session: string): void {
    this.#host.out.record({ kind: 'session', change: 'refused', session });
    this.#host.out.send(id, { type: 'connected', timeoutMs: 0, sessionId: noSession, password: noPassword });
    this.close(id);
  }

  #attach(connection: Connection): void {
    const { id, address } = connection;
    const { session, timeoutMs } = connection.handshake!;
    connection.client = { connection: id, session, auth: authInfos(address) };
    // A new connection has no watches until the client sets them again.
    this.#host.replica.watchedPaths.delete(session);
    this.#host.out.send(id, { type: 'connected', timeoutMs, sessionId: session, password: sessionPassword(session) });
    for (const message of connection.early.splice(0)) this.#serve(connection, message);
  }

  #serve(connection: Connection, { xid, request }: RequestMessage): void {
    const role = this.#host.role();
    const { session, timeoutMs } = connection.handshake!;
    const { auth } = connection.client!;
    const route = routeOf(request);
    if (route === 'immediate') {
      const { outcome, zxid, staysOpen } = executeImmediately(request, auth);
      if (outcome === 'Unimplemented') role?.touch(session, timeoutMs);
      this.#reply(connection.id, xid, zxid, outcome);
      if (!staysOpen) this.close(connection.id);
      return;
    }
    role?.touch(session, timeoutMs);
    const error = route === 'write' ? undefined : role?.check(session);
    if (error) connection.unanswered.push({ xid, request, settled: { outcome: error } });
    else if (route === 'local' && !this.#host.waitsForDisk()) connection.unanswered.push({ xid, request });
    else {
      const ticket = this.#ticketFor(connection);
      connection.unanswered.push({ xid, request, ticket });
      if (route !== 'write') role?.flush(ticket);
      else role?.submit({ session, ask: request, auth: auth.list(), asker: { server: this.#host.name, ticket } });
    }
    this.#answerReady(connection);
  }

  /** Answers requests in order, up to the first that is still waiting. */
  #answerReady(connection: Connection): void {
    const { unanswered } = connection;
    for (let next = unanswered.first(); next && connection.client; next = unanswered.first()) {
      if (next.ticket !== undefined && next.settled === undefined) return;
      unanswered.take();
      this.#answer(connection.client, next);
    }
  }

  #answer(client: WatchOwner, { xid, request, settled }: QueuedRequest): void {
    const { replica } = this.#host;
    // The session has moved to another server, so requests on this old connection must not take effect.
    if (settled?.outcome === 'SessionMoved') return this.close(client.connection);
    const { outcome, effects } = settled
      ? { outcome: settled.outcome, effects: [] }
      : executeLocally(request, replica, client);
    this.#emit(effects);
    this.#reply(client.connection, request.op === 'ping' ? pingXid : xid, replica.tree.lastZxid(), outcome);
    if (request.op === 'closeSession') this.close(client.connection);
  }

  #reply(id: string, xid: number, zxid: number, outcome: RequestResult): void {
    const { send } = this.#host.out;
    if (typeof outcome === 'string') send(id, { type: 'reply', xid, zxid, error: outcome, body: null });
    else if (outcome) send(id, { type: 'reply', xid, zxid, error: null, body: outcome });
  }

  #emit(effects: readonly Effect[]): void {
    for (const effect of effects) {
      if ('record' in effect) this.#host.out.record(effect.record);
      else {
        const { event, path, watcher } = effect.notify;
        this.#host.out.send(watcher.connection, { type: 'notification', event, path });
      }
    }
  }

  #closeConnectionsOf(session: string): void {
    for (const { id, client } of this.#connections.values()) if (client?.session === session) this.close(id);
  }

  #ticketFor(connection: Connection): number {
    this.#byTicket.set(++this.#lastTicket, connection);
    return this.#lastTicket;
  }

  /** @returns the connection that holds a ticket, unless it has closed since. */
  #redeem(ticket: number): Connection | undefined {
    const connection = this.#byTicket.get(ticket);
    this.#byTicket.delete(ticket);
    return connection && this.#connections.get(connection.id) === connection ? connection : undefined;
  }
}

/** A FIFO queue whose `take` is amortised O(1), unlike `Array.shift`. */
export function requestQueue<T>() {
  let items: T[] = [];
  let head = 0;
  return {
    push: (item: T) => void items.push(item),
    first: (): T | undefined => items[head],
    take(): void {
      if (2 * ++head < items.length) return;
      items = items.slice(head);
      head = 0;
    },
    find(matches: (item: T) => boolean): T | undefined {
      for (let at = head; at < items.length; at++) if (matches(items[at]!)) return items[at];
      return undefined;
    },
  };
}
