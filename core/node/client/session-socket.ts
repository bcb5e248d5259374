import type { ConnectionEvent } from '../../kernel/actor.ts';
import { submit, type SessionEvent } from '../../machines/session/events.ts';
import { ownId, ping } from '../../machines/session/session.ts';
import { noPassword, noSession, type ClientMessage, type ServerMessage } from '../../zk/messages.ts';
import type { ProbeRequest } from '../../zk/probe.ts';
import type { Clock } from '../wire/clock.ts';
import type { FailedAttempt } from '../wire/no-session.ts';
import type { ServerAddress } from '../wire/servers.ts';
import { actorConnections } from '../wire/zk-connection.ts';
import { connectionSetup } from './connection-setup.ts';
import { dataLossDetector } from './data-loss.ts';
import { LeaseMonitor } from './lease-monitor.ts';

export interface SocketSettings {
  probeQuorum: boolean;
  /** Whether it behaves like another library, including that library's weaknesses. */
  imitates: boolean;
  /** Called when a connection ends, unless the client itself ended it. */
  onFailure?: (server: ServerAddress, failure: FailedAttempt) => void;
}

/** A running session machine. */
interface SocketOwner {
  now: Clock;
  isConnected(): boolean;
  /** @param error why the connection ended, unless the machine asked for that. */
  deliver(event: SessionEvent, error?: string): void;
}

export interface SessionSocket {
  lease: LeaseMonitor;
  connect(server: ServerAddress): void;
  send(message: ClientMessage): void;
  disconnect(): void;
  /** Hangs up without telling the machine. */
  close(): void;
}

const actor = 'session';
const sessionIsGone: ServerMessage = { type: 'connected', timeoutMs: 0, sessionId: noSession, password: noPassword };

/** The connection of one session machine, for both `connect` and `sessionOn`. It watches for trouble that the machine can't see. */
export function sessionSocket({ now, isConnected, deliver }: SocketOwner, settings: SocketSettings): SessionSocket {
  const lease = new LeaseMonitor({ isConnected, sendProbe: settings.probeQuorum ? sendProbe : undefined }, now);
  const setup = connectionSetup();
  const dataLoss = dataLossDetector(now, () => {
    if (!settings.imitates) deliver({ type: 'received', message: sessionIsGone });
  });
  const connections = actorConnections({ now, onFailure, deliver: onEvent });

  /** The ping's answer doesn't wait for the commit, so it shows when both reached the server. */
  function sendProbe(request: ProbeRequest): void {
    send(ping.message);
    deliver(submit(ownId, request));
  }

  function send(message: ClientMessage): void {
    if (message.type === 'connect') dataLoss.connecting(message);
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
    if (message.type === 'connected') dataLoss.connected(message);
    // The machine must not see this reply: it would take its zxid as proof that no earlier event was missed.
    if (message.type === 'reply' && !setup.accepts(message)) return connections.disconnect(actor);
    lease.received(message);
    deliver(event);
    lease.delivered();
  }

  return {
    lease,
    connect: (server) => connections.connect(actor, server),
    send,
    disconnect: () => connections.disconnect(actor),
    close() {
      lease.disconnected();
      connections.close();
    },
  };
}
