import type { PartOf, StagePart } from '../../../stage.ts';
import { instantOf } from '../../../track.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { numberOf } from '../../../../../trace/fields.ts';
import type { Cast, Member } from '../../cast.ts';
import { totalOf } from '../../open-tracks.ts';

/** In a story: when a replica's timer starts its job, and how far that gets. */
export function scheduleParts(feed: Feed, cast: Cast, { address, input, steps }: Member): StagePart[] {
  if (!cast.isStory) return [];
  const finished = totalOf(feed, steps, ({ effects }) => effects.filter(({ type }) => type === 'did').length);
  const part: PartOf<'schedule'> = { is: 'schedule', items: numberOf(input, 'items') ?? 0, finished, lateMs: 0 };
  let firstMs: number | undefined;
  feed.records('step').forEach((step) => {
    if (step.event.type !== 'due') return;
    firstMs ??= step.atMs;
    if (step.actor !== address) return;
    part.fired = instantOf(step);
    part.lateMs = step.atMs - firstMs;
  });
  return [part];
}
