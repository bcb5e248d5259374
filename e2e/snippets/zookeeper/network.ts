import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { decodeRequest } from '../../../core/zk/decode.ts';
import { isProbe } from '../../../core/zk/probe.ts';
import { opCodes } from '../../../core/zk/wire-codes.ts';
import { readFrames } from '../../servers/read-frames.ts';

export interface Sent {
  /** Such as `getData`. */
  op: string;
  /** Empty if the request does not begin with one. */
  path: string;
  setsWatch: boolean;
}

/** What lies between one client and the server. */
export interface Network {
  hostPort: string;
  /** Every request of the client, whatever became of it. Our client's probes are left out: each comes with a ping. */
  sent: Sent[];
  /** Whether it has ever set a watch on a path that ends so. */
  watches: (path: string) => boolean;
  /** The sessions that the server has granted, such as `0x100000a1b2c0000`. */
  sessions: Set<string>;
  /** The next such request is lost, and its connection breaks. Resolves then. */
  loses: (op: string) => Promise<void>;
  /** The next such request is stuck, with all behind it. Resolves then. */
  stalls: (op: string) => Promise<void>;
  /** While it is down, nothing gets through and nobody is told. */
  goesDown: () => void;
  comesBack: () => void;
  /** The open connections go silent for good, and nobody is told. New ones work, as they would to another server. */
  goesSilent: () => void;
  /** Breaks off what is under way. */
  cut: () => void;
  close: () => void;
}

/** @param server `host:port` */
export async function network(server: string): Promise<Network> {
  const [host, port] = server.split(':');
  const [sent, sessions, sockets] = [[] as Sent[], new Set<string>(), [] as Socket[]];
  const traps = new Map<string, (upstream: Socket) => void>();
  const silenced = new Set<Socket>();
  let isDown = false;

  const listener = createServer((client) => {
    const upstream = connect({ host, port: Number(port) });
    sockets.push(client, upstream);
    handOn(client, upstream, (frame, isGreeting) => {
      if (isGreeting) return;
      const request = requestIn(frame);
      if (request.op === 'multi' && isProbe(decodeRequest(frame).request)) return;
      sent.push(request);
      traps.get(request.op)?.(upstream);
      traps.delete(request.op);
    });
    handOn(upstream, client, (frame, isGreeting) => {
      const isGranted = isGreeting && frame.readInt32BE(4) > 0;
      if (isGranted) sessions.add(`0x${frame.readBigUInt64BE(8).toString(16)}`);
    });
  }).listen(0, '127.0.0.1');
  await once(listener, 'listening');

  function handOn(source: Socket, sink: Socket, see: (frame: Buffer, isGreeting: boolean) => void): void {
    let count = 0;
    const isOpen = () => !isDown && !silenced.has(source);
    readFrames(source, (frames, chunk) => {
      for (const frame of frames) see(Buffer.from(frame), count++ === 0);
      if (isOpen() && sink.writable) sink.write(chunk);
    });
    source.on('error', () => undefined).on('close', () => isOpen() && sink.end());
  }
  const next = (op: string, strike: (upstream: Socket) => void) =>
    new Promise<void>((resolve) =>
      traps.set(op, (upstream) => {
        strike(upstream);
        resolve();
      }),
    );
  const cut = () => sockets.splice(0).forEach((socket) => socket.destroy());

  return {
    hostPort: `127.0.0.1:${(listener.address() as AddressInfo).port}`,
    sent,
    watches: (ending) => sent.some(({ path, setsWatch }) => setsWatch && path.endsWith(ending)),
    sessions,
    loses: (op) => next(op, cut),
    stalls: (op) => next(op, (upstream) => upstream.cork()),
    goesDown: () => void (isDown = true),
    goesSilent: () => sockets.forEach((socket) => silenced.add(socket)),
    comesBack() {
      cut();
      isDown = false;
    },
    cut,
    close() {
      listener.close();
      cut();
    },
  };
}

/** Libraries differ in which form of an operation they use: `getChildren2` counts as `getChildren`. */
function requestIn(frame: Buffer): Sent {
  const [op = ''] = Object.entries(opCodes).find(([, code]) => code === frame.readInt32BE(4)) ?? [];
  const hasPath = frame.toString('utf8', 12, 13) === '/';
  return {
    op: op.replace(/2$/, ''),
    path: hasPath ? frame.toString('utf8', 12, 12 + frame.readInt32BE(8)) : '',
    setsWatch: /^(exists|getData|getChildren)/.test(op) && frame.at(-1) === 1,
  };
}
