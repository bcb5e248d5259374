import type { EnsembleEnvironment } from '../../simulator/sim/ensemble.ts';
import { hostPort } from '../wire/servers.ts';
import { PortError } from '../wire/port-error.ts';
import { clientNetwork, type ClientNetwork, type NetworkObserver } from './client-network.ts';
import { servedPort, type ServedPort } from './served-port.ts';
import { wallClockEnsemble, type OutletOf, type WallClockEnsemble } from './wall-clock-ensemble.ts';

export const serverCounts = [1, 3, 5] as const;
export const tickTimeRangeMs = [10, 3_600_000] as const;

export interface ServeSettings {
  host: string;
  /** The first server's port; each further server takes the next. 0 picks free ports. */
  port: number;
  servers: 1 | 3 | 5;
  tickTimeMs: number;
  /** From one address to one server; 0 for no limit. */
  maxConnections: number;
}

/** Servers that clients reach through our network. */
export interface Cluster {
  /** Such as `127.0.0.1:2181,127.0.0.1:2182`. */
  connectString: string;
  servers: readonly { host: string; port: number }[];
  /** Faults are injected through these two. Real servers have no `ensemble`. */
  ensemble?: WallClockEnsemble;
  network: ClientNetwork;
  stop(): Promise<void>;
}

export interface Serving extends Cluster {
  ensemble: WallClockEnsemble;
  tickTimeMs: number;
}

export interface ServeObserver extends NetworkObserver {
  /** Called with each transaction, before clients are notified of it. */
  applied?: EnsembleEnvironment['applied'];
}

/**
 * Puts the simulated ensemble behind TCP sockets, for any ZooKeeper client. All state is in memory.
 *
 * @throws {PortError}
 */
export async function serve(
  { host, port, servers, tickTimeMs, maxConnections }: ServeSettings,
  { applied, ...observer }: ServeObserver = {},
): Promise<Serving> {
  const ports: ServedPort[] = [];
  const socketOf = (connection: string) => ports.map((port) => port.outletOf(connection)).find((found) => found);
  const network = clientNetwork(observer);
  const ensemble = wallClockEnsemble({ servers, tickTimeMs }, outletsThrough(network, socketOf), applied);
  const reached = reachedThrough(network, ensemble, socketOf);
  const stop = async () => {
    await Promise.all(ports.map((port) => port.close()));
    ensemble.stop();
  };
  for (let index = 0; index < servers; index++) {
    const own = port === 0 ? 0 : port + index;
    try {
      const serverId = servers === 1 ? 0 : index + 1;
      const members = ensemble.servers.map(() => host);
      const common = { host, tickTimeMs, maxConnections, members };
      const settings = { ...common, server: ensemble.servers[index]!, port: own, serverId };
      ports.push(await servedPort(settings, reached));
    } catch (error) {
      await stop();
      throw new PortError(own, (error as NodeJS.ErrnoException).code ?? String(error));
    }
  }
  const addresses = ports.map((port) => ({ host, port: port.port }));
  return { connectString: addresses.map(hostPort).join(','), servers: addresses, tickTimeMs, ensemble, network, stop };
}

/** Wraps the ensemble so that clients reach it through the network. */
function reachedThrough(network: ClientNetwork, ensemble: WallClockEnsemble, socketOf: OutletOf): WallClockEnsemble {
  return {
    ...ensemble,
    accepted(server, connection, address, ports) {
      const close = () => socketOf(connection)?.close();
      if (!ensemble.isUp(server)) close();
      else if (network.accept(server, connection, close, ports)) ensemble.accepted(server, connection, address);
    },
    receive: (server, connection, message) =>
      network.toServer(connection, message, () => ensemble.receive(server, connection, message)),
    disconnected: (server, connection) =>
      network.disconnected(connection, () => ensemble.disconnected(server, connection)),
  };
}

function outletsThrough(network: ClientNetwork, socketOf: OutletOf): OutletOf {
  return (connection) => {
    const socket = socketOf(connection);
    return (
      socket && {
        send: (message) => network.toClient(connection, message, () => socket.send(message)),
        close: () => network.pass(connection, () => socket.close()),
      }
    );
  };
}
