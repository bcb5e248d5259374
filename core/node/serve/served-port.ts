import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { arch, freemem, homedir, hostname, release, totalmem, type, userInfo } from 'node:os';
import { version as ownVersion } from '../wire/version.ts';
import { writeErr } from '../wire/terminal.ts';
import { ClientConnection } from './client-connection.ts';
import { fourLetterWord, type ServerConfig } from './four-letter-words.ts';
import { traffic } from './connection-stats.ts';
import type { Outlet, WallClockEnsemble } from './wall-clock-ensemble.ts';

export interface PortSettings extends ServerConfig {
  /** Its name in the ensemble. */
  server: string;
  host: string;
}

/** Above this, we stop reading from clients with a request outstanding. Source: `globalOutstandingLimit`. */
const outstandingLimit = 1000;

/** Requests, packets from clients, sessions and warnings. Source: `ZooTrace`. */
const defaultTraceMask = 306n;

/**
 * Accepts the clients of one server.
 *
 * @throws the error of `listen`.
 */
export async function servedPort(settings: PortSettings, ensemble: WallClockEnsemble) {
  const { host, server, maxConnections } = settings;
  const open = new Map<string, ClientConnection>();
  const perAddress = new Map<string, number>();
  const totals = traffic();
  const trace = { mask: defaultTraceMask };
  const beganMs = ensemble.dateMs();
  let accepted = 0;
  let rejected = 0;

  function accept(socket: Socket): void {
    const address = withoutIpv6Prefix(socket.remoteAddress ?? '');
    const others = perAddress.get(address) ?? 0;
    if (maxConnections > 0 && others >= maxConnections) {
      rejected++;
      socket.destroy();
      return;
    }
    perAddress.set(address, others + 1);
    const id = `${server}/${++accepted}`;
    const connection = new ClientConnection(socket, {
      receive: (message) => ensemble.receive(server, id, message),
      ended() {
        open.delete(id);
        perAddress.set(address, perAddress.get(address)! - 1);
        if (perAddress.get(address) === 0) perAddress.delete(address);
        ensemble.disconnected(server, id);
      },
      failed: (error) => writeErr(`zootrope: ${server}: ${(error as Error).stack}\n`),
      answerTo(word) {
        const answer = fourLetterWord(word);
        return answer && ((mask) => answer(report(), mask));
      },
      isBusy: () => totals.outstanding > outstandingLimit,
      nowMs: ensemble.dateMs,
      traffic: totals,
    });
    open.set(id, connection);
    ensemble.accepted(server, id, address, { localPort: socket.localPort, remotePort: socket.remotePort });
  }

  function report() {
    return {
      traffic: totals,
      trace,
      config: { ...settings, port },
      version: serverVersion(),
      environment: serverEnvironment,
      descriptors,
      status: ensemble.status(server),
      connections: [...open.values()].map(({ stats }) => stats),
      upMs: ensemble.dateMs() - beganMs,
      nowMs: ensemble.dateMs(),
      rejected,
    };
  }

  const listener = createServer(accept);
  listener.listen(settings.port, host);
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  return {
    port,
    /** @returns undefined if the connection is gone or belongs to another server. */
    outletOf: (connection: string): Outlet | undefined => open.get(connection),
    async close(): Promise<void> {
      listener.close();
      for (const connection of open.values()) connection.close();
      await once(listener, 'close');
    },
  };
}

export type ServedPort = Awaited<ReturnType<typeof servedPort>>;

/** Strips the prefix that IPv4 addresses get on a dual-stack port. */
function withoutIpv6Prefix(address: string): string {
  return address.replace(/^::ffff:(?=\d+\.)/, '');
}

/** The ZooKeeper release whose protocol and behaviour we follow. */
const emulatedVersion = '3.8.0';

/** In ZooKeeper's format: version, build and build time. */
function serverVersion(): string {
  const built = statSync(new URL(import.meta.url)).mtime.toISOString();
  return `${emulatedVersion}-zootrope-${ownVersion()}, built on ${built.slice(0, 10)} ${built.slice(11, 16)} UTC`;
}

/** What `envi` shows. Tools look for a Java version; `<NA>` is what Java writes for a property that is not there. Source: `org.apache.zookeeper.Environment`. */
function serverEnvironment(): Record<string, string> {
  const megabytes = (bytes: number) => `${Math.floor(bytes / 1024 / 1024)}MB`;
  const memory = process.memoryUsage();
  return {
    'zookeeper.version': serverVersion(),
    'host.name': hostname(),
    'java.version': '<NA>',
    'node.version': process.versions.node,
    'os.name': type(),
    'os.arch': arch(),
    'os.version': release(),
    'user.name': userName(),
    'user.home': homedir(),
    'user.dir': process.cwd(),
    'os.memory.free': megabytes(freemem()),
    'os.memory.max': megabytes(totalmem()),
    'os.memory.total': megabytes(memory.rss),
  };
}

/** A container may run under a user id that has no name. */
function userName(): string {
  try {
    return userInfo().username;
  } catch {
    return '?';
  }
}

/** The number of open file descriptors and their limit; -1 without /proc. */
function descriptors(): { now: number; max: number } {
  try {
    const max = /^Max open files +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1];
    return { now: readdirSync('/proc/self/fd').length, max: Number(max ?? -1) };
  } catch {
    return { now: -1, max: -1 };
  }
}
