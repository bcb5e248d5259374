import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { errors } from '../../core/zk/errors.ts';
import { opCodes } from '../../core/zk/wire-codes.ts';
import { readFrames } from './read-frames.ts';

export interface EditingRelay {
  hostPort: string;
  /** Breaks off what is under way; new connections are let through. */
  cut: () => void;
  close: () => void;
}

/**
 * @param frame what a client says, without its length: a greeting begins with 0, and a request with its xid.
 * @returns what the server hears instead; or what the client hears before the relay hangs up, as if the server had.
 */
export type Edit = (frame: Buffer) => { pass: Buffer } | { refuse: Buffer };

/**
 * Stands between clients and a server that behaves differently from those at hand.
 *
 * @param server `host:port`
 * @param onAnswer gets what the server says, without its length.
 */
export async function editingRelay(
  server: string,
  edit: Edit,
  onAnswer?: (frame: Buffer) => void,
): Promise<EditingRelay> {
  const [host, port] = server.split(':');
  const sockets = new Set<Socket>();
  const listener = createServer((client) => {
    const upstream = connect({ host, port: Number(port) });
    const end = () => {
      client.destroy();
      upstream.destroy();
    };
    for (const socket of [client, upstream]) {
      sockets.add(socket);
      socket.on('error', end).on('close', () => sockets.delete(socket));
    }
    upstream.pipe(client);
    if (onAnswer) readFrames(upstream, (frames) => frames.forEach((frame) => onAnswer(Buffer.from(frame))));
    client.on('end', () => upstream.end());
    readFrames(client, (frames) => {
      for (const frame of frames) {
        const edited = edit(Buffer.from(frame));
        if ('pass' in edited) upstream.write(withLength(edited.pass));
        else client.end(withLength(edited.refuse), end);
      }
    });
  }).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const cut = () => sockets.forEach((socket) => socket.destroy());
  return {
    hostPort: `127.0.0.1:${(listener.address() as AddressInfo).port}`,
    cut,
    close() {
      listener.close();
      cut();
    },
  };
}

/** As ZooKeeper 3.4: it hangs up on clients that ask for what came later. Source: `UnimplementedRequestProcessor`. */
export const asZooKeeper34: Edit = (frame) => {
  const isRequest = frame.readInt32BE(0) !== 0;
  const op = isRequest ? frame.readInt32BE(4) : 0;
  const isKnown = op <= opCodes.multi || (op >= opCodes.auth && op <= opCodes.sasl);
  return isKnown ? { pass: frame } : { refuse: errorReply(frame, errors.Unimplemented.code) };
};

/** The answer to a request that a server refuses. */
export function errorReply(request: Buffer, code: number): Buffer {
  const reply = Buffer.alloc(16);
  request.copy(reply, 0, 0, 4);
  reply.writeInt32BE(code, 12);
  return reply;
}

function withLength(frame: Buffer): Buffer {
  const length = Buffer.alloc(4);
  length.writeInt32BE(frame.length);
  return Buffer.concat([length, frame]);
}
