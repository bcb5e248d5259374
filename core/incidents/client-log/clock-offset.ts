/** Works out the offset of a client's clock by comparing its log with the ensemble's record of the same sessions. */
import type { ClockCorrection, OwnSession, ReadOptions } from './client-log.ts';

/** Every time zone is a multiple of this. */
const quarterMs = 900_000;
/** Nearly every time zone is a multiple of this. */
const halfHourMs = 1_800_000;
/** A smaller difference is a round trip, or a log without fractions of a second. */
const noticeableMs = 1000;

/** No zone is further from UTC. */
const furthestMs = 14 * 3_600_000;
const dayMs = 86_400_000;
/** A clock that is not synchronised drifts by minutes. */
const slowMs = 300_000;
/** The drift accepted on top of a zone's offset. With more, it could as well be another zone. */
const slowInZoneMs = 60_000;

/**
 * Both the log and the ensemble say when the client got its session. If the client only resumed the session, though, it
 * was opened earlier. Then the session's end shows the time zone; failing that, only a whole number of quarter hours,
 * or a time before the session existed, can be blamed on the clock.
 */
export function clockCorrection(
  sessions: readonly OwnSession[],
  knownBy: ClockCorrection['knownBy'],
  { openedMs, expiredMs }: ReadOptions,
): ClockCorrection | undefined {
  let stray: ClockCorrection | undefined;
  for (const { id = '', fromMs, opened, toMs, end } of sessions) {
    const endMs = expiredMs?.get(id);
    if (!opened && knownBy === 'local' && end === 'expired' && toMs !== undefined && endMs !== undefined) {
      const zoneMs = zoneOfExpiry(toMs, endMs);
      if (zoneMs !== undefined) return { knownBy: 'record', offMs: zoneMs };
      stray ??= { knownBy: 'none', offMs: 0, strayMs: toMs - endMs };
      continue;
    }
    const openMs = openedMs?.get(id);
    if (openMs === undefined || Number.isNaN(fromMs)) continue;
    const offMs = fromMs - openMs;
    const zoneMs = quarterMs * Math.round(offMs / quarterMs);
    const errorMs = Math.abs(offMs - zoneMs);
    // Without a date, the day is a guess.
    const isZone = knownBy === 'none' || Math.abs(zoneMs) <= furthestMs;
    if (isZone && errorMs < noticeableMs) return { knownBy: 'record', offMs: zoneMs };
    if (offMs >= 0 && !opened) continue;
    if (isZone && errorMs <= (zoneMs % dayMs === 0 ? slowMs : slowInZoneMs)) return { knownBy: 'record', offMs };
    stray ??= { knownBy: 'none', offMs: 0, strayMs: offMs };
  }
  return stray;
}

/** @returns the time zone that explains this offset, if any. @param nearMs the precision of the log's times. */
export function zoneOfOffset(offMs: number, nearMs: number): number | undefined {
  const zoneMs = quarterMs * Math.round(offMs / quarterMs);
  return Math.abs(zoneMs) <= furthestMs && Math.abs(offMs - zoneMs) < nearMs ? zoneMs : undefined;
}

/** A client learns that its session has expired soon after it has, and never before. @returns nothing if no zone is that far away, or a slow clock explains it as well. */
export function zoneOfExpiry(learnedMs: number, expiredMs: number): number | undefined {
  const zoneMs = halfHourMs * Math.floor((learnedMs - expiredMs + noticeableMs) / halfHourMs) || 0;
  const mayBeSlow = learnedMs - expiredMs - zoneMs >= halfHourMs - slowMs;
  return Math.abs(zoneMs) <= furthestMs && !mayBeSlow ? zoneMs : undefined;
}
