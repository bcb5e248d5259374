import {
  noPassword,
  noSession,
  pingXid,
  type ClientMessage,
  type ConnectRequest,
  type RequestMessage,
  type ServerMessage,
} from '../../zk/messages.ts';
import { authInfos } from '../tree/auth-infos.ts';
import {
  replyToCommitted,
  executeLocally,
  carryOutAtOnce,
  wayOf,
  type RequestResult,
} from '../replica/execute-request.ts';
import type { TxnResult } from '../tree/data-tree.ts';
import type { Proposal } from '../changes/proposal.ts';
import type { Role } from '../quorum/role.ts';
import type { Effect, Replica } from '../replica/replica.ts';
import type { RecordBody } from './outbox.ts';
import { sessionPassword } from './session-ids.ts';
import type { WatchOwner } from '../tree/watches.ts';

/** What a request processor needs from its server. */
export interface ProcessorContext extends Pick<Role, 'touch' | 'check' | 'submit' | 'flush' | 'validate'> {
  name: string;
  /** The shortest and the longest session timeout that it grants. Source: `minSessionTimeout`, `maxSessionTimeout`. */
  timeoutsMs: readonly [number, number];
  own: Replica;
  nextSession(): string;
  nextTicket(): number;
  send(connection: string, message: ServerMessage): void;
  hangUp(connection: string): void;
  record(fact: RecordBody): void;
  /** Whether requests that need no agreement have to wait for the disk anyway. */
  waitsForDisk(): boolean;
}

/**
 * Where the clients of one server are served: their connections, and the order in which each of them is answered.
 *
 * Requests of one connection are answered in the order in which they came: one that can be carried out here waits for
 * those before it that have to be agreed on. Source: `ZooKeeperServer.processConnectRequest`, `CommitProcessor`,
 * `FinalRequestProcessor`.
 */
