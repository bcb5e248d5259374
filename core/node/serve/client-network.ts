import { noSession, pingXid, type ClientMessage, type ConnectResponse, type Request } from '../../zk/messages.ts';
import { isProbe } from '../../zk/probe.ts';
import type { Ports } from '../wire/socket-owners.ts';

interface Link {
  ports: Ports | undefined;
  server: string;
  close(): void;
  /** Absent until the client has resumed a session or been granted one. */
  session?: string;
  askedMs?: number;
  isEstablished?: boolean;
  isClosed?: true;
  /** The xids of the probes that have no reply yet. */
  probes: Set<number>;
}

/** As much of a server's message as the network reads. */
export type ServerHeader = ConnectResponse | { type: 'reply'; xid: number } | { type: 'notification' };

export interface SessionTimeouts {
  askedMs: number;
  /** 0 if the session has ended. */
  grantedMs: number;
}

/** Observes the clients, and may inject a fault at that moment. */
export interface NetworkObserver {
  /** Called with each request of a session except probes, before the ensemble gets it. */
  onRequest?: (session: string, request: Request) => void;
  /** Called with a server's answer to a handshake, before the client gets it. */
  onHandshake?: (session: string, timeouts: SessionTimeouts, server: string) => void;
  onDisconnected?: (session: string) => void;
}

/**
 * The network between clients and servers, where faults are injected. A client is identified by its session, whichever
 * connection it uses. Each `deliver` is called at once, later or never.
 */
export function clientNetwork({ onRequest, onHandshake, onDisconnected }: NetworkObserver) {
  const links = new Map<string, Link>();
  const held = new Map<string, (() => void)[]>();
  const refused = new Set<string>();
  const losing = new Set<string>();

  function pass(connection: string, deliver: () => void): void {
    const waiting = held.get(links.get(connection)?.session ?? '');
    if (waiting) waiting.push(deliver);
    else deliver();
  }

  return {
    pass,
    /** @param close closes the client's socket. @returns false if the connection is refused. */
    accept(server: string, connection: string, close: () => void, ports?: Ports): boolean {
      if (refused.has(server)) close();
      else links.set(connection, { server, close, ports, probes: new Set() });
      return links.has(connection);
    },
    toServer(connection: string, message: ClientMessage, deliver: () => void): void {
      const link = links.get(connection);
      if (!link) return;
      if (message.type === 'connect') {
        link.askedMs = message.timeoutMs;
        if (message.sessionId !== noSession) link.session = message.sessionId;
      } else if (isProbe(message.request)) link.probes.add(message.xid);
      else if (link.session !== undefined) onRequest?.(link.session, message.request);
      if (link.isClosed || refused.has(link.session ?? '')) link.close();
      else pass(connection, deliver);
    },
    toClient(connection: string, message: ServerHeader, deliver: () => void): void {
      const link = links.get(connection);
      if (!link) return;
      if (message.type === 'connected') {
        link.isEstablished = message.sessionId !== noSession;
        if (link.isEstablished) link.session = message.sessionId;
        if (link.session !== undefined)
          onHandshake?.(link.session, { askedMs: link.askedMs!, grantedMs: message.timeoutMs }, link.server);
      }
      const isReply = message.type === 'reply' && message.xid !== pingXid && !link.probes.delete(message.xid);
      if (isReply && losing.delete(link.session ?? '')) link.close();
      else pass(connection, deliver);
    },
    /** Call it when the client's socket has closed. */
    disconnected(connection: string, deliver: () => void): void {
      const link = links.get(connection);
      if (link?.isEstablished) onDisconnected?.(link.session!);
      pass(connection, deliver);
      links.delete(connection);
    },
    isConnected: (session: string): boolean =>
      [...links.values()].some((link) => link.session === session && link.isEstablished && !link.isClosed),
    /** The connections that have a session. */
    connections: (): (Ports & { session: string })[] =>
      [...links.values()].flatMap(({ session, isEstablished, ports }) =>
        isEstablished ? { ...ports, session: session! } : [],
      ),
    /** Holds back traffic in both directions, on new connections too. `release` delivers it in order. */
    hold: (session: string) => void held.set(session, held.get(session) ?? []),
    release(session: string): void {
      const waiting = held.get(session) ?? [];
      held.delete(session);
      for (const deliver of waiting) deliver();
    },
    /** Closes the connections of a session, or to a server. */
    disconnect(target: string): void {
      for (const link of links.values()) {
        if (target !== link.server && target !== link.session) continue;
        link.isClosed = true;
        link.close();
      }
    },
    /** Closes new connections at once, until `admit`. */
    refuse: (target: string) => void refused.add(target),
    admit: (target: string) => void refused.delete(target),
    /** Loses the next reply and closes its connection, since TCP can't skip data. Pings and probes don't count. */
    loseReply: (session: string) => void losing.add(session),
    isLosingReply: (session: string): boolean => losing.has(session),
    spareReply: (session: string) => void losing.delete(session),
  };
}

export type ClientNetwork = ReturnType<typeof clientNetwork>;
