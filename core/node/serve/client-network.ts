import { noSession, pingXid, type Request, type ServerMessage } from '../../zk/messages.ts';
import type { Outlet, WallClockEnsemble } from './wall-clock-ensemble.ts';

interface Link {
  server: string;
  /** Absent until the client has resumed a session or been granted one. */
  session?: string;
  isClosed?: true;
}

/**
 * The network between clients and servers, where faults are injected. A client is identified by its session, whichever
 * connection it uses.
 *
 * @param socketOf finds a connection's socket.
 * @param onRequest sees each request of a session before the ensemble does, and may inject a fault at that moment.
 */
export function clientNetwork(
  socketOf: (connection: string) => Outlet | undefined,
  onRequest: (session: string, request: Request) => void = () => {},
) {
  const links = new Map<string, Link>();
  const held = new Map<string, (() => void)[]>();
  const refused = new Set<string>();
  const losing = new Set<string>();

  function pass(connection: string, deliver: () => void): void {
    const waiting = held.get(links.get(connection)?.session ?? '');
    if (waiting) waiting.push(deliver);
    else deliver();
  }

  function send(connection: string, socket: Outlet, message: ServerMessage): void {
    const link = links.get(connection);
    if (link && message.type === 'connected' && message.sessionId !== noSession) link.session = message.sessionId;
    const isReply = message.type === 'reply' && message.xid !== pingXid;
    if (isReply && losing.delete(link?.session ?? '')) socket.close();
    else pass(connection, () => socket.send(message));
  }

  return {
    /** Wraps the ensemble so that clients reach it through this network. */
    before: (ensemble: WallClockEnsemble): WallClockEnsemble => ({
      ...ensemble,
      accepted(server, connection, address) {
        if (refused.has(server) || !ensemble.isUp(server)) return socketOf(connection)?.close();
        links.set(connection, { server });
        ensemble.accepted(server, connection, address);
      },
      receive(server, connection, message) {
        const link = links.get(connection);
        if (link && message.type === 'connect' && message.sessionId !== noSession) link.session = message.sessionId;
        if (link?.session !== undefined && message.type === 'request') onRequest(link.session, message.request);
        if (link?.isClosed || refused.has(link?.session ?? '')) return socketOf(connection)?.close();
        pass(connection, () => ensemble.receive(server, connection, message));
      },
      disconnected(server, connection) {
        pass(connection, () => ensemble.disconnected(server, connection));
        links.delete(connection);
      },
    }),
    /** @returns undefined once the connection is gone. */
    outletOf(connection: string): Outlet | undefined {
      const socket = socketOf(connection);
      return (
        socket && {
          send: (message) => send(connection, socket, message),
          close: () => pass(connection, () => socket.close()),
        }
      );
    },
    /** Holds back traffic in both directions, on new connections too. `release` delivers it in order. */
    hold: (session: string) => void held.set(session, held.get(session) ?? []),
    release(session: string): void {
      const waiting = held.get(session) ?? [];
      held.delete(session);
      for (const deliver of waiting) deliver();
    },
    /** Closes the connections of a session, or to a server. */
    disconnect(target: string): void {
      for (const [connection, link] of links) {
        if (target !== link.server && target !== link.session) continue;
        link.isClosed = true;
        socketOf(connection)?.close();
      }
    },
    /** Closes new connections at once, until `admit`. */
    refuse: (target: string) => void refused.add(target),
    admit: (target: string) => void refused.delete(target),
    /** Loses the next reply and closes its connection, since TCP can't skip data. */
    loseReply: (session: string) => void losing.add(session),
  };
}

export type ClientNetwork = ReturnType<typeof clientNetwork>;
