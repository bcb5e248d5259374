import { once } from 'node:events';
import { createServer, type IncomingMessage, type RequestListener, type Server, type ServerResponse } from 'node:http';
import { isIP, type AddressInfo } from 'node:net';
import { megabyte } from './file-lines.ts';
import { PortError } from './port-error.ts';

export interface LoopbackServer {
  url: string;
  port: number;
  server: Server;
  /** Also closes its connections. */
  close(): Promise<void>;
}

export const loopbackAddress = '127.0.0.1';

/** How long a client may go on sending a request that has been answered. */
const lingerMs = 1000;

/** @param port 0 for any free port. @throws {PortError} */
export async function listenOnLoopback(port: number, listener?: RequestListener): Promise<LoopbackServer> {
  // Closing an idle connection just as a client reuses it would lose a request.
  const server = createServer({ keepAliveTimeout: 0 }, listener);
  try {
    await once(server.listen(port, loopbackAddress), 'listening');
  } catch (error) {
    throw new PortError(port, (error as NodeJS.ErrnoException).code ?? String(error));
  }
  const bound = server.address() as AddressInfo;
  return {
    url: `http://${loopbackAddress}:${bound.port}`,
    port: bound.port,
    server,
    async close() {
      server.close();
      server.closeAllConnections();
      await once(server, 'close');
    },
  };
}

/** Nobody can register these names. Docker and Podman give containers the second kind, to reach their host's loopback. */
const localName = /^(?:(?:[\w-]+\.)*localhost|host\.(?:docker|containers)\.internal)$/;

/**
 * Whether a request names a host other than a local name, an IP address or `ownName`. A web page can point its own domain
 * at 127.0.0.1 (DNS rebinding), and its GETs then have no Origin. Only the Host header gives them away.
 */
export function hasForeignHost({ headers: { host } }: IncomingMessage, ownName = 'localhost'): boolean {
  // Browsers always send one.
  if (!host) return false;
  const normalize = (name: string): string => name.toLowerCase().replace(/\.$/, '');
  const name = normalize(host.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1'));
  return isIP(name) === 0 && !localName.test(name) && name !== normalize(ownName);
}

/** Passes the body on piece by piece, and keeps none of it. @returns false as soon as it is known to be too large. */
export async function readBody(
  request: IncomingMessage,
  mostMb: number,
  onPiece: (piece: Buffer) => void,
): Promise<boolean> {
  const mostBytes = mostMb * megabyte;
  if (Number(request.headers['content-length']) > mostBytes) return false;
  let bytes = 0;
  // The connection has to stay open for the refusal.
  for await (const piece of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    bytes += piece.length;
    if (bytes > mostBytes) return false;
    onPiece(piece);
  }
  return true;
}

/** Resolves when the answer is on its way, or the client has gone. */
export async function sendAndClose(
  { status, body }: { status: number; body: object },
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (response.closed) return;
  const closed = new Promise((resolve) => response.once('close', resolve));
  const text = `${JSON.stringify(body)}\n`;
  const length = Buffer.byteLength(text);
  response.writeHead(status, { 'Content-Type': 'application/json', 'Content-Length': length, Connection: 'close' });
  response.write(text);
  // Closing with unread input resets the connection, and a client that is still sending would lose the answer.
  if (!request.complete) await once(request.resume(), 'end', { signal: AbortSignal.timeout(lingerMs) }).catch(() => {});
  response.end();
  await closed;
}
