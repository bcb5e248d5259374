import { once } from 'node:events';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { connect } from '../client.ts';
import { checkReachable } from './reach.ts';
import type { ServerAddress } from './servers.ts';

async function listening(server: Server): Promise<ServerAddress> {
  server.on('connection', (socket: Socket) => socket.on('error', () => {}));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}

/** Hangs up on everything but `srvr`. */
function answering(status: string): Server {
  return createServer((socket) =>
    socket.once('data', (bytes) => socket.end(bytes.toString('latin1', 0, 4) === 'srvr' ? status : '')),
  );
}

const notServing = 'This ZooKeeper instance is not currently serving requests\n';

test.each<[string, () => Server, RegExp]>([
  ['expects TLS', () => createTlsServer(), /\(this port expects TLS: use the option tls/],
  ['is read-only', () => answering('Zookeeper version: 3.8.0\nMode: read-only\n'), /\(it is in read-only mode/],
  ['has no quorum', () => answering(notServing), /no quorum, or is still starting\)$/],
  ['serves others', () => answering('Mode: follower\n'), /\(it says that it is serving, but closed the connection/],
  ['says nothing', () => answering(''), /\(the connection was closed\)$/],
  [
    'speaks HTTP',
    () => createServer((socket) => socket.resume().end('HTTP/1.1 400 Bad\r\n\r\n')),
    /^(?!.*(TLS|quorum))/,
  ],
  [
    'echoes',
    () => createServer((socket) => socket.once('data', (bytes) => socket.end(bytes.subarray(0, 8)))),
    /closed\)$/,
  ],
])('of a server that %s, only what it has shown is said', async (_which, server, reason) => {
  await expect(checkReachable([await listening(server())], 30_000)).rejects.toThrow(reason);
});

test('connect gives the reason of each server', async () => {
  const [tls, alone] = [await listening(createTlsServer()), await listening(answering(notServing))];
  await expect(connect(`127.0.0.1:${tls.port},127.0.0.1:${alone.port}`, { connectWithinMs: 1200 })).rejects.toThrow(
    new RegExp(`:${tls.port} \\(this port expects TLS.*:${alone.port} \\(it is running but not serving`),
  );
});
