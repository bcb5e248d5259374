/** Turns `fetch`, node:http and node:https into requests to the sandbox, without a socket. */
import { AsyncResource } from 'node:async_hooks';
import { Agent, STATUS_CODES, type ClientRequest } from 'node:http';
import { Duplex } from 'node:stream';
import { divert, type Diverted } from './sandbox.ts';
import type { GlobalPatch } from './scope.ts';

/** How long Node's `fetch` waits for an answer. */
const headersTimeoutMs = 300_000;

async function fakeFetch(
  { sandbox, call, real }: Diverted,
  input: Request | string,
  init?: RequestInit,
): Promise<unknown> {
  const request = new Request(input, init);
  const url = new URL(request.url);
  if (url.protocol === 'data:') return real();
  // Like the real one, this uses up the body. Nobody can tell with a string.
  const sent = typeof init?.body === 'string' ? init.body : request.body && (await request.text());
  request.signal.throwIfAborted();
  return new Promise((resolve, reject) => {
    const giveUp = (error: Error) => {
      stopTimer();
      abort();
      reject(error);
    };
    const reset = (cause: Error) => giveUp(new TypeError('fetch failed', { cause }));
    const timeout = { name: 'HeadersTimeoutError', code: 'UND_ERR_HEADERS_TIMEOUT' };
    const timer = sandbox.clock.setTimeout(
      () => reset(Object.assign(new Error('Headers Timeout Error'), timeout)),
      headersTimeoutMs,
    );
    const stopTimer = () => sandbox.clock.clearTimeout(timer);
    const abort = sandbox.send({
      call,
      url,
      // Signals follow each other through weak references, so a Request that was collected would miss its abort.
      source: input,
      method: request.method,
      header: (name) => request.headers.get(name) ?? undefined,
      body: sent ?? '',
      reset,
      answer({ status, headers, body }) {
        stopTimer();
        const head = { status, headers, statusText: STATUS_CODES[status] ?? '' };
        resolve(withUrl(new Response(request.method === 'HEAD' ? null : body, head), request.url));
      },
    });
    request.signal.addEventListener('abort', () => giveUp(request.signal.reason as Error));
  });
}

function withUrl(response: Response, url: string): Response {
  const clone = () => withUrl(Response.prototype.clone.call(response), url);
  return Object.defineProperties(response, { url: { value: url }, type: { value: 'basic' }, clone: { value: clone } });
}

/** As much of a connected socket as HTTP clients use. */
class FakeSocket extends Duplex {
  readonly connecting = false;
  written = '';
  #timer: NodeJS.Timeout | undefined;

  constructor() {
    super({ read() {} });
    for (const name of ['setNoDelay', 'setKeepAlive', 'ref', 'unref']) Reflect.set(this, name, () => this);
    this.once('close', () => this.setTimeout(0));
  }

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.written += chunk.toString();
    done();
  }

  setTimeout(delayMs: number, listener?: () => void): this {
    clearTimeout(this.#timer);
    if (delayMs > 0) this.#timer = setTimeout(() => this.emit('timeout'), delayMs).unref();
    return delayMs > 0 && listener ? this.once('timeout', listener) : this;
  }
}

type Connection = [use: Diverted, request: ClientRequest, options: { port: number; timeout?: number }];

/** An agent's `maxSockets` limits concurrent requests. @param queues by agent: those with a socket, then those that wait. */
function addRequest(queues: Map<Agent, Connection[]>, connection: Connection): void {
  const agent = connection[0].self as Agent;
  const most = Math.min(agent.maxSockets, agent.maxTotalSockets);
  const queue = queues.get(agent) ?? [];
  queues.set(agent, queue);
  connection[1].once('close', () => {
    queue.shift();
    if (queue.length >= most) connect(...queue[most - 1]!);
  });
  if (queue.push(connection) <= most) connect(...connection);
}

function connect(...[{ sandbox, call, self }, request, options]: Connection): void {
  const host = request.host.includes(':') ? `[${request.host}]` : request.host;
  const url = new URL(request.path.replace(/^\/+/, '/'), `${request.protocol}//${host}:${options.port}`);
  const timeoutMs = options.timeout ?? (self as { options: typeof options }).options.timeout ?? 0;
  const socket = new FakeSocket().setTimeout(timeoutMs);
  request.once('finish', () => {
    const [sentHead] = socket.written.split('\r\n\r\n', 1);
    const abort = sandbox.send({
      call,
      url,
      method: request.method,
      header: (name) => new RegExp(`^${name}: (.*)`, 'im').exec(sentHead!)?.[1],
      body: socket.written.slice(sentHead!.length),
      reset: AsyncResource.bind((error: Error) => socket.destroy(error)),
      answer: AsyncResource.bind(({ status, headers, body }) => {
        const fields = Object.entries({ ...headers, 'content-length': Buffer.byteLength(body), connection: 'close' });
        const head = [`HTTP/1.1 ${status} ${STATUS_CODES[status]}`, ...fields.map((field) => field.join(': '))];
        socket.push([...head, '', request.method === 'HEAD' ? '' : body].join('\r\n'));
        socket.push(null);
      }),
    });
    socket.once('close', abort);
  });
  request.onSocket(socket as never);
}

export const httpPatches = (queues = new Map<Agent, Connection[]>()): GlobalPatch[] => [
  divert(globalThis, 'fetch', fakeFetch),
  divert(Agent.prototype, 'addRequest', (...connection: Connection) => addRequest(queues, connection)),
];