export function requestProcessor(around: ProcessorContext) {
  const { own, record } = around;
  const [leastMs, mostMs] = around.timeoutsMs;
  const lines = new Map<string, ConnectionQueue>();
  const waiting = new Map<number, ConnectionQueue>();

  function put(effects: readonly Effect[]): void {
    for (const effect of effects) {
      if ('fact' in effect) record(effect.fact);
      else {
        const { event, path, watcher } = effect.tell;
        around.send(watcher.connection, { type: 'notification', event, path });
      }
    }
  }

  /** The connection is gone. */
  function forget(connection: string): void {
    const line = lines.get(connection);
    if (line?.client) own.forget(line.client);
    lines.delete(connection);
  }

  function close(connection: string): void {
    forget(connection);
    around.hangUp(connection);
  }

  function closeConnectionsOf(session: string): void {
    for (const { connection, client } of lines.values()) if (client?.session === session) close(connection);
  }

  function lineOf(connection: string, address = '127.0.0.1'): ConnectionQueue {
    const line = lines.get(connection) ?? { connection, address, early: [], asked: requestQueue<QueuedRequest>() };
    lines.set(connection, line);
    return line;
  }

  function ticketFor(line: ConnectionQueue): number {
    const ticket = around.nextTicket();
    waiting.set(ticket, line);
    return ticket;
  }

  /** @returns who waits for this, if it is still there. */
  function redeem(ticket: number): ConnectionQueue | undefined {
    const line = waiting.get(ticket);
    waiting.delete(ticket);
    return line && lines.get(line.connection) === line ? line : undefined;
  }

  function greet(line: ConnectionQueue, request: ConnectRequest): void {
    // This client has seen more than this server has: let it find one that is not behind.
    if (request.lastZxidSeen > own.tree.lastZxid()) return close(line.connection);
    const timeoutMs = Math.min(Math.max(request.timeoutMs, leastMs), mostMs);
    const { sessionId, password } = request;
    if (sessionId === noSession) {
      line.greeted = { session: around.nextSession(), timeoutMs };
      const asker = { server: around.name, ticket: ticketFor(line) };
      return around.submit({ session: line.greeted.session, ask: { op: 'createSession', timeoutMs }, asker });
    }
    line.greeted = { session: sessionId, timeoutMs };
    // The client that was on this session has to go, even if the newcomer turns out not to know the password.
    closeConnectionsOf(sessionId);
    if (isHex.test(sessionId) && password === sessionPassword(sessionId))
      around.validate(ticketFor(line), sessionId, timeoutMs);
    else refuse(line, sessionId);
  }

  function refuse({ connection }: ConnectionQueue, session: string): void {
    record({ kind: 'session', change: 'refused', session });
    around.send(connection, { type: 'connected', timeoutMs: 0, sessionId: noSession, password: noPassword });
    close(connection);
  }

  function attach(line: ConnectionQueue, { session, timeoutMs }: NonNullable<ConnectionQueue['greeted']>): void {
    const { connection } = line;
    line.client = { connection, session, auth: authInfos(line.address) };
    const password = sessionPassword(session);
    around.send(connection, { type: 'connected', timeoutMs, sessionId: session, password });
    for (const message of line.early.splice(0)) serve(line, message);
  }

  function serve(line: ConnectionQueue, { xid, request }: RequestMessage): void {
    const { session, timeoutMs } = line.greeted!;
    const { auth } = line.client!;
    const way = wayOf(request);
    if (way === 'atOnce') return serveAtOnce(line, { type: 'request', xid, request });
    around.touch(session, timeoutMs);
    const refused = way === 'agreed' ? undefined : around.check(session);
    if (refused) line.asked.push({ xid, request, settled: { outcome: refused } });
    else if (way === 'here' && !around.waitsForDisk()) line.asked.push({ xid, request });
    else {
      const ticket = ticketFor(line);
      line.asked.push({ xid, request, ticket });
      if (way === 'agreed')
        around.submit({ session, ask: request, auth: auth.list(), asker: { server: around.name, ticket } });
      else around.flush(ticket);
    }
    answerAll(line);
  }

  function answerAll(line: ConnectionQueue): void {
    for (let next = line.asked.first(); next && line.client; next = line.asked.first()) {
      if (next.ticket !== undefined && next.settled === undefined) return;
      line.asked.take();
      answer(line, line.client, next);
    }
  }

  function answer({ connection }: ConnectionQueue, client: WatchOwner, { xid, request, settled }: QueuedRequest): void {
    // The session has gone on with another server: what comes from here is not to be done behind its back.
    if (settled?.outcome === 'SessionMoved') return close(connection);
    const { outcome, effects } = settled
      ? { outcome: settled.outcome, effects: [] }
      : executeLocally(request, own, client);
    put(effects);
    reply(connection, request.op === 'ping' ? pingXid : xid, own.tree.lastZxid(), outcome);
    if (request.op === 'closeSession') close(connection);
  }

  function serveAtOnce({ connection, client, greeted }: ConnectionQueue, { xid, request }: RequestMessage): void {
    const { outcome, zxid, carriesOn } = carryOutAtOnce(request, client!.auth);
    if (outcome === 'Unimplemented') around.touch(greeted!.session, greeted!.timeoutMs);
    reply(connection, xid, zxid, outcome);
    if (!carriesOn) close(connection);
  }

  function reply(connection: string, xid: number, zxid: number, outcome: RequestResult): void {
    if (typeof outcome === 'string') around.send(connection, { type: 'reply', xid, zxid, error: outcome, body: null });
    else if (outcome) around.send(connection, { type: 'reply', xid, zxid, error: null, body: outcome });
  }

  function settleFor(line: ConnectionQueue, ticket: number, { txn }: Proposal, result: TxnResult): void {
    if (txn.type === 'createSession') return attach(line, line.greeted!);
    const asked = line.asked.find((request) => request.ticket === ticket);
    if (asked) asked.settled = { outcome: replyToCommitted(asked.request, result) };
    answerAll(line);
  }

  return {
    /** @param address where the client is, such as `127.0.0.1`. */
    accept: (connection: string, address?: string) => void lineOf(connection, address),
    receive(connection: string, message: ClientMessage): void {
      const line = lineOf(connection);
      if (message.type === 'connect' && !line.greeted) greet(line, message);
      else if (message.type === 'request' && line.client) serve(line, message);
      else if (message.type === 'request' && line.greeted) line.early.push(message);
      else close(connection);
    },
    forget,
    /** A transaction has been applied: watch events go out, then the client is answered. */
    settle(proposal: Proposal, { result, effects }: { result: TxnResult; effects: readonly Effect[] }): void {
      put(effects);
      const { txn, asker, header } = proposal;
      const line = asker?.server === around.name ? redeem(asker.ticket) : undefined;
      if (line && asker) settleFor(line, asker.ticket, proposal, result);
      if (txn.type === 'closeSession') closeConnectionsOf(header.session);
    },
    /** All that the leader had committed when it heard of this sync has been applied. */
    flushed(ticket: number): void {
      const line = redeem(ticket);
      const asked = line?.asked.find((request) => request.ticket === ticket);
      if (!line || !asked) return;
      delete asked.ticket;
      answerAll(line);
    },
    /** The leader knows this session, or does not. */
    validated(ticket: number, valid: boolean): void {
      const line = redeem(ticket);
      if (!line?.greeted) return;
      if (valid) attach(line, line.greeted);
      else refuse(line, line.greeted.session);
    },
    disconnect: close,
    /** Hangs up on everyone. */
    close(): void {
      waiting.clear();
      for (const connection of lines.keys()) close(connection);
    },
  };
}

const isHex = /^0x[0-9a-f]+$/;

/** What a request processor knows of one connection. */
export interface ConnectionQueue {
  connection: string;
  /** Where it comes from, such as `127.0.0.1`. */
  address: string;
  /** What it asked for in its handshake, from then on. */
  greeted?: { session: string; timeoutMs: number };
  /** Once it has its session: this object is the identity of its watches. */
  client?: WatchOwner;
  /** What came before that. */
  early: RequestMessage[];
  /** Not answered yet, in order. */
  asked: WaitingLine<QueuedRequest>;
}

export interface QueuedRequest extends Omit<RequestMessage, 'type'> {
  /** Set for a request that has to go to the leader. */
  ticket?: number;
  /** Absent while it is not known; what it says may be nothing. */
  settled?: { outcome: RequestResult };
}

/** First come, first served: to take one costs the same however many wait, where an array would move all of them. */
interface WaitingLine<T> {
  push(item: T): void;
  first(): T | undefined;
  take(): void;
  find(is: (item: T) => boolean): T | undefined;
}

export function requestQueue<T>(): WaitingLine<T> {
  let all: T[] = [];
  let gone = 0;
  return {
    push: (item) => void all.push(item),
    first: () => all[gone],
    take() {
      gone++;
      if (2 * gone < all.length) return;
      all = all.slice(gone);
      gone = 0;
    },
    find(is) {
      for (let at = gone; at < all.length; at++) if (is(all[at]!)) return all[at];
      return undefined;
    },
  };
}
