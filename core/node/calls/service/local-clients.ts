/**
 * A killed service learns nothing about the attempts that it refuses. Node's diagnostics channels report those that are made
 * in this process, so a test that calls its own service still has every attempt counted. Nothing is patched.
 */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { errorMonitor, type EventEmitter } from 'node:events';
import type { ClientRequest } from 'node:http';
import type { Socket } from 'node:net';
import { getSystemErrorMap } from 'node:util';
import { loopbackAddress } from '../../wire/loopback-http.ts';

export interface RequestHead {
  method: string;
  path: string;
  /** @param name in lower case. */
  header: (name: string) => string | undefined;
}

interface AttemptListener {
  /** Called just before a socket connects to the port. */
  onConnecting(): void;
  /** Whether the port would accept a connection that the service has to refuse. */
  mustRefuse(): boolean;
  /** A request failed without the service having read it. */
  onMissed(head: RequestHead): void;
}

interface UndiciRequest {
  method: string;
  path: string;
  /** Names and values in turn. Before undici 6, the lines as they are sent. */
  headers: unknown[] | string;
}

const deadPortCodes: readonly unknown[] = ['ECONNREFUSED', 'ECONNRESET', 'EPIPE'];

export class LocalClients {
  readonly #port: number;
  readonly #listener: AttemptListener;
  /** By the port of each client socket, how many of its bytes belong to requests that the service has read. */
  readonly #bytesRead = new Map<number | undefined, number>();
  /** Errors of sockets that no request has reported as its own. */
  readonly #unexplained = new Set<Error>();
  /** The ports of this process's sockets that the service has yet to accept. */
  readonly #connecting = new Set<number | undefined>();
  #hasLocalCaller = false;
  #hasOutsideCaller = false;

  readonly #channels = Object.entries<(message: unknown) => void>({
    'net.client.socket': (message) => this.#watch((message as { socket: Socket }).socket),
    'undici:request:error': (message) => {
      const { request, error } = message as { request: UndiciRequest; error: Error };
      if (this.#unexplained.delete(error)) this.#listener.onMissed(headOfUndici(request));
    },
  });

  constructor(port: number, listener: AttemptListener) {
    this.#port = port;
    this.#listener = listener;
    for (const [name, onMessage] of this.#channels) subscribe(name, onMessage);
  }

  /** Whether every caller so far is in this process, and each of their failed attempts has been reported. */
  get seesAll(): boolean {
    return this.#hasLocalCaller && !this.#hasOutsideCaller && this.#unexplained.size === 0;
  }

  get hasOutsideCaller(): boolean {
    return this.#hasOutsideCaller;
  }

  noteConnection(remotePort: number | undefined): void {
    if (remotePort === undefined || !this.#connecting.delete(remotePort)) this.#hasOutsideCaller = true;
  }

  /** The service has read a request, and `bytesRead` in all, from the client at `remotePort`. */
  noteRequest(remotePort: number | undefined, bytesRead: number): void {
    if (this.#bytesRead.has(remotePort)) this.#bytesRead.set(remotePort, bytesRead);
  }

  close(): void {
    for (const [name, onMessage] of this.#channels) unsubscribe(name, onMessage);
  }

  #watch(socket: Socket): void {
    withRoom(socket).on('connectionAttempt', (address, port) => {
      if (address !== loopbackAddress || port !== this.#port) return;
      this.#hasLocalCaller = true;
      this.#follow(socket);
      this.#listener.onConnecting();
      const mustRefuse = this.#listener.mustRefuse();
      // By then the socket has its own port, but hasn't yet learned that it is connected.
      process.nextTick(() => {
        this.#connecting.add(socket.localPort);
        if (mustRefuse) socket.destroy(refusalAt(port));
      });
    });
  }

  #follow(socket: Socket): void {
    let port: number | undefined;
    socket.once('connect', () => {
      port = socket.localPort;
      this.#bytesRead.set(port, 0);
    });
    (socket as EventEmitter).once(errorMonitor, (error: NodeJS.ErrnoException) => {
      const isMissed =
        port === undefined
          ? error instanceof AggregateError || deadPortCodes.includes(error.code)
          : deadPortCodes.includes(error.code) && socket.bytesWritten > this.#bytesRead.get(port)!;
      if (!isMissed) return;
      // Node 20 announces a node:http request only when it is complete, and some clients write nothing until they are connected.
      const request = (socket as { _httpMessage?: ClientRequest | null })._httpMessage;
      if (request) this.#listener.onMissed(headOfHttp(request));
      else this.#unexplained.add(error);
    });
  }
}

/** The error that Node makes for a closed port. */
function refusalAt(port: number): Error {
  const code = 'ECONNREFUSED';
  const [errno] = [...getSystemErrorMap()].find(([, [name]]) => name === code)!;
  const error = new Error(`connect ${code} ${loopbackAddress}:${port}`);
  return Object.assign(error, { errno, code, syscall: 'connect', address: loopbackAddress, port });
}

/** Every open service adds a listener, and Node warns of a leak at eleven. */
function withRoom<Emitter extends EventEmitter>(emitter: Emitter): Emitter {
  const most = emitter.getMaxListeners();
  return most === 0 ? emitter : emitter.setMaxListeners(most + 1);
}

function headOfHttp(request: ClientRequest): RequestHead {
  return { method: request.method, path: request.path, header: (name) => request.getHeader(name)?.toString() };
}

function headOfUndici({ method, path, headers }: UndiciRequest): RequestHead {
  const fields =
    typeof headers === 'string'
      ? headers.split('\r\n').flatMap((line) => line.split(/: (.*)/, 2))
      : headers.map(String);
  const header = (name: string) => fields.find((_, at) => at % 2 === 1 && fields[at - 1]!.toLowerCase() === name);
  return { method, path, header };
}
