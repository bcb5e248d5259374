/** Works out the clock of a log that has no session ids, once we know which sessions are its own. */
import type { ClientLog, ClockCorrection, ReadOptions } from './client-log/client-log.ts';
import { clockCorrection, zoneOfExpiry, zoneOfOffset } from './client-log/clock-offset.ts';

/** When the ensemble opened and expired each session. */
type SessionTimes = Required<Pick<ReadOptions, 'openedMs' | 'expiredMs'>>;

/** A log may have times without fractions of a second. */
export const nearMs = 2000;

/** The log first mentions a session when the ensemble opens it; a difference of whole quarter hours means another time zone. */
export function unnamedClock(log: ClientLog, ids: readonly string[], times: SessionTimes): ClockCorrection | undefined {
  const { sessions, clock } = log;
  if (clock.knownBy === 'record' || clock.knownBy === 'none') return undefined;
  const openedMs = ids.flatMap((id) => times.openedMs.get(id) ?? []);
  const offs = sessions.flatMap(({ fromMs }) => openedMs.map((atMs) => fromMs - atMs));
  const byOpening = offs.map((offMs) => zoneOfOffset(offMs, nearMs)).find((zoneMs) => zoneMs !== undefined);
  if (byOpening !== undefined) return { knownBy: 'record', offMs: byOpening };
  if (sessions.length === 1 && ids.length === 1) {
    const asIfNamed = clockCorrection([{ ...sessions[0]!, id: ids[0] }], clock.knownBy, times);
    if (asIfNamed) return asIfNamed;
  }
  const expiredMs = ids.flatMap((id) => times.expiredMs.get(id) ?? []);
  const learnedMs = sessions.find(({ end }) => end === 'expired')?.toMs;
  const showsZone = clock.knownBy === 'local' && learnedMs !== undefined && expiredMs.length === 1;
  const byExpiry = showsZone ? zoneOfExpiry(learnedMs, expiredMs[0]!) : undefined;
  if (byExpiry !== undefined) return { knownBy: 'record', offMs: byExpiry };
  const isFar = offs.length > 0 && offs.every((offMs) => zoneOfOffset(offMs, Infinity) === undefined);
  return isFar && sessions.every(({ opened }) => opened) ? { knownBy: 'none', offMs: 0, strayMs: offs[0]! } : undefined;
}
