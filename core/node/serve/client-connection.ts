import type { Socket } from 'node:net';
import { decodeRequest } from '../../zk/decode.ts';
import { encodeServerMessage } from '../../zk/encode.ts';
import { decodeConnectRequest, endsInReadOnlyByte } from '../../zk/handshake.ts';
import type { ClientMessage, ServerMessage } from '../../zk/messages.ts';
import { WireError } from '../../zk/wire-error.ts';
import { inboundFrames } from '../wire/inbound-frames.ts';
import { type ConnectionStats, statsRecorder, type TrafficCounters } from './connection-stats.ts';

/** What a connection needs from its server. */
export interface ConnectionServer {
  receive(message: ClientMessage): void;
  /** Called once, when the socket has closed. */
  ended(): void;
  /** Reports a bug in the server, as opposed to a malformed request. */
  failed(error: unknown): void;
  /** @returns the handler of a four-letter word, which takes the next eight bytes if there are any; undefined for an unknown word. */
  answerTo(word: string): ((mask?: Uint8Array) => string) | undefined;
  /** Whether to stop reading from clients that have requests outstanding. */
  isBusy(): boolean;
  nowMs(): number;
  /** The totals of all its connections. */
  traffic: TrafficCounters;
}

const limits = {
  /** How long a connection may be without a session. Source: `zookeeper.nio.sessionlessCnxnTimeout`. */
  withoutSessionMs: 10_000,
  /** We stop reading from a client that leaves this much unread, until it has caught up. */
  unreadBytes: 1024 * 1024,
  /** A connection whose watch events pile up to this size anyway is dropped. ZooKeeper would run out of memory. */
  dropBytes: 64 * 1024 * 1024,
  /** How long a client may take to read the rest after we close. */
  lingerMs: 5_000,
};

/** The server's end of one TCP connection: first a four-letter word or a handshake, then requests, with backpressure. */
export class ClientConnection {
  readonly #socket: Socket;
  readonly #server: ConnectionServer;
  readonly #inbound = inboundFrames();
  readonly #recorder: ReturnType<typeof statsRecorder>;
  #hasHandshake = false;
  #isClosed = false;
  #readOnlyByte = false;
  #isReading = false;
  #isCorked = false;

  constructor(socket: Socket, server: ConnectionServer) {
    this.#socket = socket;
    this.#server = server;
    const peer = `${socket.remoteAddress ?? ''}:${socket.remotePort ?? 0}`;
    this.#recorder = statsRecorder(peer, server.nowMs, () => socket.writableLength, server.traffic);
    socket.setNoDelay(true);
    socket.setTimeout(limits.withoutSessionMs);
    socket.on('timeout', () => this.#drop());
    socket.on('data', (chunk) => {
      if (this.#isClosed) return;
      this.#inbound.push(chunk);
      this.#readAll();
    });
    socket.on('drain', () => this.#readAll());
    // A `close` event follows every error.
    socket.on('error', () => {});
    socket.on('close', () => {
      this.#markClosed();
      server.ended();
    });
  }

  get stats(): ConnectionStats {
    return this.#recorder.stats;
  }

  /** Does nothing once the connection is closed. */
  send(message: ServerMessage): void {
    if (this.#isClosed) return;
    const socket = this.#socket;
    if (socket.writableLength > limits.dropBytes) return this.#drop();
    const bytes = this.#encode(message);
    if (!bytes) return this.#drop();
    this.#corkForThisTurn();
    socket.write(bytes);
    this.#recorder.sent(message, bytes.length - 4);
    // From here on, the session's timeout closes an idle connection.
    if (message.type === 'connected' && this.stats.session) socket.setTimeout(0);
    // This may be the reply that a paused client was waiting for.
    if (message.type === 'reply' && socket.isPaused()) this.#readAll();
  }

  /** Closes the socket once everything has been written. */
  close(): void {
    if (this.#isClosed) return;
    this.#markClosed();
    this.#socket.setTimeout(limits.lingerMs);
    this.#socket.destroySoon();
  }

  /** Reads until the buffer is empty or the client has to wait. */
  #readAll(): void {
    // A reply may be sent while its request is being handled, which calls this again.
    if (this.#isReading || this.#isClosed) return;
    this.#isReading = true;
    try {
      while (this.#isOpen() && !this.#mustWait() && this.#readFrame());
    } catch (error) {
      // Malformed bytes cost the client its connection, and affect no other client.
      if (!(error instanceof WireError)) this.#server.failed(error);
      this.#drop();
    }
    this.#isReading = false;
    if (this.#isOpen() && this.#mustWait()) this.#socket.pause();
    else this.#socket.resume();
  }

  /** A method, because the compiler would assume that the field can't change during a call. */
  #isOpen(): boolean {
    return !this.#isClosed;
  }

  #mustWait(): boolean {
    return this.#socket.writableLength > limits.unreadBytes || (this.#recorder.isWaiting() && this.#server.isBusy());
  }

  /** @returns whether there was a frame. */
  #readFrame(): boolean {
    if (!this.#hasHandshake && this.#answerWord()) return false;
    const frame = this.#inbound.next();
    if (!frame) return false;
    this.#recorder.received(4 + frame.length);
    if (this.#hasHandshake) {
      const message = decodeRequest(frame);
      this.#recorder.requested(message.request.op);
      this.#server.receive(message);
    } else {
      const handshake = decodeConnectRequest(frame);
      this.#readOnlyByte = endsInReadOnlyByte(frame);
      this.#hasHandshake = true;
      this.#server.receive(handshake);
    }
    return true;
  }

  /** Read as a length, four letters exceed the frame limit, so a word can't be mistaken for a frame. */
  #answerWord(): boolean {
    const letters = this.#inbound.peek(4);
    const answer = letters && this.#server.answerTo(String.fromCharCode(...letters));
    if (!answer) return false;
    this.#recorder.received(4);
    const text = answer(this.#inbound.peek(12)?.subarray(4));
    this.#socket.write(text);
    this.#recorder.sent('word', text.length);
    this.close();
    return true;
  }

  /** Everything sent in one turn goes out in one write. */
  #corkForThisTurn(): void {
    if (this.#isCorked) return;
    this.#isCorked = true;
    this.#socket.cork();
    process.nextTick(() => {
      this.#isCorked = false;
      this.#socket.uncork();
    });
  }

  #encode(message: ServerMessage): Uint8Array | undefined {
    try {
      return encodeServerMessage(message, { readOnlyByte: this.#readOnlyByte });
    } catch (error) {
      this.#server.failed(error);
      return undefined;
    }
  }

  #markClosed(): void {
    this.#isClosed = true;
    this.#recorder.closed();
  }

  #drop(): void {
    this.#markClosed();
    this.#socket.destroy();
  }
}
