import { isSuccess, turnsAway } from '../../../../../analysis/facts/calls.ts';
import type { StageWindow } from '../../../stage.ts';
import type { InputOf } from '../../../../../machines/catalogue.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import type { Cast, Member } from '../../cast.ts';
import { addressOf } from '../../actors.ts';
import { latest, openTrack, put } from '../../open-tracks.ts';

/** Limitation: a window of buckets, or of a number of calls, is not drawn. */
export function windowOf(feed: Feed, { actors }: Cast, { input, steps }: Member): StageWindow | undefined {
  const {
    window,
    trips: [trip],
  } = (input as InputOf<'breaker'>).rules;
  if ('buckets' in window || 'size' in window) return undefined;
  const calls: StageWindow['calls'] = openTrack(feed);
  const counting: StageWindow['counting'] = openTrack(feed, { fromMs: 0 });
  steps.forEach((step) => {
    const { atMs, seq, event, from, to } = step;
    const isAnswer = event.type === 'settled' && isSuccess(event);
    if (event.type === 'settled') calls.push([atMs, seq, isAnswer ? 'answered' : 'failed']);
    else if (turnsAway(step)) calls.push([atMs, seq, 'refused']);
    const startsOver = from !== to || (isAnswer && window.kind === 'consecutive');
    if (to === 'closed' && startsOver) put(counting, step, { fromMs: atMs });
    if (to !== 'closed' && from === 'closed') put(counting, step, { ...latest(counting)!, toMs: atMs });
  });
  return {
    calls,
    counting,
    hasFallback: addressOf(actors, 'fallback') !== undefined,
    keeps: window.kind === 'time' ? window.windowMs : window.kind,
    ...(trip && 'share' in trip && { opensAt: (100 * trip.share) / trip.per }),
  };
}
