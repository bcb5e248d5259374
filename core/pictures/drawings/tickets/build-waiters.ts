/** Marks what a lock's contenders do that their own states don't show. */

import { claimsOf } from '../../../analysis/facts/claims.ts';
import { firstOverlap } from '../../../analysis/facts/programs.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import type { CardBox, CrowdBox, Status } from '../../stage/stage.ts';
import { hasHappened, type Instant, setValue, type Track, valueAt } from '../../stage/track.ts';
import type { Run } from '../../stage/read/run.ts';

const intruding: Status = { text: 'works without the lock', short: 'works, no lock', tone: 'harm', isFalse: true };

/** Of the first two that work at once in a reader's code, whoever doesn't have the lock does harm. */
export function markIntruder(card: CardBox, { trace, harms }: Run): void {
  const overlap = harms.length > 0 && firstOverlap(trace);
  if (!overlap) return;
  const { job, other } = overlap;
  const own = [job, other].find(({ who }) => who === card.id);
  const holder = claimsOf(trace).find(({ fromMs, toMs }) => fromMs <= job.atMs && job.atMs < toMs)?.participant;
  if (!own || holder === card.id) return;
  const end = trace.records.find(({ atMs, seq }) => seq > job.seq && atMs >= own.toMs);
  card.status = during(card.status, job, end, () => intruding);
}

/** A member of a crowd is busy, not waiting, from its watch event until it has the lock or waits again. */
export function markWoken(crowd: CrowdBox, { trace }: Run): void {
  crowd.places = crowd.places.map((places, index) => {
    const steps = stepsOf(trace, `${crowd.members[index]!}/lock`);
    let marked = places;
    for (const woken of steps.filter(({ event }) => event.type === 'notified')) {
      const settled = steps.find(({ seq, to }) => seq >= woken.seq && /^held|\.waiting$/.test(to));
      marked = during(marked, woken, settled, (place) => ({ ...place, tone: 'calls' as const }));
    }
    return marked;
  });
}

/** @returns the track with its values changed from one instant until another, or to the end. */
function during<T>(track: Track<T>, from: Instant, to: Instant | undefined, change: (value: T) => T): Track<T> {
  const instants = [...track.map(([atMs, seq]) => ({ atMs, seq })), from, ...(to ? [to] : [])];
  const changed: Track<T> = [];
  for (const now of instants.sort((a, b) => a.atMs - b.atMs || a.seq - b.seq)) {
    const value = valueAt(track, now);
    if (value === undefined) continue;
    setValue(changed, now, hasHappened(from, now) && !hasHappened(to, now) ? change(value) : value);
  }
  return changed;
}
