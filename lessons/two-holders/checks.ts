import type { Trace, TraceRecord } from '../../core/trace/record.ts';
import { endOf, isRobbed, placesOf } from '../../core/facts/lock-queue.ts';
import { entered } from '../../core/facts/steps.ts';
import { type Check, didNotHappen } from '../../core/check/verdict.ts';

/**
 * A client that was cut off learns that its session has expired only once it can reach the ensemble again, though by
 * then another has the lock. Measures how long the other had it by then.
 *
 * @param who the participant.
 */
export function toldOnlyAfter(who: string): Check {
  return (trace) => {
    const told = trace.records.find(
      (record) => record.actor === `${who}/session` && entered(record, 'session', 'expired'),
    );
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

/** @returns when another had the lock that `who` had lost: as soon as they were first in line, or, in a client's trace, when they heard. */
function takenFrom(who: string, trace: Trace): TraceRecord | undefined {
  const places = placesOf(trace);
  const own = places.filter((place) => place.who === who);
  const lost = own.find(isRobbed) ?? own.find(({ heard }) => heard);
  if (!lost) return undefined;
  const next = places.find((place) => place.who !== who && (endOf(place)?.seq ?? Infinity) > (lost.gone?.seq ?? 0));
  if (lost.came && lost.gone && next?.came) return next.came.seq > lost.gone.seq ? next.came : lost.gone;
  return next?.heard;
}

/** @returns when the silence ended that had begun before then; undefined if there was none. */
function cutUntilMs(who: string, before: TraceRecord, { records }: Trace): number | undefined {
  const ends = records.flatMap((record) => {
    if (record.kind !== 'fault' || record.change !== 'begins' || record.seq > before.seq) return [];
    const {
      type,
      between = [],
      process,
      toMs,
    } = record.fault as { type: string; between?: string[]; process?: string; toMs?: number };
    const isCut = between.includes(who) || (type === 'pause' && process === who);
    return isCut && toMs !== undefined && toMs > before.atMs ? [toMs] : [];
  });
  return ends.length > 0 ? Math.max(...ends) : undefined;
}
