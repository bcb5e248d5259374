import { decodeServerMessage } from '../../zk/decode.ts';
import { encodeClientMessage } from '../../zk/encode.ts';
import { decodeConnectResponse } from '../../zk/handshake.ts';
import type { ClientMessage, Op, ServerMessage } from '../../zk/messages.ts';
import { WireError } from '../../zk/wire-error.ts';
import { lookupFor, noteTried, type ServerAddress } from './servers.ts';
import { inboundFrames } from './inbound-frames.ts';
import type { FailedAttempt } from './no-session.ts';
import { tlsMismatch, describeError, openSocket } from './socket.ts';
import type { ConnectionEvent } from '../../kernel/actor.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Typed } from '../../trace/record.ts';
import type { Clock } from './clock.ts';

/** One TCP or TLS connection to one server. It knows nothing about sessions, timeouts or retries. */
export type ZkConnection = ReturnType<typeof dial>;

export interface ConnectionListener {
  opened(): void;
  received(message: ServerMessage): void;
  /** The connection ended or could not be opened. Called once, and last. */
  ended(why: string, kind: FailedAttempt['kind']): void;
}

/** Far above ZooKeeper's default, which a listing of 100,000 names already exceeds. */
export const maxReplyBytes = 64 * 1024 * 1024;

/** Reads reuse one buffer: allocating one for each chunk would cost more than handling the chunk. */
const readBufferBytes = 16 * 1024;

/** How long a connection that has ended its session waits for a silent server, and so keeps the process alive. */
const partingMs = 2000;

/** Opens a connection. Bytes that aren't the ZooKeeper protocol end it. */
export function dial(server: ServerAddress, listener: ConnectionListener) {
  const pendingOps = new Map<number, Op>();
  // Not shared between connections: half a frame left from the last one would corrupt the handshake.
  const inbound = inboundFrames(maxReplyBytes);
  let awaitsHandshake = false;
  let isClosed = false;
  let outgoing: Uint8Array[] = [];
  let reading = false;
  const socket = openSocket(server, () => listener.opened(), {
    lookup: lookupFor(server),
    onread: { buffer: new Uint8Array(readBufferBytes), callback: onData },
  });

  function end(why: string, kind: FailedAttempt['kind'] = awaitsHandshake ? 'hungUp' : 'other'): void {
    if (isClosed) return;
    isClosed = true;
    socket.destroy();
    listener.ended(why, kind);
  }

  function read(frame: Uint8Array): ServerMessage {
    if (awaitsHandshake) {
      const handshake = decodeConnectResponse(frame);
      awaitsHandshake = false;
      return handshake;
    }
    const message = decodeServerMessage(frame, (xid) => pendingOps.get(xid));
    if (message.type === 'reply') pendingOps.delete(message.xid);
    return message;
  }

  function onData(length: number, buffer: Uint8Array): boolean {
    reading = true;
    try {
      inbound.push(buffer.subarray(0, length));
      for (let frame = inbound.next(); frame && !isClosed; frame = inbound.next()) listener.received(read(frame));
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      end(error.message);
    } finally {
      reading = false;
    }
    flush();
    return true;
  }

  /** Batches messages into one write, because a system call for each would dominate the cost. */
  function flush(): void {
    if (isClosed || outgoing.length === 0) return;
    const batch = outgoing;
    outgoing = [];
    socket.write(batch.length === 1 ? batch[0]! : Buffer.concat(batch));
  }

  socket.on('connect', () => {
    noteTried(server, socket.remoteAddress ?? '');
    awaitsHandshake = true;
  });
  socket.on('error', (error) => {
    const problem = tlsMismatch(server, socket, error);
    // A server that resets a connection right after accepting it can be faster than our `connect` event.
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (problem !== undefined) end(problem, 'misconfigured');
    else if ((code === 'ECONNRESET' || code === 'EPIPE') && syscall === 'connect') end(describeError(error), 'hungUp');
    else end(describeError(error));
  });
  socket.on('close', () => end('the connection was closed'));

  return {
    /** @throws {WireError} for a message that can't be encoded; none of it is sent. */
    send(message: ClientMessage): void {
      const bytes = encodeClientMessage(message);
      if (message.type === 'request') pendingOps.set(message.xid, message.request.op);
      outgoing.push(bytes);
      // While reading, the flush happens after the last frame; otherwise at the end of this turn.
      if (!reading && outgoing.length === 1) process.nextTick(flush);
    },
    /**
     * Flushes and closes. The listener is not called again. If a `closeSession` is only now being sent, the socket stays open until
     * the server hangs up, because a server whose reply meets a closed socket discards the requests that it hasn't read yet.
     */
    drop(): void {
      const isParting = outgoing.length > 0 && [...pendingOps.values()].includes('closeSession');
      flush();
      isClosed = true;
      if (isParting) socket.setTimeout(partingMs, () => socket.destroy());
      else socket.destroy();
    },
  };
}

