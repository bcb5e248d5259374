import { formatLongDuration } from '../../text/duration.ts';
import type { LostConnection } from './client-log.ts';

/** @returns what became of a lost connection and its session, as sentences with a space before each; nothing if the log doesn't say. */
export function afterwards({ atMs, attempts, tried, session, backMs, backWith, expiry }: LostConnection): string {
  const all = (why: string) => attempts.every((attempt) => attempt.why === why);
  const outcome = all('refused') ? 'was refused' : all('silent') ? 'no server answered' : 'failed';
  const times = tried === 1 ? 'once more' : `${tried} more times`;
  const ran = tried === 0 ? '' : ` Your process was running: it tried ${times}, and ${outcome}.`;
  const later = (untilMs: number) =>
    untilMs > atMs ? `, ${formatLongDuration(untilMs - atMs)} after the connection broke` : '';
  if (expiry?.by === 'client') return `${ran} ${ownVerdict(expiry.text, expiry.silentMs)}`;
  if (expiry) return `${ran} The session expired before it reached a server again${later(expiry.atMs)}.`;
  if (backMs !== undefined && backWith !== session) return `${ran} It went on with another session${later(backMs)}.`;
  if (backMs !== undefined) return `${ran} The session lived on: the client was back in time${later(backMs)}.`;
  return ran && `${ran} When the log ends, it has no connection yet.`;
}

/** Of a client that didn't wait for a server's word. */
export function ownVerdict(text: string, silentMs: number | undefined): string {
  const who = /SUSPENDED/.test(text) ? 'Curator' : 'The client';
  const howLong = silentMs === undefined ? 'a whole session timeout' : `${silentMs} ms`;
  return `${who} found no server for ${howLong} and gave up its session by its own clock.`;
}
