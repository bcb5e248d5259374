/** Explains a session's expiry in a server's own log. */
import { formatLongDuration } from '../../text/duration.ts';
import type { ClientLog, LogMessage, LossCause, ServedSession } from './client-log.ts';
import { meanings } from './explain-finding.ts';

/** Sessions that end this close to each other have one cause. */
const togetherMs = 3000;

export function explainExpiry(ended: ServedSession, { atMs, timeoutMs = NaN }: LogMessage, log: ClientLog): LossCause {
  const { session, address, hungUpMs = NaN } = ended;
  const who = `${session}${address === undefined ? '' : ` (${address})`}`;
  const what = `ZooKeeper ended session ${who} because it hadn’t heard from the client for ${formatLongDuration(timeoutMs)}.`;
  const cause = (whose: LossCause['whose'], why: string): LossCause => ({ whose, text: `${what} ${why}` });

  const stalls = log.findings.filter(({ kind }) => meanings[kind].effect === 'stalls');
  const stall = [...stalls.map((finding) => ({ ...finding, pausedMs: finding.amount })), ...log.pauses].find(
    (line) => line.atMs - line.pausedMs <= atMs && line.lastMs > atMs - 2 * timeoutMs && line.pausedMs >= timeoutMs / 3,
  );
  if (stall)
    return cause('ensemble', `But the server itself had been paused or waiting for its disk: “${stall.text}”.`);

  const atOnce = log.served.filter(({ expiry }) => expiry && Math.abs(expiry.atMs - atMs) < togetherMs);
  // One process may have many sessions, so only their addresses can rule out a single client.
  const hosts = new Set(atOnce.flatMap((other) => other.address?.replace(/:\d+$/, '') ?? [])).size;
  const together = `${atOnce.length} sessions expired at once`;
  if (hosts > 2) return cause('ensemble', `${together}, from ${hosts} hosts, which points to the servers or network.`);
  if (atOnce.length > 2) return cause('unknown', `${together}: suspect the servers, the network or a shared host.`);

  const closed = hungUpMs < atMs ? `Its connection had closed ${formatLongDuration(atMs - hungUpMs)} earlier. ` : '';
  return cause('unknown', `${closed}The client may have exited, paused or been cut off; its own log can show which.`);
}
