import { formatLongDuration } from '../../text/duration.ts';
import type { ClientLog, LossDiagnosis, Served } from './client-log.ts';

/** Sessions that end this close to each other have one cause. */
const togetherMs = 3000;

/** Says of a ZooKeeper server's own log why the last session ended in it. */
export function judgeServer({ served, turnedAway, pauses }: ClientLog): LossDiagnosis | undefined {
  const ended = served.filter(({ expiredMs }) => expiredMs !== undefined);
  const last = ended.reduce<Served | undefined>((a, b) => (a && a.expiredMs! >= b.expiredMs! ? a : b), undefined);
  if (!last) return ofRefusal(turnedAway.at(-1));
  const { session, address, timeoutMs, hungUpMs, expiredMs } = last;
  const atOnce = ended.filter((session) => Math.abs(session.expiredMs! - expiredMs!) < togetherMs).length;
  const silence = timeoutMs === undefined ? 'its whole session timeout' : formatLongDuration(timeoutMs);
  const who = `${session}${address === undefined ? '' : ` (${address})`}`;
  const verdict = `ZooKeeper ended session ${who} because it hadn’t heard from the client for ${silence}.`;
  const pause = pauses.find(
    ({ fromMs, toMs }) =>
      toMs <= expiredMs! + 1000 && toMs > expiredMs! - 2 * (timeoutMs ?? 10_000) && toMs - fromMs > 1000,
  );
  const rest = { expired: true, atMs: Number.isNaN(expiredMs) ? undefined : expiredMs, silentMs: timeoutMs, timeoutMs };
  if (pause)
    return {
      ...rest,
      whose: 'ensemble',
      text: `${verdict} But the server itself had been standing still or waiting for its disk: “${pause.text}”`,
    };
  if (atOnce > 2)
    return {
      ...rest,
      whose: 'ensemble',
      text: `${verdict} So ended ${atOnce} sessions at once: the server or the network was the cause, not one client.`,
    };
  if (hungUpMs !== undefined && hungUpMs <= expiredMs!) {
    const earlier = hungUpMs < expiredMs! ? `${formatLongDuration(expiredMs! - hungUpMs)} earlier` : 'before';
    return {
      ...rest,
      whose: 'unknown',
      text: `${verdict} Its connection had closed ${earlier}: the client ended or was cut off. The server was well.`,
    };
  }
  return {
    ...rest,
    whose: 'unknown',
    text: `${verdict} Whether the client stood still or was cut off, its own log can tell.`,
  };
}

/** @param text how the server put it. */
function ofRefusal(text: string | undefined): LossDiagnosis | undefined {
  if (text === undefined) return undefined;
  const [, address, most] = /Too many connections from \/?(\S+) - max is (\d+)/.exec(text) ?? [];
  const why = address
    ? `The server refused connections from ${address}: it allows ${most} from one address (maxClientCnxns).`
    : text.includes('Refusing')
      ? 'The server turned the client away because it was behind: its data would have been older than what the client had seen.'
      : 'The server was up, but served nobody: it had no quorum, or was still starting.';
  return { text: why, whose: 'ensemble', expired: false, atMs: undefined, silentMs: undefined, timeoutMs: undefined };
}
