import type { StageCache } from '../../../core/pictures/stage/cache-data.ts';
import { boxesOfKind } from '../../../core/pictures/stage/paint/scene.ts';
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import { type Instant, valueAt } from '../../../core/pictures/stage/track.ts';

/** @returns the cache's usual part, which has the latencies by which it may skip the store. */
export function cachePartOf(stage: Stage): StageCache | undefined {
  return boxesOfKind(stage, 'card')
    .flatMap(({ parts }) => parts)
    .find((part) => part.is === 'cache');
}

export function isSkipping(stage: Stage, now: Instant): boolean {
  return valueAt(cachePartOf(stage)?.bypass?.isOn ?? [], now) ?? false;
}
