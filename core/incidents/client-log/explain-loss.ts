/** Explains one lost connection in a client's log. Where the log doesn't decide, it lists possible causes. */
import { formatPreciseDuration, placeOf } from './format.ts';
import { formatList } from '../../text/sentence.ts';
import type { ClientLog, Expiry, FailureReason, LogMessage, LossCause, LostConnection } from './client-log.ts';
import { describeOutcome, isOutcomeOpen, mayBeShutdown, serverEndOf } from './explain-outcome.ts';
import {
  cannotTell,
  explainLateTimeout,
  explainMeasuredSilence,
  explainSilence,
  linesBefore,
  mayBeTooShort,
  pauseCauses,
} from './explain-silence.ts';
import { longestRetryMs, retryWithinMs } from './same-outage.ts';

export const reasonLabels: Readonly<Record<FailureReason, string>> = {
  refused: 'connection refused',
  silent: 'no answer in time',
  ownTimeout: 'the client’s own timeout was too short',
  hungUp: 'connection dropped',
  unreachable: 'no route to the server',
  unresolved: 'host name not resolved',
  unknown: 'connection failed',
};

export function explainLoss(loss: LostConnection, log: ClientLog): LossCause {
  // Failures that begin much later may be those of another outage, if lines are missing.
  const cause = causeOf(loss.failedAgainSoon ? loss : { ...loss, retries: new Set() }, log);
  const rest = `${describeRetries(loss, log)}${describeOutcome(loss, log)}${citeServer(loss, log)}${describeOthers(log)}`;
  return { ...cause, text: `${cause.text}${rest}` };
}

function causeOf(loss: LostConnection, log: ClientLog): LossCause {
  const pause = pauseAt(loss, log.pauses);
  if (pause) return { whose: 'client', text: describePause(pause) };
  // A client that can't wait for any server fails whether or not one of them is down.
  if (loss.why === 'ownTimeout' || (loss.phase !== 'connected' && loss.retries.has('ownTimeout'))) return ownTimeout;
  if (loss.phase !== 'connected') return explainLateTimeout(loss) ?? explainAttempt(loss, log);
  if (loss.silentMs !== undefined) return explainMeasuredSilence(loss, loss.silentMs, log);
  if (loss.why === 'silent') return explainSilence(loss, log);
  const end = serverEndOf(loss, log);
  if (end && isCauseOf(end, loss))
    return end.kind === 'serverExpired' ? explainSuddenExpiry(loss, log) : closedOnRequest;
  if (loss.expiry) return explainLostSession(loss, loss.expiry, log);
  if (mayBeShutdown(loss))
    return { whose: 'unknown', text: 'The connection ended, as it also does when a program closes its session.' };
  if (loss.why === 'hungUp') return explainHangUp(loss, log);
  // Libraries throw or log the same if they never had a connection.
  const orNever = loss.wasConnected || loss.session?.id ? '' : ', or never established';
  const alive = isOutcomeOpen(loss, log) ? ' The session may still be alive.' : '';
  return {
    whose: 'unknown',
    text: `The connection to ZooKeeper was lost${orNever}.${alive} These lines don’t say why.`,
  };
}

function citeServer(loss: LostConnection, log: ClientLog): string {
  const end = serverEndOf(loss, log);
  if (!end) return '';
  const message = end.text.replace(/^.*(?=Expiring session|Processed session|Submitting global)/, '');
  return ` The server logged “${message}” (${placeOf(end)}).`;
}

/** How far apart two hosts may date the end of a session, and the closing of its connection that follows. */
const skewMs = 1000;

/** Whether the connection broke because a server had ended the session. */
function isCauseOf(end: LogMessage, loss: LostConnection): boolean {
  if (loss.mayBeOfOther || loss.retries.has('refused')) return false;
  // No timeout explains an expiry that the server didn't declare, whatever the two clocks say.
  if (end.kind === 'serverEnded' && loss.expiry?.by === 'server') return true;
  return loss.text !== loss.expiry?.text && Math.abs(end.atMs - loss.atMs) <= skewMs;
}

const closedOnRequest: LossCause = {
  whose: 'unknown',
  text: 'A client most likely closed the session: a server ended it, and logged no expiry before that. Look for code that closes it, or for another client that has its id and password.',
};

