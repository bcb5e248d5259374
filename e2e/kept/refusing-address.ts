import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import type { Project } from './project.ts';

/**
 * @returns a `HOST:PORT` that refuses connections until the project closes. It is the local end of a connection to
 * ourselves: nothing listens there, and no other test can take the port.
 */
export async function refusingAddress(project: Project): Promise<string> {
  const host = '127.0.0.1';
  const server = createServer();
  await once(server.listen(0, host), 'listening');
  const socket = connect({ host, port: (server.address() as AddressInfo).port, localAddress: host });
  await once(socket, 'connect');
  project.defer(() => {
    socket.destroy();
    server.close();
  });
  return `${host}:${socket.localPort}`;
}
