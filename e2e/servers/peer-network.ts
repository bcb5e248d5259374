/** Relays on the links between the servers of a real ensemble. Clients' connections don't pass through them. */
import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { lastingPort } from './free-port.ts';
import { oneWayLink, type OneWayLink } from './one-way-link.ts';

export interface PeerPorts {
  quorum: number;
  election: number;
}

/** Servers are named by their ids. */
export interface PeerNetwork {
  /** Where one server reaches another, or listens itself. */
  portsOf: (from: number, to: number) => PeerPorts;
  /** Silently stops all traffic between this server and the others. */
  cutOff: (id: number) => void;
  /** Lets one packet a second through to this server, as a link with heavy loss does. */
  slow: (id: number) => void;
  /** Like `cutOff`, but the others see their connections end at once. The server itself notices nothing. */
  cutOffAndReset: (id: number) => void;
  /** Ends every fault, and delivers what has waited. */
  heal: () => void;
  close: () => void;
}

interface Route {
  from: number;
  to: number;
  relays: PeerPorts;
  link: OneWayLink;
}

/**
 * A new leader may open its quorum port after its followers first dial it. They retry a refused connection
 * (`Learner.connectToLeader`), but a relay has accepted theirs already, so it retries for them.
 */
const dialAttempts = { quorum: 40, election: 1 };
const redialMs = 100;

/** @param servers where each one listens, by id. They must be `lastingPort`s, which all have five digits. */
export async function peerNetwork(servers: ReadonlyMap<number, PeerPorts>): Promise<PeerNetwork> {
  const routes = await routesBetween([...servers.keys()]);
  const routeOf = (from: number, to: number) => routes.find((route) => route.from === from && route.to === to)!;
  const linksFrom = (id: number) => routes.filter(({ from }) => from === id).map(({ link }) => link);
  const linksTo = (id: number) => routes.filter(({ to }) => to === id).map(({ link }) => link);
  const cutOff = (id: number) => [...linksFrom(id), ...linksTo(id)].forEach((link) => link.cut());
  const sockets = new Set<Socket>();

  function track(socket: Socket): Socket {
    sockets.add(socket);
    // A close follows every error, and the link forwards that.
    return socket.on('error', () => undefined).on('close', () => sockets.delete(socket));
  }

  async function forward(caller: Socket, { from, to, link }: Route, kind: keyof PeerPorts): Promise<void> {
    const callee = await dial(servers.get(to)![kind], dialAttempts[kind]);
    if (!callee || caller.destroyed) return [caller, callee].forEach((socket) => socket?.destroy());
    const back = routeOf(to, from);
    const edit = kind === 'election' ? redirectCallback(servers.get(from)!.election, back.relays.election) : undefined;
    link.carry(caller, track(callee), edit);
    back.link.carry(callee, caller);
  }

  async function listen(route: Route, kind: keyof PeerPorts): Promise<Server> {
    const listener = createServer({ noDelay: true }, (caller) => void forward(track(caller), route, kind));
    await once(listener.listen(route.relays[kind], '127.0.0.1'), 'listening');
    return listener;
  }

  const listeners = await Promise.all(routes.flatMap((route) => [listen(route, 'quorum'), listen(route, 'election')]));
  return {
    portsOf: (from, to) => (from === to ? servers.get(to)! : routeOf(from, to).relays),
    cutOff,
    slow: (id) => linksTo(id).forEach((link) => link.slow()),
    cutOffAndReset(id) {
      cutOff(id);
      for (const link of linksFrom(id)) link.reset();
    },
    heal: () => routes.forEach(({ link }) => link.heal()),
    close() {
      for (const { link } of routes) link.cut();
      for (const listener of listeners) listener.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

export async function freePeerPorts(): Promise<PeerPorts> {
  return { quorum: await lastingPort(), election: await lastingPort() };
}

async function routesBetween(ids: readonly number[]): Promise<Route[]> {
  const routes: Route[] = [];
  for (const from of ids)
    for (const to of ids) if (from !== to) routes.push({ from, to, relays: await freePeerPorts(), link: oneWayLink() });
  return routes;
}

async function dial(port: number, attempts: number): Promise<Socket | undefined> {
  const socket = connect({ host: '127.0.0.1', port, noDelay: true });
  try {
    await once(socket, 'connect');
    return socket;
  } catch {
    if (attempts === 1) return undefined;
    await delay(redialMs, undefined, { ref: false });
    return dial(port, attempts - 1);
  }
}

/**
 * An election connection begins with the caller's own address. A server with a higher id hangs up and calls that address,
 * which would bypass the relay. Source: `QuorumCnxManager.handleConnection`.
 */
function redirectCallback(ownPort: number, relayPort: number): (chunk: Buffer) => Buffer {
  let isFirst = true;
  return (chunk) => {
    const at = isFirst ? chunk.indexOf(`:${ownPort}`) : -1;
    isFirst = false;
    if (at >= 0) chunk.write(`:${relayPort}`, at);
    return chunk;
  };
}
