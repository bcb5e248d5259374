import type { Trace, TraceRecord } from '../../core/trace/record.ts';
import { endOf, isRobbed, placesOf } from '../../core/facts/lock-queue.ts';
import { stepsInto } from '../../core/facts/steps.ts';
import { faultRecordsOf, faultOf } from '../../core/facts/faults.ts';
import { type Check, didNotHappen } from '../../core/check/verdict.ts';

/**
 * A client that was cut off learns that its session has expired only once it can reach the ensemble again, though by
 * then another has the lock. Measures how long the other had it by then.
 *
 * @param who the participant.
 */
export function toldOnlyAfter(who: string): Check {
  return (trace) => {
    const [told] = stepsInto(trace, `${who}/session`, 'expired');
    const taken = takenFrom(who, trace);
    const healedMs = taken && cutUntilMs(who, taken, trace);
    if (!told || !taken || healedMs === undefined)
      return didNotHappen(trace, `${who} was not cut off, or nobody else took the lock, or the session did not expire`);
    const measured = Math.round(told.atMs - taken.atMs);
    if (told.atMs >= healedMs && measured > 0) return { verdict: 'holds', measured, unit: 'ms' };
    const why = `${who} is told ${measured} ms after another has taken the lock, and before it can talk to the ensemble again`;
    return { verdict: 'broken', why, records: [told.seq], measured, unit: 'ms' };
  };
}

/** @returns when another client got the lock that `who` lost: once it was first in line or, in a client's trace, was told. */
function takenFrom(who: string, trace: Trace): TraceRecord | undefined {
  const places = placesOf(trace);
  const own = places.filter((place) => place.who === who);
  const lost = own.find(isRobbed) ?? own.find(({ heard }) => heard);
  if (!lost) return undefined;
  const next = places.find((place) => place.who !== who && (endOf(place)?.seq ?? Infinity) > (lost.gone?.seq ?? 0));
  if (lost.came && lost.gone && next?.came) return next.came.seq > lost.gone.seq ? next.came : lost.gone;
  return next?.heard;
}

/** @returns when the partition or pause ends that a client is in at this record; undefined if it is in none. */
function cutUntilMs(who: string, at: TraceRecord, trace: Trace): number | undefined {
  const endsMs = faultRecordsOf(trace).flatMap((record) => {
    const { type, between = [], process, toMs = 0 } = faultOf(record);
    const isCut = between.includes(who) || (type === 'pause' && process === who);
    return isCut && record.change === 'begins' && record.seq <= at.seq && toMs > at.atMs ? [toMs] : [];
  });
  return endsMs.length > 0 ? Math.max(...endsMs) : undefined;
}
