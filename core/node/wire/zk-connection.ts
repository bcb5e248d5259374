import { connect } from 'node:net';
import { decodeServerMessage } from '../../zk/decode.ts';
import { encodeClientMessage } from '../../zk/encode.ts';
import { decodeConnectResponse } from '../../zk/handshake.ts';
import type { ClientMessage, Op, ServerMessage } from '../../zk/messages.ts';
import { WireError } from '../../zk/wire-error.ts';
import { lookupFor, noteTried, type ServerAddress } from './servers.ts';
import { inboundFrames } from './inbound-frames.ts';
import { useNative } from './native.ts';
import type { ConnectionEvent } from '../../kernel/actor.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Typed } from '../../trace/record.ts';
import type { Clock } from './clock.ts';

useNative();

/** One TCP connection to one server: messages out and in. It knows no session, no timeout, no retry. */
export type ZkConnection = ReturnType<typeof dial>;

export interface ConnectionListener {
  opened(): void;
  received(message: ServerMessage): void;
  /** It ended, or never came about. Said once, and nothing after it. */
  ended(why: string): void;
}

/** The longest reply we take: a listing of 10^5 names is twice ZooKeeper's own default, and no reason to hang up. */
const maxReplyBytes = 64 * 1024 * 1024;

/** What is read at a time, into the same memory: a buffer for every piece that comes would cost more than the piece. */
const roomForReadingBytes = 16 * 1024;

/** Opens a connection. Bytes that are not ZooKeeper's end it. */
export function dial(server: ServerAddress, heard: ConnectionListener) {
  const asked = new Map<number, Op>();
  // Of this connection alone: half a frame that was left of the last one would be taken for the beginning of the handshake.
  const inbound = inboundFrames(maxReplyBytes);
  let greeted = false;
  let over = false;
  let outgoing: Uint8Array[] = [];
  let reading = false;
  const socket = connect({
    host: server.host,
    port: server.port,
    lookup: lookupFor(server),
    noDelay: true,
    onread: { buffer: new Uint8Array(roomForReadingBytes), callback: hear },
  });

  function end(why: string): void {
    if (over) return;
    over = true;
    socket.destroy();
    heard.ended(why);
  }

  function read(frame: Uint8Array): ServerMessage {
    if (!greeted) {
      greeted = true;
      return decodeConnectResponse(frame);
    }
    const message = decodeServerMessage(frame, (xid) => asked.get(xid));
    if (message.type === 'reply') asked.delete(message.xid);
    return message;
  }

  function hear(length: number, buffer: Uint8Array): boolean {
    reading = true;
    try {
      inbound.push(buffer.subarray(0, length));
      for (let frame = inbound.next(); frame && !over; frame = inbound.next()) heard.received(read(frame));
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      end(error.message);
    } finally {
      reading = false;
    }
    leave();
    return true;
  }

  /** What is sent in one go leaves in one piece: a system call each would cost more than all the rest. */
  function leave(): void {
    if (over || outgoing.length === 0) return;
    const leaving = outgoing;
    outgoing = [];
    socket.write(leaving.length === 1 ? leaving[0]! : Buffer.concat(leaving));
  }

  socket.on('connect', () => {
    noteTried(server, socket.remoteAddress ?? '');
    heard.opened();
  });
  socket.on('error', (error) => end(error.message));
  socket.on('close', () => end('the connection was closed'));

  return {
    /** @throws {WireError} for a message that the protocol has no bytes for; nothing of it is sent. */
    send(message: ClientMessage): void {
      const bytes = encodeClientMessage(message);
      if (message.type === 'request') asked.set(message.xid, message.request.op);
      outgoing.push(bytes);
      // What is said in answer to a message leaves when all that has come is read; anything else when this turn is over.
      if (!reading && outgoing.length === 1) process.nextTick(leave);
    },
    /** Drops it at once: what was said before still leaves, and nothing more is heard. */
    drop(): void {
      leave();
      over = true;
      socket.destroy();
    },
  };
}

/** What the lines need of the program around them. `why`: of an end that the actor did not ask for. */
export interface ConnectionsContext {
  now: Clock;
  deliver(actor: string, event: ConnectionEvent, why?: string): void;
  /** Opens a connection; plainly unless given. */
  dial?: typeof dial;
}

/** The TCP connections of actors that are ZooKeeper clients, one each at a time: carries out what they ask of the world. */
export function actorConnections({ now, deliver, dial: dialServer = dial }: ConnectionsContext) {
  const open = new Map<string, ZkConnection>();
  const ending = new Map<string, NodeJS.Immediate>();
  const heardMs = new Map<string, number>();

  /** Chance comes from outside: here it is the machine's own. */
  function disconnected(actor: string): ConnectionEvent {
    const silentMs = Math.round(1000 * (now() - (heardMs.get(actor) ?? 0))) / 1000;
    return { type: 'disconnected', draw: Math.random(), silentMs };
  }

  return {
    connect(actor: string, server: ServerAddress): void {
      if (!heardMs.has(actor)) heardMs.set(actor, now());
      const connection = dialServer(server, {
        opened() {
          heardMs.set(actor, now());
          deliver(actor, { type: 'opened' });
        },
        received(message) {
          heardMs.set(actor, now());
          deliver(actor, { type: 'received', message: message as unknown as Typed });
        },
        ended(why) {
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
    /** A participant's process is killed: its connections close, and it hears nothing of that. */
    kill(participant: string): void {
      for (const [actor, connection] of open) {
        if (participantOf(actor) !== participant) continue;
        connection.drop();
        open.delete(actor);
        heardMs.delete(actor);
      }
      for (const [actor, end] of ending) {
        if (participantOf(actor) !== participant) continue;
        clearImmediate(end);
        ending.delete(actor);
      }
    },
    /** Whether an actor has yet to hear of a connection, be it that it has ended. */
    busy: () => open.size > 0 || ending.size > 0,
    /** Drops them all; nobody hears of it. */
    close(): void {
      for (const connection of open.values()) connection.drop();
      for (const end of ending.values()) clearImmediate(end);
      open.clear();
      ending.clear();
    },
  };
}