interface ConnectionsContext {
  now: Clock;
  /** @param error why the connection ended, unless the actor asked for that. */
  deliver(actor: string, event: ConnectionEvent, error?: string): void;
  /** Called before the end of a connection is delivered, unless the actor asked for it. */
  onFailure?: ((server: ServerAddress, failure: FailedAttempt, actor: string) => void) | undefined;
  /** Replaces the plain `dial`. */
  dial?: typeof dial;
}

/** Manages one TCP connection for each actor that is a ZooKeeper client. */
export function actorConnections({ now, deliver, onFailure, dial: dialServer = dial }: ConnectionsContext) {
  const open = new Map<string, ZkConnection>();
  const ending = new Map<string, NodeJS.Immediate>();
  const lastContactMs = new Map<string, number>();

  /** Machines have no randomness of their own, so the event brings a draw for their backoff. */
  function disconnected(actor: string): ConnectionEvent {
    const silentMs = Math.round(1000 * (now() - (lastContactMs.get(actor) ?? 0))) / 1000;
    return { type: 'disconnected', draw: Math.random(), silentMs };
  }

  return {
    connect(actor: string, server: ServerAddress): void {
      if (!lastContactMs.has(actor)) lastContactMs.set(actor, now());
      const connection = dialServer(server, {
        opened() {
          lastContactMs.set(actor, now());
          deliver(actor, { type: 'opened' });
        },
        received(message) {
          lastContactMs.set(actor, now());
          deliver(actor, { type: 'received', message: message as unknown as Typed });
        },
        ended(why, kind) {
          onFailure?.(server, { why, kind }, actor);
          open.delete(actor);
          deliver(actor, disconnected(actor), why);
        },
      });
      open.set(actor, connection);
    },
    send: (actor: string, message: ClientMessage) => open.get(actor)?.send(message),
    disconnect(actor: string): void {
      open.get(actor)?.drop();
      open.delete(actor);
      const end = () => {
        ending.delete(actor);
        deliver(actor, disconnected(actor));
      };
      ending.set(actor, setImmediate(end));
    },
    /** Closes a killed participant's connections without notifying its actors. */
    kill(participant: string): void {
      for (const [actor, connection] of open) {
        if (participantOf(actor) !== participant) continue;
        connection.drop();
        open.delete(actor);
        lastContactMs.delete(actor);
      }
      for (const [actor, end] of ending) {
        if (participantOf(actor) !== participant) continue;
        clearImmediate(end);
        ending.delete(actor);
      }
    },
    /** Whether a connection may still deliver an event, including its end. */
    busy: () => open.size > 0 || ending.size > 0,
    /** Closes all connections without notifying the actors. */
    close(): void {
      for (const connection of open.values()) connection.drop();
      for (const end of ending.values()) clearImmediate(end);
      open.clear();
      ending.clear();
    },
  };
}
