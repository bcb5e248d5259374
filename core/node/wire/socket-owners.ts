/** Finds the processes at the other end of loopback connections. Limitation: only on Linux, and only those of the same user. */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

/** A connection that one of our servers has accepted. */
export interface Ports {
  localPort?: number | undefined;
  remotePort?: number | undefined;
}

/** @returns a process id for each connection, or undefined where it can't be found. */
export function socketOwners(connections: readonly Ports[]): (number | undefined)[] {
  const hasPorts = connections.some(({ remotePort }) => remotePort !== undefined);
  if (process.platform !== 'linux' || !hasPorts) return connections.map(() => undefined);
  const sockets = socketsByPorts();
  const wanted = connections.map(({ localPort, remotePort }) => sockets.get(`${remotePort} ${localPort}`));
  const missing = new Set(wanted.filter((socket) => socket !== undefined));
  const owners = new Map<string | undefined, number>();
  const pids = orNothing(() => readdirSync('/proc')).filter((name) => /^\d+$/.test(name));
  for (const pid of pids) {
    if (missing.size === 0) break;
    for (const descriptor of orNothing(() => readdirSync(`/proc/${pid}/fd`))) {
      const [target = ''] = orNothing(() => [readlinkSync(`/proc/${pid}/fd/${descriptor}`)]);
      if (missing.delete(target)) owners.set(target, Number(pid));
    }
  }
  return wanted.map((socket) => owners.get(socket));
}

/** @returns each socket as a descriptor's link names it, by its own port and its peer's. Source: proc_net(5). */
function socketsByPorts(): Map<string, string> {
  const rows = ['tcp', 'tcp6'].flatMap((table) =>
    orNothing(() => readFileSync(`/proc/net/${table}`, 'utf8').trim().split('\n').slice(1)),
  );
  const portOf = (address: string): number => parseInt(address.split(':')[1]!, 16);
  const fields = rows.map((row) => row.trim().split(/\s+/)).filter((row) => row[9] !== '0');
  return new Map(fields.map((row) => [`${portOf(row[1]!)} ${portOf(row[2]!)}`, `socket:[${row[9]}]`]));
}

/** A process may end, or belong to somebody else. */
function orNothing(read: () => string[]): string[] {
  try {
    return read();
  } catch {
    return [];
  }
}
