import type { Socket } from 'node:net';

/** Roughly what one TCP segment carries. */
const packetBytes = 1400;

export type OneWayLink = ReturnType<typeof oneWayLink>;

/**
 * One direction of the network between two servers, shared by all their connections. As with TCP, a fault loses
 * nothing: data waits in order, and the end of a connection waits behind its data.
 */
export function oneWayLink() {
  const waiting: { to: Socket; data: Buffer | 'end' }[] = [];
  const receivers = new Set<Socket>();
  let isHealthy = true;
  let trickle: NodeJS.Timeout | undefined;

  function deliver(bytes: number): void {
    while (waiting.length > 0 && bytes > 0) {
      const { to, data } = waiting.shift()!;
      if (data === 'end') to.end();
      else {
        to.write(data.subarray(0, bytes));
        if (data.length > bytes) waiting.unshift({ to, data: data.subarray(bytes) });
        bytes -= data.length;
      }
    }
  }

  function send(to: Socket, data: Buffer | 'end'): void {
    waiting.push({ to, data });
    if (isHealthy) deliver(Infinity);
  }

  function cut(): void {
    clearInterval(trickle);
    isHealthy = false;
  }

  return {
    /** Forwards one direction of a connection. */
    carry(from: Socket, to: Socket, edit = (chunk: Buffer): Buffer => chunk): void {
      receivers.add(to);
      to.on('close', () => receivers.delete(to));
      from.on('data', (chunk: Buffer) => send(to, edit(chunk)));
      from.on('close', () => send(to, 'end'));
    },
    cut,
    slow(): void {
      cut();
      trickle = setInterval(() => deliver(packetBytes), 1000);
    },
    /** Ends the connections at the receiving server. */
    reset: (): void => receivers.forEach((socket) => socket.destroy()),
    heal(): void {
      clearInterval(trickle);
      isHealthy = true;
      deliver(Infinity);
    },
  };
}
