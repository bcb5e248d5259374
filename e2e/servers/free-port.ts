import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';

export interface ReservedPort {
  port: number;
  release: () => void;
}

/** Below the ports that the kernel hands out by itself. */
const firstPort = 15_000;
const portCount = 15_000;

/** Every process begins somewhere else. */
let nextOffset = Math.floor(Math.random() * portCount);

/**
 * A free port that no connection, `listen(0)` or other test takes, even while nobody listens on it.
 * It is reserved among our processes by the UDP port of the same number.
 */
export async function reservePort(): Promise<ReservedPort> {
  const port = firstPort + (nextOffset++ % portCount);
  const reservation = createSocket('udp4').bind(port, '127.0.0.1').unref();
  try {
    await once(reservation, 'listening');
    const server = createServer().listen(port, '127.0.0.1');
    await once(server, 'listening');
    await once(server.close(), 'close');
    return { port, release: () => void reservation.close() };
  } catch (error) {
    reservation.close();
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return reservePort();
    throw error;
  }
}

/** A port for a server that takes time to start, or may be restarted. It stays reserved until this process ends. */
export async function lastingPort(): Promise<number> {
  return (await reservePort()).port;
}

/** @returns the first of that many lasting ports in a row. */
export async function lastingPorts(count: number): Promise<number> {
  const ports: number[] = [];
  while (ports.length < count) ports.push(await lastingPort());
  return ports.every((port, at) => port === ports[0]! + at) ? ports[0]! : lastingPorts(count);
}