function describeRetries({ retries, atMs, lastMs, hasFailedAttempt }: LostConnection, log: ClientLog): string {
  if (retries.size === 0) return '';
  const reasons = formatList([...retries].flatMap((why) => (why === 'unknown' ? [] : reasonLabels[why])));
  const span = lastMs > atMs ? ` over the next ${formatPreciseDuration(lastMs - atMs)}` : '';
  const what = hasFailedAttempt || log.showsConnections ? 'Attempts to connect failed' : 'More errors followed';
  return ` ${what}${span}${reasons && `: ${reasons}`}.`;
}

function describeOthers({ losses }: ClientLog): string {
  // Several sessions of one process fail together.
  const { length } = losses.filter(({ atMs }, at) => at === 0 || atMs - losses[at - 1]!.lastMs > retryWithinMs);
  if (length < 2 || !losses.some(({ wentQuiet }) => wentQuiet)) return '';
  return ` The log shows failures at ${length} separate times, and the client may have been connected in between.`;
}

export function describePause({ pausedMs, text }: LogMessage): string {
  return `Your own process was paused for ${formatPreciseDuration(pausedMs)}. From its log: “${text}”.`;
}

/** A client pings often enough that a pause must fill about half of the silence. One that came later is not the cause. */
function pauseAt(loss: LostConnection, pauses: readonly LogMessage[]): LogMessage | undefined {
  const { atMs, session, expiry, silentMs, phase, why } = loss;
  if (phase !== 'connected' && why !== 'silent') return undefined;
  const spanMs = silentMs ?? session?.timeoutMs ?? 10_000;
  const endMs = expiry?.atMs ?? atMs;
  return pauses.find(({ atMs: toMs, pausedMs }) => {
    const isElsewhere = toMs < atMs - spanMs || toMs - pausedMs / 2 > endMs;
    return !isElsewhere && pausedMs >= 0.45 * spanMs;
  });
}

const ownTimeout: LossCause = {
  whose: 'client',
  isOwnTimeout: true,
  text: 'The client’s own timeout ran out before a server could answer. That says nothing about the servers or the network. Check the unit of your session timeout and connection timeout: a bare number means nanoseconds in Go, milliseconds in Java and C, and seconds in kazoo.',
};

const turnedAwayCauses =
  'Possible causes include a server that is starting or has no quorum, its connection limit, a port that expects TLS, rejected credentials, a proxy with no server behind it, and a server that has lost its data and refuses its old clients until they are restarted. The server’s log should say which.';

const noAnswer = 'The client was trying to connect, and a server didn’t answer in time.';

const attemptTexts: Readonly<Record<FailureReason, string>> = {
  ownTimeout: ownTimeout.text,
  refused:
    'The connection was refused: nothing was listening at that address. Possible causes include a server that is down or still starting, and a wrong address or port.',
  unreachable:
    'The server was unreachable: there was no route to its address. Possible causes include a host that is down, a firewall and a wrong address.',
  unresolved: 'The server was unreachable: its name couldn’t be resolved. Check the host name and DNS.',
  hungUp: `The server closed the connection before granting a session. ${turnedAwayCauses}`,
  silent: `${noAnswer} Possible causes include a wrong address, a firewall, a slow name lookup, and a server that is down, overloaded or stuck.`,
  unknown: 'The client was trying to connect, and failed. These lines don’t say why.',
};

/** ZOOKEEPER-3779: such a client takes Java's `/<unresolved>` for a part of the host name. */
const oldClient =
  'a ZooKeeper 3.4 client library on Java 14 or later, which can’t resolve any address (upgrade the library)';

function explainAttempt(loss: LostConnection, log: ClientLog): LossCause {
  const { why, silentMs = 0, session, unresolvedHost, backWith } = loss;
  if (why === 'unresolved' && unresolvedHost === 'needsNoDns') {
    const text = `The client couldn’t resolve an address that needs no DNS, so it never contacted that server. Possible causes include ${oldClient}, and a stray character in the connect string.`;
    return { whose: 'unknown', text };
  }
  if (silentMs > 1.5 * (session?.timeoutMs ?? log.askedTimeoutsMs.at(-1) ?? Infinity)) {
    const text = `The client was trying to connect, and waited ${formatPreciseDuration(silentMs)}, longer than it should. Possible causes include a slow name lookup and a pause in your own process.`;
    return { whose: 'unknown', text };
  }
  if (loss.mayBeOwnTimeout) return { whose: 'unknown', text: `${attemptTexts.silent} ${mayBeTooShort}` };
  if (why === 'silent' && backWith) {
    const text = `${noAnswer} Possible causes include a slow name lookup, and a server that was unreachable or overloaded.`;
    return { whose: 'ensemble', text };
  }
  const other = why === 'unresolved' && unresolvedHost ? ` If they are right, the cause may be ${oldClient}.` : '';
  return { whose: why === 'unknown' ? 'unknown' : 'ensemble', text: `${attemptTexts[why]}${other}` };
}

