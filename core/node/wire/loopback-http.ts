import { once } from 'node:events';
import { createServer, type IncomingMessage, type RequestListener, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { megabyte } from './file-lines.ts';
import { PortError } from './port-error.ts';

export interface LoopbackServer {
  url: string;
  /** Also closes its connections. */
  close(): Promise<void>;
}

/** How long a client may go on sending a request that has been answered. */
const lingerMs = 1000;

/** @param port 0 for any free port. @throws {PortError} */
export async function listenOnLoopback(port: number, listener: RequestListener): Promise<LoopbackServer> {
  // Closing an idle connection just as a client reuses it would lose a request.
  const server = createServer({ keepAliveTimeout: 0 }, listener);
  try {
    await once(server.listen(port, '127.0.0.1'), 'listening');
  } catch (error) {
    throw new PortError(port, (error as NodeJS.ErrnoException).code ?? String(error));
  }
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async close() {
      server.close();
      server.closeAllConnections();
      await once(server, 'close');
    },
  };
}

/** @returns undefined as soon as the body is known to be too large. */
export function bodyOf(request: IncomingMessage, mostMb: number): Promise<Buffer | undefined> {
  const mostBytes = mostMb * megabyte;
  return new Promise((resolve, reject) => {
    if (Number(request.headers['content-length']) > mostBytes) return resolve(undefined);
    const pieces: Buffer[] = [];
    let bytes = 0;
    request.on('data', (piece: Buffer) => {
      bytes += piece.length;
      if (bytes > mostBytes) resolve(undefined);
      else pieces.push(piece);
    });
    request.on('end', () => resolve(Buffer.concat(pieces))).on('error', reject);
  });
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
