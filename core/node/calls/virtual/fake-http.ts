/** Turns node:http and node:https into requests to the sandbox. Node's own agents, requests and parser run over a fake socket. */
import { AsyncResource } from 'node:async_hooks';
import http, { type ClientRequest } from 'node:http';
import https from 'node:https';
import { Duplex } from 'node:stream';
import { divert, serviceUrl, type Diverted, type FakeConnection, type SentRequest } from './sandbox.ts';
import { within, type GlobalPatch } from './scope.ts';
import { unsupported, unsupportedInHttp, wrongLength } from './supported-options.ts';

const endOfHead = '\r\n\r\n';
/** As long as Node's own server keeps an idle connection. Until then, a response that nobody reads holds its socket. */
const keepAliveMs = 5000;

/** As much of a socket as HTTP clients use. As on a real one, no write completes until it has connected. */
class FakeSocket extends Duplex {
  connecting = true;
  timeout = 0;
  /** One character for each byte. */
  written = '';
  #timer: NodeJS.Timeout | undefined;

  constructor() {
    super({ read() {}, allowHalfOpen: false, emitClose: false });
    for (const name of ['setNoDelay', 'setKeepAlive', 'ref', 'unref']) Reflect.set(this, name, () => this);
    this.once('close', () => this.setTimeout(0));
  }

  override _writev(writes: { chunk: Buffer }[], done: (error?: Error) => void): void {
    for (const { chunk } of writes) this.written += chunk.toString('latin1');
    this.#timer?.refresh();
    this.emit('written');
    if (!this.connecting) return done();
    this.once('connect', done).once('close', () => {
      if (!this.connecting) return;
      const error = new Error('Socket closed before the connection was established');
      done(Object.assign(error, { code: 'ERR_SOCKET_CLOSED_BEFORE_CONNECTION' }));
    });
  }

  /** A real socket closes a turn after it reports an error. */
  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    done(error);
    setImmediate(() => this.emit('close', error !== null));
  }

  /** The request line and the headers. */
  get head(): string {
    return this.written.split(endOfHead, 1)[0]!;
  }

  /** What follows the head, without the framing of chunks. */
  get body(): Buffer {
    const bytes = this.written.slice(this.head.length + endOfHead.length);
    return Buffer.from(/^transfer-encoding:.*chunked/im.test(this.head) ? unchunked(bytes) : bytes, 'latin1');
  }

  destroySoon(): void {
    this.destroy();
  }

  connect(): void {
    if (!this.connecting || this.destroyed) return;
    this.connecting = false;
    for (const event of ['connect', 'ready', 'secureConnect']) this.emit(event);
  }

  receive(text: string): void {
    this.#timer?.refresh();
    this.push(text);
  }

  setTimeout(delayMs: number, listener?: () => void): this {
    clearTimeout(this.#timer);
    this.timeout = delayMs;
    this.#timer = delayMs > 0 ? setTimeout(() => this.emit('timeout'), delayMs).unref() : undefined;
    return delayMs > 0 && listener ? this.once('timeout', listener) : this;
  }
}

function unchunked(framed: string): string {
  const sizeLine = /([\da-f]+)\r\n/iy;
  let body = '';
  for (let line = sizeLine.exec(framed); line; line = sizeLine.exec(framed)) {
    const end = sizeLine.lastIndex + Number.parseInt(line[1]!, 16);
    body += framed.slice(sizeLine.lastIndex, end);
    sizeLine.lastIndex = end + '\r\n'.length;
  }
  return body;
}

/** Those that were written, or else those that are set. */
function headersOf(request: ClientRequest, { head }: FakeSocket): SentRequest['headers'] {
  const fields = head
    ? [...head.matchAll(/\n([^:]+): (.*)/g)].map(([, name, value]) => [name!.toLowerCase(), value] as const)
    : Object.entries(request.getHeaders());
  const headers = new Map<string, string>();
  for (const [name, value] of fields) headers.set(name, [headers.get(name) ?? [], value].flat().join(', '));
  return Object.fromEntries(headers);
}

