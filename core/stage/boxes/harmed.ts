/** The only source of the harm tone in a box: the run's harms. */

import { type Harm, involving } from '../../check/harm.ts';
import type { Tone } from '../../frame/figure/figure.ts';
import type { Status } from '../../frame/stage/stage.ts';
import { type Instant, type Track, valueAt } from '../../frame/stage/track.ts';
import type { Run } from '../run.ts';
import { derived, trackOf } from './tracks.ts';

/** @returns the harm tone if harm is done at this moment. */
export function toneAt({ harms }: Run, { atMs }: Instant, otherwise: Tone): Tone {
  return harms.some((harm) => harm.atMs === atMs) ? 'harm' : otherwise;
}

/** @returns the tone of what is amiss, such as a count of refusals: harm if the judge has found some of this kind. */
export function toneOfKind({ harms }: Run, kind: Harm['kind']): Tone {
  return harms.some((harm) => harm.kind === kind) ? 'harm' : 'waits';
}

/** A participant's false belief takes the harm tone from the first harm that it is involved in meanwhile. */
export function withHarms<T extends Status | null>({ harms }: Run, who: string, beliefs: Track<T>): Track<T> {
  const latestMs = trackOf(involving(harms, who), ({ atMs }) => atMs);
  let falseSinceMs = Infinity;
  return derived([beliefs, latestMs], (now) => {
    const belief = valueAt(beliefs, now);
    falseSinceMs = belief?.isFalse ? Math.min(falseSinceMs, now.atMs) : Infinity;
    return belief && (valueAt(latestMs, now) ?? -1) >= falseSinceMs ? { ...belief, tone: 'harm' } : belief;
  });
}
