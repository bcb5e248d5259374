import type { StoryDrawing } from '../../../core/pictures/stage/paint/scene.ts';
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import type { Instant } from '../../../core/pictures/stage/track.ts';
import { isSkipping } from './bypass.ts';
import { countOf, fatesAt, freshnessAt, isHanging, queueAt, rateAt, type StageTiers } from './data.ts';
import { drawCache, drawCustomers, drawSource, drawStore } from './draw-boxes.ts';
import { drawPipes } from './draw-pipes.ts';
import { framesOf } from './layout.ts';

export default function paintTiers(stage: Stage, tiers: StageTiers): StoryDrawing {
  const { customers, cache, store, source } = tiers.boxes;
  const painters = { [customers]: drawCustomers, [cache]: drawCache, [store]: drawStore, [source]: drawSource };
  return {
    columns: 'always',
    frames: (room) => framesOf(tiers, room),
    draw(scene, drawBoxes) {
      drawPipes(scene, tiers);
      drawBoxes(stage.boxes, (_, { id }) => painters[id]?.(scene, tiers));
    },
    drawTraffic: null,
    facts: ({ id }, now) => factsOf(stage, tiers, id, now),
  };
}

function factsOf(stage: Stage, tiers: StageTiers, id: string, now: Instant): (string | undefined)[] {
  const { boxes, cachedMs, queriesMs, refusalsMs, capacity, storesAnswers } = tiers;
  const { atMs } = now;
  if (id === boxes.store)
    return [isHanging(tiers, atMs) ? 'hangs' : 'is healthy', isSkipping(stage, now) ? 'is skipped' : undefined];
  if (id === boxes.cache) {
    const cached = freshnessAt(tiers, atMs).filter(Boolean).length;
    const storing = `${storesAnswers ? 'stores' : 'doesn’t store'} the database’s answers`;
    return [`has ${cached} of ${cachedMs.length} prices`, storing];
  }
  if (id === boxes.source) {
    const rate = Math.round(rateAt(tiers, queriesMs, atMs) - rateAt(tiers, refusalsMs, atMs));
    const { length } = queueAt(tiers, atMs);
    return [`gets ${rate} queries a second`, `can answer ${Number(capacity.toFixed(1))}`, `${length} queued`];
  }
  const fates = fatesAt(tiers, atMs);
  return (['served', 'late', 'refused'] as const).map((fate) => `${countOf(fates, fate)} ${fate}`);
}