/** Writes HTTP/1.1 to a socket. Each method runs as part of the code that made the request. */
function connectionTo(socket: FakeSocket, request: ClientRequest): FakeConnection {
  const hasBody = request.method !== 'HEAD';
  const context = new AsyncResource('zootrope');
  // AsyncResource's own `bind` is slow.
  const bind =
    <Args extends unknown[]>(method: (...args: Args) => void) =>
    (...args: Args) =>
      context.runInAsyncScope(method, undefined, ...args);
  let isChunked = false;
  return {
    writeHead: bind((status: number, headers: Record<string, string>) => {
      isChunked = !('content-length' in headers);
      const fields = Object.entries({
        ...headers,
        ...(isChunked && { 'transfer-encoding': 'chunked' }),
        connection: 'close',
      });
      const lines = [
        `HTTP/1.1 ${status} ${http.STATUS_CODES[status] ?? 'unknown'}`,
        ...fields.map((field) => field.join(': ')),
      ];
      socket.connect();
      socket.receive(lines.join('\r\n') + endOfHead);
    }),
    write: bind((text: string) => {
      if (!hasBody || text === '') return;
      socket.receive(isChunked ? `${Buffer.byteLength(text).toString(16)}\r\n${text}\r\n` : text);
    }),
    end: bind((text: string) => {
      if (hasBody) socket.receive(isChunked ? `0${endOfHead}` : text);
      if (/^connection: close/im.test(socket.head)) socket.push(null);
      else setTimeout(() => socket.push(null), keepAliveMs).unref();
    }),
    destroy: bind((error: Error) => void socket.destroy(error)),
  };
}

/** Sends the request once it is complete. A connection is refused whether or not the client has written anything. */
function attach({ sandbox, call }: Diverted, request: ClientRequest, url: URL, socket: FakeSocket): void {
  const header = (name: string) => headersOf(request, socket)[name];
  const connection = connectionTo(socket, request);
  const soFar = (): SentRequest => ({
    call,
    url,
    method: request.method,
    headers: headersOf(request, socket),
    body: String(socket.body) || undefined,
    connection,
  });
  function send(sent: SentRequest): void {
    if (!socket.destroyed) socket.once('close', sandbox.send(sent));
  }
  if (sandbox.isRefusing()) return void setImmediate(() => send(soFar()));
  sandbox.uploads.add(soFar);
  socket.once('close', () => sandbox.uploads.delete(soFar));
  socket.once('written', () => {
    if (header('expect')?.toLowerCase() === '100-continue')
      setImmediate(() => socket.receive(`HTTP/1.1 100 Continue${endOfHead}`));
    else if (header('expect')) sandbox.fail(unsupported('the header expect'));
  });
  request.once('finish', () => {
    if (!sandbox.uploads.delete(soFar) || socket.destroyed) return;
    const problem = wrongLength(header('content-length'), socket.body.length);
    if (problem) sandbox.fail(unsupported(problem));
    const sent = soFar();
    send({ ...sent, body: sent.body ?? '' });
  });
  setImmediate(() => socket.connect());
}

function addRequest(use: Diverted, request: ClientRequest, options: { port: number }): void {
  const { sandbox, real } = use;
  const agent = use.self as http.Agent & { options: object };
  const host = request.host.includes(':') ? `[${request.host}]` : request.host;
  const origin = new URL(`${request.protocol}//${host}:${options.port}`);
  const url = new URL(request.path.replace(/^\/+/, '/'), origin);
  const isProxied = url.host === serviceUrl.host && origin.host !== url.host;
  const problem = isProxied ? 'a proxy' : unsupportedInHttp(request, { ...options, ...agent.options });
  if (problem) return sandbox.fail(unsupported(problem));
  if (!sandbox.allows(origin)) return;
  // A request that waits for a socket gets it from another call.
  request.once('socket', (socket: unknown) => {
    if (socket instanceof FakeSocket) within(use, () => attach(use, request, url, socket));
    else sandbox.fail(unsupported('an agent with its own sockets'));
  });
  real();
}

function createConnection({ sandbox, self }: Diverted, options: http.ClientRequestArgs): FakeSocket {
  const socket = new FakeSocket().setTimeout(options.timeout ?? 0);
  const agent = self as http.Agent;
  // An agent can outlive the run, and must not keep its requests or count its sockets.
  const detach = () => {
    Reflect.deleteProperty(agent.requests, agent.getName(options));
    socket.emit('agentRemove');
  };
  sandbox.cleanups.add(detach);
  return socket.once('close', () => sandbox.cleanups.delete(detach));
}

export const httpPatches = (): GlobalPatch[] => [
  divert(http.Agent.prototype, 'addRequest', addRequest),
  divert(http.Agent.prototype, 'createConnection', createConnection),
  divert(https.Agent.prototype, 'createConnection', createConnection),
];
