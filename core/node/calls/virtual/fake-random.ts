/** Draws Node's random numbers from the run's seed. */
import nodeCrypto from 'node:crypto';
import type { Draw } from '../../../simulator/sim/server/streams.ts';
import { divert } from './sandbox.ts';
import type { GlobalPatch } from './scope.ts';

function fill<T extends ArrayBufferView | ArrayBuffer>(draw: Draw, target: T, offset = 0, size = Infinity): T {
  const bytes = ArrayBuffer.isView(target)
    ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
    : new Uint8Array(target);
  const unit = (target as Partial<Uint8Array>).BYTES_PER_ELEMENT ?? 1;
  for (let at = offset * unit; at < Math.min(bytes.length, (offset + size) * unit); at++) bytes[at] = draw() * 256;
  return target;
}

const fakes: Record<string, (draw: Draw, ...args: never[]) => unknown> = {
  getRandomValues: fill,
  randomFill: fill,
  randomFillSync: fill,
  randomBytes: (draw, size: number) => fill(draw, Buffer.alloc(size)),
  randomInt: (_, bound: number, other: number = 0) =>
    Math.min(bound, other) + Math.floor(Math.random() * Math.abs(other - bound)),
  randomUUID: (draw) =>
    'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () => Math.floor(draw() * 16).toString(16)),
};

export const randomPatches = (): GlobalPatch[] => [
  divert(Math, 'random', ({ sandbox }) => sandbox.random()),
  ...Object.entries(fakes).flatMap(([name, fake]) =>
    [nodeCrypto, nodeCrypto.webcrypto].map((owner) =>
      divert(owner, name, ({ sandbox }, ...args) => {
        const callback: unknown = args.at(-1);
        return typeof callback === 'function'
          ? process.nextTick(callback, null, fake(sandbox.entropy, ...args.slice(0, -1)))
          : fake(sandbox.entropy, ...args);
      }),
    ),
  ),
];
