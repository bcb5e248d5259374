/**
 * How far a client's log can be trusted about the time of one loss, after its clock has been corrected as far as the
 * servers' record allows. A write is only called late if it is late by every clock that fits the evidence.
 */
import type { ClientLog, LostConnection, OwnSession } from './client-log/client-log.ts';
import type { Ephemeral } from './ephemeral.ts';

export interface ClockDoubt {
  /** The log's clock may be ahead of ZooKeeper's by up to this much; Infinity if nothing limits it. */
  maybeAheadMs: number;
  /** Set if the clock is certainly wrong, by an amount that we couldn't correct. */
  strayMs?: number;
}

/** A round trip, or a log without fractions of a second. */
const slackMs = 1000;
/** A clock that is not synchronised drifts by minutes. */
const driftMs = 300_000;
/** Servers expire sessions in batches, once per tick. */
const tickMs = 2000;

/** @param wasClockSet whether ZooKeeper's own clock had been set back, so that the session's opening proves nothing. */
export function clockDoubt(log: ClientLog, ephemeral: Ephemeral, wasClockSet: boolean): ClockDoubt {
  if (log.clock.strayMs !== undefined) return { maybeAheadMs: 0, strayMs: log.clock.strayMs };
  const own = ownSession(log, ephemeral);
  const loss = own && log.losses.findLast(({ session }) => session === own);
  const { openedMs, end, toMs, timeoutMs = 10_000 } = ephemeral;
  const expiredMs = end === 'expired' ? toMs : undefined;
  // A client can't name a session before it was opened, or be told of its expiry before that. Both limit the offset.
  const sinceOpeningMs = wasClockSet ? Infinity : difference(own?.fromMs, openedMs);
  const sinceExpiryMs = difference(loss?.expiry?.by === 'server' ? loss.expiry.atMs : undefined, expiredMs);
  const limitMs = Math.min(own?.id === undefined && sinceOpeningMs < 0 ? 0 : sinceOpeningMs, sinceExpiryMs);
  if (limitMs < -slackMs) return { maybeAheadMs: 0, strayMs: limitMs };
  if (limitMs < slackMs) return { maybeAheadMs: Math.max(0, limitMs) };

  const isOpening = own !== undefined && beginsConnected(log, own) && Number.isFinite(sinceOpeningMs);
  if (isOpening && sinceOpeningMs <= driftMs) return { maybeAheadMs: limitMs };
  const leadMs = difference(expectedExpiryMs(loss, timeoutMs), expiredMs);
  const spreadMs = timeoutMs + tickMs;
  if (leadMs <= slackMs && leadMs >= -spreadMs) return { maybeAheadMs: 0 };
  if (leadMs > slackMs && Number.isFinite(leadMs)) return { maybeAheadMs: Math.min(limitMs, leadMs + spreadMs) };
  // A zone that was inferred from the expiry alone may be off by a quarter of an hour.
  const isZoneGuessed = log.clock.knownBy === 'local' || (log.clock.knownBy === 'record' && limitMs > driftMs);
  return { maybeAheadMs: isOpening || isZoneGuessed || wasClockSet ? limitMs : Math.min(limitMs, driftMs) };
}

/** @returns Infinity if either time is unknown. */
function difference(logMs = NaN, recordMs = NaN): number {
  return Number.isNaN(logMs - recordMs) ? Infinity : logMs - recordMs;
}

/** By its id, or else the one that began closest to it. */
function ownSession({ sessions }: ClientLog, { session, openedMs, toMs }: Ephemeral): OwnSession | undefined {
  const distance = (own: OwnSession) =>
    Math.abs(openedMs === undefined ? difference(own.toMs, toMs) : difference(own.fromMs, openedMs));
  const unnamed = sessions.filter(({ id }) => id === undefined);
  return sessions.find(({ id }) => id === session) ?? unnamed.sort((a, b) => distance(a) - distance(b))[0];
}

/** Whether the log first mentions the session as it connects. That is its opening, unless the log starts at a reconnection. */
function beginsConnected({ entries }: ClientLog, own: OwnSession): boolean {
  const first = entries.find(({ session }) => session === own);
  return first?.kind === 'connected' && first.atMs === own.fromMs;
}

/** The earliest that the session can have expired, by the log's clock: a timeout after the server's last answer. */
function expectedExpiryMs(loss: LostConnection | undefined, timeoutMs: number): number | undefined {
  if (loss?.phase !== 'connected' || loss.silentMs === undefined || loss.backWith === loss.session) return undefined;
  return loss.atMs - loss.silentMs + timeoutMs;
}
