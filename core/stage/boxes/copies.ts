/** A follower's copy of a znode, and the orders that are filled from it. */

import type { Step } from '../../facts/steps.ts';
import type { StageEntry, StagePart, Status } from '../../frame/stage/stage.ts';
import { instantOf, type Track } from '../../frame/stage/track.ts';
import type { Feed } from '../../trace/feed.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Cast, Member } from '../cast.ts';
import { derived, latest, openEntries, trackOf } from '../fold.ts';
import { judged, toneAt, withHarms } from './harmed.ts';
import { believing } from './states.ts';
import { zxidOf } from './tree.ts';

export interface Copy {
  path: string | undefined;
  belief: Track<Status>;
  uses: StageEntry[];
}

export function copyOf(feed: Feed, cast: Cast, { address, input, steps }: Member): Copy {
  const path = textOf(input, 'path');
  const stored = zxidOf(feed, cast, path);
  const known = trackOf(feed, steps, ({ from, effects }) => {
    const read = effects.find(({ type }) => type === 'knows');
    if (read) return { value: textOf(read, 'value') ?? '', zxid: numberOf(read, 'zxid') ?? 0 };
    return from === null ? null : undefined;
  });
  const uses = openEntries(feed);
  judged(feed, steps).forEach((step) => {
    const value = textOf(
      step.effects.find(({ type }) => type === 'uses'),
      'value',
    );
    if (value === undefined) return;
    const zxid = latest(stored) ?? 0;
    const tone = zxid > (latest(known)?.zxid ?? 0) ? toneAt(cast, step, 'waits') : 'holds';
    uses.push({ from: instantOf(step), label: value, status: [[step.atMs, step.seq, { text: '', tone }]] });
  });
  const belief = derived(feed, [known, stored], (): Status => {
    const copy = latest(known);
    if (!copy) return { text: 'hasn’t read it yet', tone: 'done' };
    const words = believing(copy.value);
    if (copy.zxid >= (latest(stored) ?? 0)) return { ...words, tone: 'holds' };
    return { ...words, tone: 'waits', isFalse: true };
  });
  return { path, belief: withHarms(feed, cast, participantOf(address), belief), uses };
}

/** A reader's parcel, addressed with what it has read. */
export function parcelParts(feed: Feed, cast: Cast, { steps }: Member): StagePart[] {
  const labelAfter = (step: Step): Status | undefined => {
    const effect = step.effects.findLast(({ type }) => type === 'knows' || type === 'acts');
    return (
      effect && { text: String(effect['value']), tone: effect.type === 'acts' ? toneAt(cast, step, 'holds') : 'done' }
    );
  };
  return [
    {
      is: 'value',
      on: 'parcel',
      value: trackOf(feed, judged(feed, steps), labelAfter, { text: 'no label', tone: 'done' }),
    },
  ];
}
