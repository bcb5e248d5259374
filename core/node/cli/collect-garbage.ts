import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

const oldBytes = (): number =>
  getHeapSpaceStatistics().find((space) => space.space_name === 'old_space')?.space_used_size ?? 0;

let liveBytes: number | undefined;
let collect: (() => void) | undefined;

/**
 * Frees finished runs, where V8 would wait until the heap is four times the size of a run. It acts only once the heap has
 * grown by half, so small runs rarely pay for it. It sets a V8 flag, which is acceptable only in a process of our own.
 */
export function collectGarbage(): void {
  liveBytes ??= oldBytes();
  if (oldBytes() <= 1.5 * liveBytes) return;
  if (!collect) setFlagsFromString('--expose-gc');
  collect ??= runInNewContext('globalThis.gc') as typeof collect;
  collect?.();
  liveBytes = oldBytes();
}
