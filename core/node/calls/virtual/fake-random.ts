/** Draws Node's random numbers from the run's seed. */
import nodeCrypto from 'node:crypto';
import { divert } from './sandbox.ts';
import type { GlobalPatch } from './scope.ts';

const below = (limit: number): number => Math.floor(Math.random() * limit);

function fill<T extends ArrayBufferView | ArrayBuffer>(target: T, offset = 0, size = Infinity): T {
  const bytes = ArrayBuffer.isView(target)
    ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
    : new Uint8Array(target);
  const unit = (target as Partial<Uint8Array>).BYTES_PER_ELEMENT ?? 1;
  for (let at = offset * unit; at < Math.min(bytes.length, (offset + size) * unit); at++) bytes[at] = below(256);
  return target;
}

const fakes: Record<string, (...args: never[]) => unknown> = {
  getRandomValues: fill,
  randomFill: fill,
  randomFillSync: fill,
  randomBytes: (size: number) => fill(Buffer.alloc(size)),
  randomInt: (first: number, end?: number) => (end === undefined ? below(first) : first + below(end - first)),
  randomUUID: () => 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () => below(16).toString(16)),
};

export const randomPatches = (): GlobalPatch[] => [
  divert(Math, 'random', ({ sandbox }) => sandbox.random()),
  ...Object.entries(fakes).flatMap(([name, fake]) =>
    [nodeCrypto, nodeCrypto.webcrypto].map((owner) =>
      divert(owner, name, (_, ...args) => {
        const callback: unknown = args.at(-1);
        return typeof callback === 'function'
          ? process.nextTick(callback, null, fake(...args.slice(0, -1)))
          : fake(...args);
      }),
    ),
  ),
];
