/** By how much a log is off: the ensemble has recorded the same sessions. */
import type { ClockCorrection, OwnSession, ReadOptions } from './client-log.ts';

/** A quarter of an hour: all zones differ by whole ones. */
const quarterMs = 900_000;
/** Nearly all differ by whole ones of these. */
const halfHourMs = 1_800_000;
/** Less than this is the way to the server and back, or a log without fractions of a second. */
const noticeableMs = 1000;

/** No zone is further from UTC. */
const furthestMs = 14 * 3_600_000;
const dayMs = 86_400_000;
/** A machine that nobody keeps on time is off by minutes. */
const slowMs = 300_000;
/** So much beside a time zone: more may as well be a part of another. */
const slowInZoneMs = 60_000;

/**
 * The log says when the client got its session, and so does the ensemble. If it took the session up again, though, it was opened earlier: then
 * the end of the session shows the time zone; or else only whole quarters of an hour, or a time before the session was there, can be the
 * clock's.
 */
export function clockBy(
  sessions: readonly OwnSession[],
  knownBy: ClockCorrection['knownBy'],
  { openedMs, expiredMs }: ReadOptions,
): ClockCorrection | undefined {
  let stray: ClockCorrection | undefined;
  for (const { id = '', fromMs, opened, toMs, end } of sessions) {
    const endMs = expiredMs?.get(id);
    if (!opened && knownBy === 'local' && end === 'expired' && toMs !== undefined && endMs !== undefined) {
      const zoneMs = zoneByEnd(toMs, endMs);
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

/** @returns the time zone of a log that is off by so much, if it can be one. @param nearMs how exact its times are. */
export function zoneBy(offMs: number, nearMs: number): number | undefined {
  const zoneMs = quarterMs * Math.round(offMs / quarterMs);
  return Math.abs(zoneMs) <= furthestMs && Math.abs(offMs - zoneMs) < nearMs ? zoneMs : undefined;
}

/** A client learns that its session has expired soon after it has, and never before. @returns nothing if no zone is that far away. */
export function zoneByEnd(learnedMs: number, expiredMs: number): number | undefined {
  const zoneMs = halfHourMs * Math.floor((learnedMs - expiredMs + noticeableMs) / halfHourMs) || 0;
  return Math.abs(zoneMs) <= furthestMs ? zoneMs : undefined;
}
