import type { ActorRefFrom, AnyActorScope, AnyMachineSnapshot } from 'xstate';
import { shuffled } from '../../machines/session/behaviour.ts';
import type { SessionEvent } from '../../machines/session/events.ts';
import { sessionMachine, type SessionContext } from '../../machines/session/session.ts';
import type { ClientMessage } from '../../zk/messages.ts';
import { validOptions } from '../client/arguments.ts';
import { readOptions, type ClientOptions } from '../client/options.ts';
import { nameAnnouncement } from '../wire/client-name.ts';
import { clock } from '../wire/clock.ts';
import { readConnectString, type ServerAddress } from '../wire/servers.ts';
import { withTls } from '../wire/tls.ts';
import { actorConnections } from '../wire/zk-connection.ts';
import { standalone, type Standalone } from './standalone.ts';

const optionNames = ['name', 'timeoutMs', 'auth', 'tls'] as const;

export interface SessionOnOptions extends Pick<ClientOptions, (typeof optionNames)[number]> {
  /** Told why a connection failed or ended. The session keeps trying. */
  onConnectionError?: (why: string) => void;
}

export type SocketSession = Standalone<typeof sessionMachine, undefined>;
export type SessionActor = ActorRefFrom<SocketSession>;

/**
 * The session machine on TCP or TLS. It takes no input, connects when its actor starts, and hangs up when it stops.
 *
 * @param connectString `HOST[:PORT][,HOST[:PORT]]…[/CHROOT]`, tried in random order.
 * @throws {TypeError} for a malformed connect string or option.
 */
export function sessionOn(connectString: string, options: SessionOnOptions = {}): SocketSession {
  validOptions(options, [...optionNames, 'onConnectionError']);
  const { onConnectionError = () => {}, ...clientOptions } = options;
  if (typeof onConnectionError !== 'function') throw new TypeError('onConnectionError must be a function');
  const { servers: named, chroot } = readConnectString(connectString);
  const servers = withTls(named, options.tls);
  const { timeoutMs, auth } = readOptions(clientOptions);
  return standalone<typeof sessionMachine, undefined>(sessionMachine, {
    clock: {},
    input: () => ({ timeoutMs, auth, chroot, servers: servers.length, order: shuffled(servers.length, Math.random) }),
    connect(scope) {
      if (options.name !== undefined) announce(scope.self as SessionActor, options.name);
      return wireToSockets(scope, servers, onConnectionError);
    },
  });
}

function announce(session: SessionActor, name: string): void {
  session.on('connected', () => session.send({ type: 'submit', id: 'name', request: nameAnnouncement(name) }));
}

function wireToSockets(scope: AnyActorScope, servers: readonly ServerAddress[], onError: (why: string) => void) {
  const session = scope.self as SessionActor;
  const { id } = scope;
  const connections = actorConnections({
    now: clock(),
    deliver(_actor, event, error) {
      session.send(event as SessionEvent);
      if (error !== undefined) onError(error);
    },
  });
  session.on('connect', ({ server }) => connections.connect(id, servers[server]!));
  session.on('send', ({ message }) => connections.send(id, message as ClientMessage));
  session.on('disconnect', () => connections.disconnect(id));

  return (last: AnyMachineSnapshot): void => {
    // Its locks must learn of the end before another client can get them.
    if (!last.matches('closed')) scope.emit({ type: 'closed' });
    const xid = (last.context as SessionContext).nextXid;
    if (last.matches('connected')) connections.send(id, { type: 'request', xid, request: { op: 'closeSession' } });
    connections.close();
  };
}
