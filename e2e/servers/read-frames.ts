import type { Socket } from 'node:net';
import { noCarry, splitFrames, type Split } from '../../core/zk/frames.ts';

/**
 * Calls back with each chunk, and the frames that it completes. Bytes that aren't frames destroy the socket with an error:
 * a client sends a four-letter word or a TLS hello to find out why it gets no session.
 */
export function readFrames(socket: Socket, onChunk: (frames: Uint8Array[], chunk: Buffer) => void): void {
  let split: Split = { frames: [], carry: noCarry };
  socket.on('data', (chunk: Buffer) => {
    try {
      split = splitFrames(split.carry, chunk);
    } catch (error) {
      socket.destroy(error as Error);
      return;
    }
    onChunk(split.frames, chunk);
  });
}