const closed = 'The server closed the connection, or the network cut it.';
const down = 'The connection dropped and new ones were refused, which suggests that a server was down.';

function explainHangUp({ retries, backWith, resumed, atMs, session }: LostConnection, log: ClientLog): LossCause {
  const isTurnedAway = !backWith && [...retries].at(-1) === 'hungUp';
  if (isTurnedAway) return { whose: 'ensemble', text: `${closed} ${turnedAwayCauses}` };
  if (retries.size > 0) return { whose: 'ensemble', text: retries.has('refused') ? down : closed };
  // A server also closes the connection of a client that was paused until its session expired.
  const mayBePause = !resumed && linesBefore(atMs, session?.timeoutMs ?? 10_000, log) !== 'ran';
  const pause = mayBePause ? ', a pause in your own process that cost the session' : '';
  return {
    whose: mayBePause ? 'unknown' : 'ensemble',
    text: `${closed} Possible causes include a restart, an election, a request larger than jute.maxbuffer or too new for the server, a server that requires authentication${pause}, and a proxy. The server’s log should say which.`,
  };
}

function explainLostSession(loss: LostConnection, expiry: Expiry, log: ClientLog): LossCause {
  if (loss.text === expiry.text) {
    const hasTimedOut = serverEndOf(loss, log)?.kind === 'serverExpired';
    const why = hasTimedOut
      ? `ZooKeeper hadn’t heard from the client in time. ${cannotTell}`
      : 'These lines don’t say why.';
    return { whose: 'unknown', text: `The session is gone. ${why}` };
  }
  // A running client notices a silence a third of the timeout before the expiry. The shortest usual timeout is 4 s.
  const isSoon = expiry.atMs - loss.atMs <= (loss.session?.timeoutMs ?? 4500) / 3;
  const isSudden = isSoon && expiry.by === 'server';
  if (loss.retries.has('refused')) return { whose: isSudden ? 'unknown' : 'ensemble', text: down };
  if (isSudden) return explainSuddenExpiry(loss, log);
  const text = loss.why === 'hungUp' ? closed : 'The connection was lost.';
  const hasSearched = expiry.by === 'client' && !isSoon && !(expiry.atMs - loss.atMs > longestRetryMs);
  const wasOutage = loss.retries.size > 0 || (hasSearched && loss.why === 'hungUp');
  return wasOutage ? { whose: 'ensemble', text } : { whose: 'unknown', text: `${text} ${cannotTell}` };
}

/** A client that learns of the disconnection and the expiry at once was paused, unless something else ended its session. */
function explainSuddenExpiry(loss: LostConnection, log: ClientLog): LossCause {
  const expired = 'When the connection broke, the session had already expired';
  // Some libraries don't detect silence themselves, and the application may report it late.
  if (loss.isSecondhand) return { whose: 'unknown', text: `${expired}. ${cannotTell}` };
  const before = linesBefore(loss.atMs, loss.session?.timeoutMs ?? 10_000, log);
  const stalled = 'a server that was stalled or cut off from its leader';
  const hasTimedOut = serverEndOf(loss, log)?.kind === 'serverExpired';
  const others = hasTimedOut
    ? `${stalled}, and a network that lost the client’s heartbeats`
    : `${stalled}, and another client that closed the session`;
  const texts = {
    ran: `${expired}. Your own process was running: it logged until then. Possible causes include ${others}.`,
    unknown: `${expired}. Possible causes include a pause in your own process, ${others}.`,
    paused: `${expired}: most likely your own process was paused. Its log is silent before that. ${pauseCauses}`,
  };
  return { whose: before === 'paused' ? 'client' : 'unknown', text: texts[before] };
}
