import type { StagePart, StockCount } from '../../frame/stage/stage.ts';
import type { Feed } from '../../trace/feed.ts';
import { textOf } from '../../trace/fields.ts';
import type { Cast, Member } from '../cast.ts';
import { latest, openTrack, put } from '../fold.ts';
import { judged, toneAt } from './harmed.ts';

/** In a story, a resource that starts with a number is a stock, and each write to it is one sale. */
export function salesParts(feed: Feed, cast: Cast, { input, steps }: Member): StagePart[] | undefined {
  const first = Number(textOf(input, 'value'));
  if (!cast.isStory || Number.isNaN(first)) return undefined;
  const count = openTrack<StockCount>(feed, { counted: first, real: first, tone: 'waits' });
  judged(feed, steps).forEach((step) => {
    if (step.event.type !== 'write') return;
    const { real, tone } = latest(count)!;
    put(count, step, { counted: Number(step.event['value']), real: real - 1, tone: toneAt(cast, step, tone) });
  });
  return [{ is: 'stock', first, count }];
}
