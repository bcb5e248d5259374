import type { Tone } from '../../../../timeline/timeline.ts';
import type { StagePart } from '../../../stage.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { textOf } from '../../../../../trace/fields.ts';
import type { Cast, Member } from '../../cast.ts';
import { openTrack, put } from '../../open-tracks.ts';
import { judged, toneAt } from '../harmed.ts';

/** In a story, a resource that starts with a number is a stock, and each write to it is one sale. */
export function salesParts(feed: Feed, cast: Cast, { input, steps }: Member): StagePart[] | undefined {
  const first = Number(textOf(input, 'value'));
  if (!cast.isStory || Number.isNaN(first)) return undefined;
  let [real, tone]: [number, Tone] = [first, 'done'];
  const reading = (counted: number) => ({
    counted,
    real,
    tone,
    text: counted === real ? `${counted} left` : `${counted}, not ${real}`,
  });
  const value = openTrack(feed, reading(first));
  judged(feed, steps).forEach((step) => {
    if (step.event.type !== 'write') return;
    [real, tone] = [real - 1, toneAt(cast, step, tone)];
    put(value, step, reading(Number(step.event['value'])));
  });
  return [{ is: 'stock', first, value }];
}
