/** Explains one lost connection in a client's log. Where the log doesn't decide, it lists possible causes. */
import { formatPreciseDuration } from './format.ts';
import { formatList } from '../../text/sentence.ts';
import type {
  ClientLog,
  Expiry,
  FailureReason,
  LogLines,
  LogMessage,
  LossCause,
  LostConnection,
} from './client-log.ts';
import { cannotTell, explainMeasuredSilence, explainSilence, linesBefore, pauseCauses } from './explain-silence.ts';
import { retryWithinMs } from './same-outage.ts';

export const reasonLabels: Readonly<Record<FailureReason, string>> = {
  refused: 'connection refused',
  silent: 'no answer in time',
  hungUp: 'connection dropped',
  unreachable: 'no route to the server',
  unresolved: 'host name not resolved',
  unknown: 'connection failed',
};

export function explainLoss(loss: LostConnection, log: ClientLog): LossCause {
  const { whose, text } = causeOf(loss, log);
  return { whose, text: `${text}${describeRetries(loss, log)}${describeOutcome(loss, log)}${describeOthers(log)}` };
}

/** Whether the program may simply have closed its session. */
export function mayBeShutdown(loss: LostConnection): boolean {
  const isQuiet = loss.phase === 'connected' && loss.why !== 'silent' && loss.retries.size === 0 && !loss.expiry;
  const isResumed = loss.wasConnected && loss.backWith === loss.session;
  return loss.isAlsoOnClose === true && isQuiet && !isResumed;
}

function causeOf(loss: LostConnection, log: ClientLog): LossCause {
  const pause = pauseAt(loss, log.pauses);
  if (pause) return { whose: 'client', text: describePause(pause) };
  if (loss.phase !== 'connected') return explainAttempt(loss, log);
  if (loss.silentMs !== undefined) return explainMeasuredSilence(loss, loss.silentMs, log);
  if (loss.why === 'silent') return explainSilence(loss, log);
  if (loss.expiry) return explainLostSession(loss, loss.expiry, log);
  if (mayBeShutdown(loss))
    return { whose: 'unknown', text: 'The connection ended, as it also does when a program closes its session.' };
  if (loss.why === 'hungUp') return { whose: 'ensemble', text: explainHangUp(loss) };
  // Libraries throw or log the same if they never had a connection.
  const orNever = loss.wasConnected || loss.session?.id ? '' : ', or never established';
  const alive = loss.backWith ? '' : ' The session may still be alive.';
  return {
    whose: 'unknown',
    text: `The connection to ZooKeeper was lost${orNever}.${alive} These lines don’t say why.`,
  };
}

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

function describeOpenEnd({ retries, wentQuiet }: LostConnection, { showsConnections }: ClientLog): string {
  if (retries.size === 0 || wentQuiet) return '';
  return showsConnections
    ? ' The log doesn’t show this client connecting again.'
    : ' It may have connected after that: most libraries log a success only at the level INFO.';
}

function describeOutcome(loss: LostConnection, log: ClientLog): string {
  const { atMs, session, backMs, backWith, expiry, text } = loss;
  const endMs = expiry?.atMs ?? backMs ?? NaN;
  const later = endMs > atMs ? `, ${formatPreciseDuration(endMs - atMs)} after the failure` : '';
  if (expiry?.injections) return describeInjections(expiry.injections);
  if (expiry?.by === 'client')
    return ` After ${describeWait(loss, expiry)}, the client gave up its session by its own clock.`;
  if (expiry) return expiry.text === text ? '' : ` The client learned that the session had expired${later}.`;
  if (!backWith) return describeOpenEnd(loss, log);
  if (mayBeShutdown(loss)) return '';
  if (backWith === session) return ` The session survived: the client reconnected in time${later}.`;
  return ` ${session ? 'Another' : 'A'} session was established${later}.`;
}

/** Curator becomes SUSPENDED within this time after the client library reports a failure. */
const suspendsWithinMs = 1000;

