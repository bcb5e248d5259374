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

/** A free port for a server that may be restarted: no connection and no `freePort` takes it meanwhile. */
export async function lastingPort(): Promise<number> {
  const port = nextLasting++;
  const server = createServer().listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return lastingPort();
    throw error;
  }
  await once(server.close(), 'close');
  return port;
}
