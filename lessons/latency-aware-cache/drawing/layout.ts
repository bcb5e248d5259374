import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { phoneWidth } from '../../../core/pictures/stage/paint/phone.ts';
import { clamp, frameOf, type Scene } from '../../../core/pictures/stage/paint/scene.ts';
import type { StageTiers } from './data.ts';

/** The left and right of each column, as shares of the width. */
const columns = {
  wide: { customers: [0, 0.2], cache: [0.29, 0.55], stores: [0.73, 1] },
  phone: { customers: [0, 0.235], cache: [0.285, 0.535], stores: [0.735, 1] },
} as const;

/** A pipe is widest at this many calls a second. */
export const fullRate = 22;
/** The room that a pipe's label takes. */
const labelHeight = 16;

function widestPipe(height: number): number {
  return clamp((height - 110) / 7, 8, 36);
}

/** The store is tall enough for its two pipes and their labels, and the cache leaves room for a pipe beneath it. */
export function framesOf({ boxes }: StageTiers, room: Box): Map<string, Box> {
  const { customers, cache, stores } = columns[room.width < phoneWidth ? 'phone' : 'wide'];
  const { height } = room;
  const storeHeight = Math.max(0.29 * height, widestPipe(height) + 2 * labelHeight + 12);
  const gap = clamp(0.04 * height, 5, 16);
  const frame = ([left, right]: readonly [number, number], top: number, bottom: number): Box => ({
    x: room.x + left * room.width,
    y: room.y + top,
    width: (right - left) * room.width,
    height: bottom - top,
  });
  return new Map([
    [boxes.customers, frame(customers, 0, height)],
    [boxes.cache, frame(cache, 0, height - clamp(0.12 * height, 18, 44))],
    [boxes.store, frame(stores, 0, storeHeight)],
    [boxes.source, frame(stores, storeHeight + gap, height)],
  ]);
}

/** Where the pipes run. */
export interface PipeLayout {
  /** The two sides of the gap between the customers and the cache, and of that between the cache and the stores. */
  entrance: { left: number; right: number };
  left: number;
  right: number;
  widest: number;
  /** The middle of each pipe, from top to bottom. `stored` leads answers into the cache, and `unstored` past it. */
  y: Record<'arrivals' | 'lookups' | 'refills' | 'queries' | 'stored' | 'unstored', number>;
}

export function pipeLayoutOf(scene: Scene, { boxes }: StageTiers): PipeLayout {
  const customers = frameOf(scene, boxes.customers);
  const cache = frameOf(scene, boxes.cache);
  const store = frameOf(scene, boxes.store);
  const source = frameOf(scene, boxes.source);
  const widest = widestPipe(customers.height);
  const spare = store.height - (widest + 2 * labelHeight + 12);
  const lookups = store.y + spare / 3 + labelHeight + widest / 2;
  const cacheFoot = cache.y + cache.height;
  const stored = cacheFoot - labelHeight - widest / 4 - 2;
  return {
    entrance: { left: customers.x + customers.width, right: cache.x },
    left: cache.x + cache.width,
    right: store.x,
    widest,
    y: {
      arrivals: cache.y + cache.height / 2,
      lookups,
      refills: lookups + widest / 2 + spare / 3 + 8,
      queries: source.y + Math.max(labelHeight + widest / 2 - 2, (stored - source.y) / 2),
      stored,
      unstored: (cacheFoot + customers.y + customers.height) / 2,
    },
  };
}
