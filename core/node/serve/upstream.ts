/** Puts the network of `serve`, with its faults, in front of a real ensemble. Bytes pass through unchanged. */
import type { Socket } from 'node:net';
import { isServer, serverNames, type FaultKind } from '../../simulator/scenario/faults.ts';
import { decodeRequest } from '../../zk/decode.ts';
import { decodeConnectRequest, decodeConnectResponse } from '../../zk/handshake.ts';
import { JuteReader } from '../../zk/jute-reader.ts';
import { notificationXid } from '../../zk/messages.ts';
import { WireError } from '../../zk/wire-error.ts';
import { faultProxy, type FaultProxy, type ProxyLink } from '../live/fault-proxy.ts';
import { inboundFrames } from '../wire/inbound-frames.ts';
import { checkReachable } from '../wire/reach.ts';
import { hostPort, type ConnectString } from '../wire/servers.ts';
import { maxReplyBytes } from '../wire/zk-connection.ts';
import { clientNetwork, type ClientNetwork, type NetworkObserver, type ServerHeader } from './client-network.ts';
import { PortError } from '../wire/port-error.ts';
import type { Cluster } from './serve.ts';
import type { ServedFault } from './trial/fault-script.ts';

/** Under the 5 s that Vitest and Jest give a test, so that they show our reason. */
const reachTimeoutMs = 4000;

const connectionFaults: readonly FaultKind[] = ['partition', 'disconnect', 'loseReply'];

/**
 * @param port that of the first proxy; each further one takes the next. 0 picks free ports.
 * @throws {Unreachable | PortError}
 */
export async function serveUpstream(
  upstream: ConnectString,
  port: number,
  observer: NetworkObserver,
): Promise<Cluster> {
  await checkReachable(upstream.servers, reachTimeoutMs);
  const network = clientNetwork(observer);
  const proxies: FaultProxy[] = [];
  const stop = async () => {
    await Promise.all(proxies.map((proxy) => proxy.close()));
  };
  let accepted = 0;
  for (const [index, server] of serverNames(upstream.servers.length).entries()) {
    const own = port === 0 ? 0 : port + index;
    const relay = (link: ProxyLink) => relayThrough(network, server, `${server}/${++accepted}`, link);
    try {
      proxies.push(await faultProxy(upstream.servers[index]!, { port: own, relay }));
    } catch (error) {
      await stop();
      throw new PortError(own, (error as NodeJS.ErrnoException).code ?? String(error));
    }
  }
  const servers = proxies.map(({ address }) => address);
  return { connectString: servers.map(hostPort).join(',') + upstream.chroot, servers, network, stop };
}

function relayThrough(
  network: ClientNetwork,
  server: string,
  connection: string,
  { client, upstream }: ProxyLink,
): void {
  client.on('close', () => network.disconnected(connection, () => upstream.destroySoon()));
  upstream.on('close', () => network.pass(connection, () => client.destroySoon()));
  if (!network.accept(server, connection, () => client.destroySoon())) return;
  relayFrames(client, upstream, (frame, isFirst, forward) =>
    network.toServer(connection, isFirst ? decodeConnectRequest(frame) : decodeRequest(frame), forward),
  );
  relayFrames(upstream, client, (frame, isFirst, forward) =>
    network.toClient(connection, isFirst ? decodeConnectResponse(frame) : headerOf(frame), forward),
  );
}

/** The body isn't read, so a reply that we don't know passes too. */
function headerOf(frame: Uint8Array): ServerHeader {
  const xid = new JuteReader(frame).int('xid');
  return xid === notificationXid ? { type: 'notification' } : { type: 'reply', xid };
}

/** A stream that doesn't begin with a frame, such as a four-letter word or its answer, passes as it is. */
function relayFrames(
  from: Socket,
  to: Socket,
  onFrame: (frame: Uint8Array, isFirst: boolean, forward: () => void) => void,
): void {
  const inbound = inboundFrames(maxReplyBytes);
  let count = 0;
  from.on('data', (chunk: Buffer) => {
    inbound.push(chunk);
    try {
      for (let frame = inbound.next(); frame; frame = inbound.next()) {
        const bytes = Buffer.concat([Buffer.alloc(4), frame]);
        bytes.writeInt32BE(frame.length);
        onFrame(frame, count++ === 0, () => {
          if (to.writable) to.write(bytes);
        });
      }
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      if (count > 0) from.destroy();
      else from.removeAllListeners('data').pipe(to).write(chunk);
    }
  });
}

/** @returns the fault with its path as it is on the wire. @throws {RangeError} if a proxy can't inject it. */
export function upstreamFault(fault: ServedFault, chroot: string): ServedFault {
  const { type, text, targets, event } = fault;
  if (!connectionFaults.includes(type) || (type !== 'disconnect' && targets.some(isServer))) {
    const hint = type === 'expire' ? '. To expire a session, partition its client for longer than its timeout' : '';
    throw new RangeError(
      `"${text}" can't be injected with upstream. A proxy supports, for clients: partition, pause, cut, lose a reply; for one server: cut${hint}`,
    );
  }
  if (event?.lock !== undefined)
    throw new RangeError(
      `"${text}" needs the simulated ensemble. With upstream, a lock's holder is unknown; wait for a time, or "when ${event.who} writes /report:"`,
    );
  if (!event || chroot === '') return fault;
  return { ...fault, event: { ...event, path: event.path === '/' ? chroot : chroot + event.path! } };
}
