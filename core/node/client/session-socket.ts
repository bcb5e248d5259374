import type { Socket } from 'node:net';
import type { ConnectionEvent } from '../../kernel/actor.ts';
import { submit, type SessionEvent } from '../../machines/session/events.ts';
import { ownId, ping } from '../../machines/session/session.ts';
import type { ClientWatches } from '../../machines/session/watches.ts';
import { noPassword, noSession, type ClientMessage, type ServerMessage } from '../../zk/messages.ts';
import type { ProbeRequest } from '../../zk/probe.ts';
import type { Clock } from '../wire/clock.ts';
import type { FailedAttempt } from '../wire/no-session.ts';
import type { ServerAddress } from '../wire/servers.ts';
import { actorConnections, dial } from '../wire/zk-connection.ts';
import { connectionSetup } from './connection-setup.ts';
import { dataLossDetector } from './data-loss.ts';
import { LeaseMonitor } from './lease-monitor.ts';
import { SessionHandover, type Keeper } from './session-handover.ts';
import { SharedWatches } from './shared-watches.ts';

export interface SocketSettings {
  probeQuorum: boolean;
  /** Called when a connection ends, unless the client itself ended it. */
  onFailure?: (server: ServerAddress, failure: FailedAttempt) => void;
  keeper?: Keeper;
}

/** A running session machine. */
interface SocketOwner {
  now: Clock;
  isConnected(): boolean;
  watches(): ClientWatches;
  /** @param error why the connection ended, unless the machine asked for that. */
  deliver(event: SessionEvent, error?: string): void;
}

export interface SessionSocket {
  lease: LeaseMonitor;
  connect(server: ServerAddress): void;
  send(message: ClientMessage): void;
  disconnect(): void;
  /** The machine has closed or stopped. Hands the session to the keeper, if that needs it. */
  ended(): void;
  /** From now on, neither the connections nor the lease keep the process alive. */
  unref(): void;
  /** Hangs up without telling the machine. */
  close(): void;
}

const actor = 'session';
const sessionIsGone: ServerMessage = { type: 'connected', timeoutMs: 0, sessionId: noSession, password: noPassword };

/** The connection of one session machine, for both `connect` and `sessionOn`. It watches for trouble that the machine can't see. */
export function sessionSocket(owner: SocketOwner, settings: SocketSettings): SessionSocket {
  const { now, isConnected, deliver } = owner;
  const lease = new LeaseMonitor({ isConnected, sendProbe: settings.probeQuorum ? sendProbe : undefined }, now);
  const setup = connectionSetup();
  const dataLoss = dataLossDetector(now, () => deliver({ type: 'received', message: sessionIsGone }));
  const sockets = unrefableSockets();
  const connections = actorConnections({ now, onFailure, deliver: onEvent, dial: sockets.dial });
  const watches = new SharedWatches(owner.watches);
  const handover = new SessionHandover(settings.keeper);

  /** The ping's answer doesn't wait for the commit, so it shows when both reached the server. */
  function sendProbe(request: ProbeRequest): void {
    send(ping.message);
    deliver(submit(ownId, request));
  }

  function send(given: ClientMessage): void {
    if (given.type === 'connect') {
      dataLoss.connecting(given);
      watches.reconnecting();
    }
    const message = handover.outgoing(given.type === 'connect' ? given : watches.outgoing(given));
    setup.sent(message);
    lease.sent(message);
    connections.send(actor, message);
  }

  function onFailure(server: ServerAddress, failure: FailedAttempt): void {
    settings.onFailure?.(server, failure);
    setup.broken();
    dataLoss.failed(server, failure);
  }

  function onEvent(_actor: string, given: ConnectionEvent, error?: string): void {
    const event = given as SessionEvent;
    if (event.type === 'disconnected') lease.disconnected();
    if (event.type !== 'received') return deliver(event, error);
    const { message } = event;
    if (message.type === 'connected') {
      dataLoss.connected(message);
      handover.connected(message);
    }
    // The machine must not see this reply: it would take its zxid as proof that no earlier event was missed.
    if (message.type === 'reply' && !setup.accepts(message)) return connections.disconnect(actor);
    if (message.type === 'reply' && !watches.accepts(message)) return connections.disconnect(actor);
    const implied = message.type === 'notification' ? watches.impliedBy(message) : undefined;
    lease.received(message);
    deliver(event);
    if (implied) deliver({ type: 'received', message: implied });
    lease.delivered();
  }

  return {
    lease,
    connect(server) {
      handover.dialling(server);
      connections.connect(actor, server);
    },
    send,
    disconnect: () => connections.disconnect(actor),
    ended: () => handover.ended(),
    unref() {
      sockets.unref();
      lease.unref();
    },
    close() {
      lease.disconnected();
      connections.close();
    },
  };
}

/** Dials like `dial`. After `unref`, neither the current socket nor a later one keeps the process alive. */
function unrefableSockets(): { dial: typeof dial; unref(): void } {
  /** One copy of each server, because `dial` remembers by identity which of a server's addresses it has tried. */
  const copies = new Map<ServerAddress, ServerAddress>();
  let latest: Socket | undefined;
  let keepsAlive = true;
  const onSocket = (socket: Socket): void => {
    latest = keepsAlive ? socket : socket.unref();
  };
  return {
    dial(server, listener) {
      if (!copies.has(server)) copies.set(server, { ...server, onSocket });
      return dial(copies.get(server)!, listener);
    },
    unref() {
      keepsAlive = false;
      latest?.unref();
    },
  };
}