/** The Java client counts from the server's last message, and Curator only from when the connection was given up. */
function describeWait(loss: LostConnection, { atMs, silentMs, suspendedMs }: Expiry): string {
  if (silentMs !== undefined) return `${formatPreciseDuration(silentMs)} without contact`;
  if (suspendedMs === undefined) return 'being suspended for too long';
  const suspended = `being suspended for ${formatPreciseDuration(suspendedMs)}`;
  const isOtherFailure = loss.phase !== 'connected' || Math.abs(atMs - suspendedMs - loss.atMs) > suspendsWithinMs;
  if (loss.silentMs === undefined || isOtherFailure) return suspended;
  return `${suspended}, which makes ${formatPreciseDuration(loss.silentMs + suspendedMs)} without contact`;
}

function describeInjections({ count, atMs, lastMs }: LogLines): string {
  const span = lastMs > atMs ? ` in ${formatPreciseDuration(lastMs - atMs)}` : '';
  return ` Curator injected a session expiry ${count} times${span}, but the log doesn’t show it reaching LOST. It may be stuck in SUSPENDED, without telling your program that the session is gone.`;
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

const turnedAwayCauses =
  'Possible causes include a server that is starting or has no quorum, its connection limit, a port that expects TLS, rejected credentials, a proxy with no server behind it, and a server that has lost its data and refuses its old clients until they are restarted. The server’s log should say which.';

const noAnswer = 'The client was trying to connect, and a server didn’t answer in time.';

const attemptTexts: Readonly<Record<FailureReason, string>> = {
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
  if (why === 'silent' && backWith) {
    const text = `${noAnswer} Possible causes include a slow name lookup, and a server that was unreachable or overloaded.`;
    return { whose: 'ensemble', text };
  }
  const other = why === 'unresolved' && unresolvedHost ? ` If they are right, the cause may be ${oldClient}.` : '';
  return { whose: why === 'unknown' ? 'unknown' : 'ensemble', text: `${attemptTexts[why]}${other}` };
}

const closed = 'The server closed the connection, or the network cut it.';
const down = 'The connection dropped and new ones were refused, which suggests that a server was down.';

function explainHangUp({ retries, backWith }: LostConnection): string {
  if (!backWith && [...retries].at(-1) === 'hungUp') return `${closed} ${turnedAwayCauses}`;
  if (retries.has('refused')) return down;
  if (retries.size > 0) return closed;
  const pause = backWith ? '' : ', a pause in your own process that cost the session';
  return `${closed} Possible causes include a restart, an election, a request larger than jute.maxbuffer or too new for the server, a server that requires authentication${pause}, and a proxy. The server’s log should say which.`;
}

function explainLostSession(loss: LostConnection, expiry: Expiry, log: ClientLog): LossCause {
  if (loss.text === expiry.text) return { whose: 'unknown', text: 'The session is gone. These lines don’t say why.' };
  // A running client notices a silence a third of the timeout before the expiry. The shortest usual timeout is 4 s.
  const isSudden = expiry.by === 'server' && expiry.atMs - loss.atMs <= (loss.session?.timeoutMs ?? 4500) / 3;
  if (loss.retries.has('refused')) return { whose: isSudden ? 'unknown' : 'ensemble', text: down };
  if (isSudden) return explainSuddenExpiry(loss, log);
  const text = loss.why === 'hungUp' ? closed : 'The connection was lost.';
  const wasOutage = loss.retries.size > 0 || (expiry.by === 'client' && loss.why === 'hungUp');
  return wasOutage ? { whose: 'ensemble', text } : { whose: 'unknown', text: `${text} ${cannotTell}` };
}

/** A client that learns of the disconnection and the expiry at once was paused, unless something else ended its session. */
function explainSuddenExpiry(loss: LostConnection, log: ClientLog): LossCause {
  const expired = 'When the connection broke, the session had already expired';
  // Some libraries don't detect silence themselves, and the application may report it late.
  if (loss.isSecondhand) return { whose: 'unknown', text: `${expired}. ${cannotTell}` };
  const before = linesBefore(loss.atMs, loss.session?.timeoutMs ?? 10_000, log);
  const others = 'a server that was stalled or cut off from its leader, and another client that closed the session';
  const texts = {
    ran: `${expired}. Your own process was running: it logged until then. Possible causes include ${others}.`,
    unknown: `${expired}. Possible causes include a pause in your own process, ${others}.`,
    paused: `${expired}: most likely your own process was paused. Its log is silent before that. ${pauseCauses}`,
  };
  return { whose: before === 'paused' ? 'client' : 'unknown', text: texts[before] };
}
