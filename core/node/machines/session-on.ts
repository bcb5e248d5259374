import type { ActorRefFrom, AnyActorScope, AnyMachineSnapshot } from 'xstate';
import { shuffled } from '../../machines/session/behaviour.ts';
import { sessionMachine, type SessionContext } from '../../machines/session/session.ts';
import type { ClientMessage } from '../../zk/messages.ts';
import { validOptions } from '../client/arguments.ts';
import { namesOf } from '../client/option-names.ts';
import type { LeaseMonitor } from '../client/lease-monitor.ts';
import { readOptions, type ClientOptions } from '../client/options.ts';
import { sessionSocket, type SocketSettings } from '../client/session-socket.ts';
import { nameAnnouncement } from '../wire/client-name.ts';
import { clock } from '../wire/clock.ts';
import { readConnectString, type ServerAddress } from '../wire/servers.ts';
import { withTls } from '../wire/tls.ts';
import { standalone, type Standalone } from './standalone.ts';

export interface SessionOnOptions extends Pick<ClientOptions, 'name' | 'timeoutMs' | 'auth' | 'tls' | 'probeQuorum'> {
  /** Told why a connection failed or ended. The session keeps trying. */
  onConnectionError?: (why: string) => void;
}

const optionNames = namesOf<SessionOnOptions>({
  name: true,
  timeoutMs: true,
  auth: true,
  tls: true,
  probeQuorum: true,
  onConnectionError: true,
});

export type SocketSession = Standalone<typeof sessionMachine, undefined>;
export type SessionActor = ActorRefFrom<SocketSession>;

/**
 * Of the sessions that have started.
 *
 * @internal
 */
export const leases = new WeakMap<SessionActor, LeaseMonitor>();

/**
 * The session machine on TCP or TLS. It takes no input, connects when its actor starts, and hangs up when it stops.
 *
 * @param connectString `HOST[:PORT][,HOST[:PORT]]…[/CHROOT]`, tried in random order.
 * @throws {TypeError} for a malformed connect string or option.
 */
export function sessionOn(connectString: string, options: SessionOnOptions = {}): SocketSession {
  validOptions(options, optionNames);
  const { onConnectionError = () => {}, ...clientOptions } = options;
  if (typeof onConnectionError !== 'function') throw new TypeError('onConnectionError must be a function');
  const { servers: named, chroot } = readConnectString(connectString);
  const servers = withTls(named, options.tls);
  const { timeoutMs, auth, imitates, probeQuorum } = readOptions(clientOptions);
  return standalone<typeof sessionMachine, undefined>(sessionMachine, {
    clock: {},
    input: () => ({ timeoutMs, auth, chroot, servers: servers.length, order: shuffled(servers.length, Math.random) }),
    connect(scope) {
      if (options.name !== undefined) announce(scope.self as SessionActor, options.name);
      return wireToSockets(scope, servers, { imitates, probeQuorum }, onConnectionError);
    },
  });
}

function announce(session: SessionActor, name: string): void {
  session.on('connected', () => session.send({ type: 'submit', id: 'name', request: nameAnnouncement(name) }));
}

export function isConnected(session: SessionActor): boolean {
  const snapshot = session.getSnapshot();
  return snapshot.status === 'active' && snapshot.matches('connected');
}

function wireToSockets(
  scope: AnyActorScope,
  servers: readonly ServerAddress[],
  settings: SocketSettings,
  onError: (why: string) => void,
) {
  const session = scope.self as SessionActor;
  const socket = sessionSocket(
    {
      now: clock(),
      isConnected: () => isConnected(session),
      deliver(event, error) {
        if (session.getSnapshot().status === 'active') session.send(event);
        if (error !== undefined) onError(error);
      },
    },
    settings,
  );
  leases.set(session, socket.lease);
  session.on('connect', ({ server }) => socket.connect(servers[server]!));
  session.on('send', ({ message }) => socket.send(message as ClientMessage));
  session.on('disconnect', socket.disconnect);

  return (last: AnyMachineSnapshot): void => {
    // Its locks must learn of the end before another client can get them.
    if (!last.matches('closed')) scope.emit({ type: 'closed' });
    const xid = (last.context as SessionContext).nextXid;
    if (last.matches('connected')) socket.send({ type: 'request', xid, request: { op: 'closeSession' } });
    socket.close();
  };
}
