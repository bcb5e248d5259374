import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';

/** A port on which nobody listens now; another process may take it before we do. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** Below the ports that the kernel hands out by itself. Every process begins somewhere else. */
let nextLasting = 15_000 + Math.floor(Math.random() * 15_000);

/**
 * A free port for a server that may be restarted: no connection, `freePort` or `lastingPort` takes it meanwhile.
 * It is reserved among our processes by the UDP port of the same number, which stays bound until this one ends.
 */
export async function lastingPort(): Promise<number> {
  const port = nextLasting++;
  const reservation = createSocket('udp4').bind(port, '127.0.0.1').unref();
  try {
    await once(reservation, 'listening');
    const server = createServer().listen(port, '127.0.0.1');
    await once(server, 'listening');
    await once(server.close(), 'close');
    return port;
  } catch (error) {
    reservation.close();
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return lastingPort();
    throw error;
  }
}
