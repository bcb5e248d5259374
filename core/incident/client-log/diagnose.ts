/** Explains from a log why a session or a connection was lost, and whether the client or the ensemble was the cause. */
import type { TimeRange } from '../ephemeral.ts';
import { formatLongDuration } from '../../text/duration.ts';
import type {
  ClientLog,
  ConnectionFailure,
  LossDiagnosis,
  LostConnection,
  Pause,
  ServedSession,
  Expiry,
} from './client-log.ts';
import { reasonIn } from './messages.ts';

type Cause = Pick<LossDiagnosis, 'text' | 'whose'>;

const youWerePaused =
  'Your own process was paused and noticed the timeout late. Typical causes are a garbage collection, a VM migration or a debugger.';
const notYourProcess = 'Nothing suggests that your own process was paused: check the server’s log and the network.';
const itWasRunning = 'Your own process was running: check the servers and the network.';
const cannotTell =
  'These lines don’t show which side went silent: a pause in your own process, such as a garbage collection or a debugger, looks the same.';

/**
 * Explains the last session that was lost, by comparing the silence with the timeout of the connection's phase. If no
 * session was lost, it explains the longest disconnection.
 *
 * Source: measurements with paused clients, servers and links; `ClientCnxn.SendThread.run` of Apache ZooKeeper 3.8.0
 * and 3.9.5.
 *
 * @returns undefined if the log shows no failure.
 */
export function diagnoseLoss(log: ClientLog): LossDiagnosis | undefined {
  if (log.losses.length === 0) return diagnoseServerLog(log);
  const expired = log.losses.filter(({ expiry }) => expiry);
  const loss = expired.at(-1) ?? log.losses.reduce((a, b) => (goneMs(a) > goneMs(b) ? a : b));
  const { text, whose } = causeOf(loss, log);
  const others = expired.length > 1 ? ` It’s the last of ${expired.length} sessions that were lost.` : '';
  return {
    text: `${text}${others}`,
    whose,
    expired: expired.length > 0,
    atMs: Number.isNaN(loss.atMs) ? undefined : loss.atMs,
    silentMs: loss.silentMs,
    timeoutMs: loss.session?.timeoutMs,
  };
}

/** Explains a fragment such as `Connection refused`, assuming that it is about ZooKeeper. */
export function diagnosePhrase(text: string): LossDiagnosis | undefined {
  const why = reasonIn(text);
  return why === 'unknown' ? undefined : { text: failureTexts[why], whose: 'ensemble', expired: false };
}

const goneMs = ({ silentMs = 0, atMs, backMs = Infinity }: LostConnection) => silentMs + (backMs - atMs || 0);

function causeOf(loss: LostConnection, log: ClientLog): Cause {
  const pause = pauseAt(loss, log.pauses);
  if (pause) {
    const length = formatLongDuration(pause.toMs - pause.fromMs);
    return { whose: 'client', text: `Your own process was paused for ${length}. From its log: “${pause.text}”` };
  }
  if (loss.phase !== 'connected') return explainAttempt(loss);
  if (loss.silentMs !== undefined) return explainMeasuredSilence(loss, loss.silentMs);
  if (loss.why === 'silent') return explainSilence(loss, log);
  return loss.expiry ? explainLostSession(loss, loss.expiry, log) : explainLostConnection(loss);
}

/** A pause shorter than half the session timeout has never cost a session, and one that came later is not the cause. */
function pauseAt({ atMs, session, expiry }: LostConnection, pauses: readonly Pause[]): Pause | undefined {
  const { timeoutMs = 10_000 } = session ?? {};
  const endMs = expiry?.atMs ?? atMs;
  return pauses.find(({ fromMs, toMs }) => {
    const isCause = !(toMs < atMs - timeoutMs || (fromMs + toMs) / 2 > endMs);
    return isCause && toMs - fromMs >= timeoutMs / 2;
  });
}

/** A busy machine can be this late without being paused. */
const toleratedMs = (limitMs = 0) => Math.max(0.05 * limitMs, 250);

/** Guesses a timeout that the log doesn't name: whole seconds, and multiples of ten above a minute. */
function usualTimeout(silentMs: number): number {
  const seconds = Math.floor((1.5 * silentMs + 5) / 1000);
  return 1000 * (seconds <= 60 ? seconds : 10 * Math.floor(seconds / 10));
}

/** The Java client gives up after two thirds of the session timeout, plus a few milliseconds until it notices. */
function explainMeasuredSilence(loss: LostConnection, silentMs: number): Cause {
  const grantedMs = loss.session?.timeoutMs;
  const timeoutMs = grantedMs ?? usualTimeout(silentMs);
  const limitMs = (2 / 3) * timeoutMs;
  const isLate = silentMs - limitMs > toleratedMs(grantedMs === undefined ? 0 : limitMs);
  const after = describeReconnection(loss);
  if (grantedMs !== undefined) {
    const yours = `two thirds of your session timeout of ${formatLongDuration(grantedMs)}`;
    if (isLate) return { whose: 'client', text: `${silentMs} ms is more than ${yours}. ${youWerePaused}${after}` };
    const text = `${silentMs} ms is ${yours}: the server or the network was silent.`;
    return { whose: 'ensemble', text: `${text}${after || ` ${notYourProcess}`}` };
  }
  // While connecting, the client waits only a share of the timeout. Since 3.9.3 it logs the same line when it finds no
  // server.
  const unless =
    ' Or the client was not connected at the time, and no server answered. The preceding lines show which.';
  if (isLate)
    return {
      whose: 'client',
      text: `${silentMs} ms is more than two thirds of any usual session timeout. ${youWerePaused}${unless}${after}`,
    };
  return {
    whose: 'unknown',
    text: `${silentMs} ms is two thirds of ${formatLongDuration(timeoutMs)}. If that’s your session timeout, the server or the network was silent. If yours is shorter, your own process was paused, or the client was still looking for a server.${after}`,
  };
}

/** For libraries that don't log how long the server was silent. */
function explainSilence(loss: LostConnection, log: ClientLog): Cause {
  const { lateMs, limitMs, text } = loss;
  const timeout =
    limitMs === undefined ? 'its session timeout' : `its session timeout of ${formatLongDuration(1.5 * limitMs)}`;
  const heard = /heartbeat/.test(text)
    ? 'A heartbeat got no answer in time.'
    : /Operation timeout|Nothing is received/.test(text)
      ? 'A request got no answer in time.'
      : `Your client heard nothing for two thirds of ${timeout} and closed the connection.`;
  const after = describeReconnection(loss);
  if (lateMs !== undefined && lateMs > toleratedMs(limitMs))
    return {
      whose: 'client',
      text: `${heard} It noticed that ${formatLongDuration(lateMs)} late. ${youWerePaused}${after}`,
    };
  // The attempts that followed got no answer either.
  if (loss.tried > 0) return { whose: 'ensemble', text: `${heard}${after}` };
  const proof = lateMs !== undefined ? 'was on time' : linesBefore(loss, log) === 'ran' ? 'kept logging' : undefined;
  if (proof === undefined) return { whose: 'unknown', text: `${heard}${after} ${cannotTell}` };
  const cause = `Your own process ${proof}: the server or the network was silent.`;
  return { whose: 'ensemble', text: `${heard} ${cause}${after}` };
}

const failureTexts: Record<ConnectionFailure['why'], string> = {
  refused: 'The server refused the connection: it was down, or nothing listens at that address.',
  unreachable: 'The server was unreachable: its name is unknown, or the network was down.',
  hungUp:
    'The server closed the connection before granting a session: it was starting, was full, or had lost its quorum.',
  silent: 'The client was trying to connect, and a server didn’t answer in time.',
  denied: 'The server didn’t accept the client’s credentials or its encryption. Check the configuration.',
  tooLarge:
    'A request or a response was larger than jute.maxbuffer allows, so the connection was cut. That will happen on every attempt.',
  unknown: 'The client was trying to connect, and failed.',
};

function explainAttempt(loss: LostConnection): Cause {
  const { why, silentMs, session } = loss;
  const within = `The client was trying to connect, and a server didn’t answer within ${silentMs} ms.`;
  const share = session?.timeoutMs
    ? ` While it connects, each server gets only a share of your session timeout of ${formatLongDuration(session.timeoutMs)}.`
    : '';
  const text = silentMs === undefined ? failureTexts[why] : `${within}${share}`;
  const rest = describeReconnection(loss) || (why === 'denied' || why === 'tooLarge' ? '' : ` ${itWasRunning}`);
  return { whose: 'ensemble', text: `${text}${rest}` };
}

function explainLostConnection(loss: LostConnection): Cause {
  const after = describeReconnection(loss);
  if (loss.why === 'hungUp') {
    const text = 'The server closed the connection: it was stopped or restarted, or there was an election.';
    return { whose: 'ensemble', text: `${text}${after || ' The session survives if the client reconnects in time.'}` };
  }
  if (loss.why === 'denied' || loss.why === 'tooLarge')
    return { whose: 'ensemble', text: `${failureTexts[loss.why]}${after}` };
  const text = after || ', and the session may still be alive. The line before it says why.';
  return { whose: 'unknown', text: `The connection was lost${after ? '.' : ''}${text}` };
}

function explainLostSession(loss: LostConnection, { atMs, by, text, silentMs }: Expiry, log: ClientLog): Cause {
  if (loss.text === text) {
    const gaveUp = `${describeGivingUp(text, silentMs)} The lines before it say how the connection was lost.`;
    const wasTold = 'The session is gone. These lines don’t say why: the ones about the lost connection are missing.';
    return { whose: 'unknown', text: by === 'client' ? gaveUp : wasTold };
  }
  const sinceMs = atMs - loss.atMs;
  const isSudden = sinceMs <= suddenMs(loss);
  if ((loss.tried > 0 && !isSudden) || by === 'client') {
    const broke =
      loss.why === 'hungUp' ? 'The server closed the connection, or the network cut it.' : 'The connection was lost.';
    return { whose: 'ensemble', text: `${broke}${describeReconnection(loss)}` };
  }
  return explainSuddenExpiry(loss, sinceMs, log);
}

/** A running client notices a silence this long before the expiry. The shortest usual timeout is 4 s. */
const suddenMs = ({ session }: LostConnection) => (session?.timeoutMs ?? 4500) / 3;

/**
 * A running client drops a silent connection after two thirds of the timeout, a third before the session can expire. If
 * it learns of both at once, either it was paused or its server had lost the quorum.
 *
 * @param sinceMs from the disconnection to the news of the expiry; NaN if the lines have no timestamps.
 */
function explainSuddenExpiry(loss: LostConnection, sinceMs: number, log: ClientLog): Cause {
  const soon = sinceMs > 0 ? ` ${formatLongDuration(sinceMs)} later` : '';
  const expired = `The connection broke, and${soon} the session had already expired.`;
  if (sinceMs > suddenMs(loss))
    return { whose: 'unknown', text: `The connection was lost.${describeReconnection(loss)} ${cannotTell}` };
  // Some libraries don't detect silence themselves, and the application may report it late.
  if (loss.isSecondhand) return { whose: 'unknown', text: `${expired} ${cannotTell}` };
  const before = linesBefore(loss, log);
  if (before === 'ran')
    return {
      whose: 'unknown',
      text: `${expired} Your own process was running: it logged until then. Its server may have lost its quorum: check the servers’ logs.`,
    };
  const caveat =
    before === 'paused'
      ? 'Its log is silent before that, too.'
      : 'Or its server had lost its quorum, which the servers’ logs would show.';
  const text = `${expired} A running client would have noticed long before. ${youWerePaused} ${caveat}`;
  return { whose: 'client', text };
}

/** Whether the process kept logging during the silence. A quiet program may log nothing without being paused. */
function linesBefore({ atMs, session }: LostConnection, { covers, silences }: ClientLog): 'ran' | 'paused' | 'unknown' {
  const fromMs = atMs - (session?.timeoutMs ?? 10_000);
  const cover = covers.find((span) => span.fromMs <= atMs && span.toMs >= atMs);
  if (!cover) return 'unknown';
  const whole = (span: TimeRange) => span.toMs - span.fromMs;
  const lengthThen = (span: TimeRange) => Math.min(span.toMs, atMs) - Math.max(span.fromMs, fromMs);
  const longest = silences.reduce<TimeRange | undefined>(
    (best, silence) => (lengthThen(silence) > (best ? lengthThen(best) : 0) ? silence : best),
    undefined,
  );
  if (!longest || lengthThen(longest) < (atMs - fromMs) / 3) return cover.fromMs <= fromMs ? 'ran' : 'unknown';
  const isUnusual = silences.every((silence) => silence === longest || whole(silence) < whole(longest) / 3);
  return isUnusual && longest.fromMs - cover.fromMs > whole(longest) / 4 ? 'paused' : 'unknown';
}

/** @returns what followed the disconnection, as sentences with a leading space; empty if the log doesn't say. */
function describeReconnection({ atMs, attempts, tried, session, backMs, backWith, expiry }: LostConnection): string {
  const all = (why: string) => attempts.every((attempt) => attempt.why === why);
  const outcome = all('refused') ? 'was refused' : all('silent') ? 'no server answered' : 'failed';
  const times = tried === 1 ? 'once more' : `${tried} more times`;
  const ran = tried === 0 ? '' : ` Your process was running: it tried ${times}, and ${outcome}.`;
  const later = (untilMs: number) =>
    untilMs > atMs ? `, ${formatLongDuration(untilMs - atMs)} after the connection broke` : '';
  if (expiry?.by === 'client') return `${ran} ${describeGivingUp(expiry.text, expiry.silentMs)}`;
  if (expiry) return `${ran} The session expired before it reached a server again${later(expiry.atMs)}.`;
  if (backMs !== undefined && backWith !== session) return `${ran} It continued with a new session${later(backMs)}.`;
  if (backMs !== undefined) return `${ran} The session survived: the client reconnected in time${later(backMs)}.`;
  return ran && `${ran} When the log ends, it is still disconnected.`;
}

/** For a client that gave up its session without hearing from a server. */
function describeGivingUp(text: string, silentMs: number | undefined): string {
  const who = /SUSPENDED/.test(text) ? 'Curator' : 'The client';
  const howLong = silentMs === undefined ? 'a whole session timeout' : `${silentMs} ms`;
  return `${who} found no server for ${howLong} and gave up its session by its own clock.`;
}

/** Sessions that end this close to each other have one cause. */
const togetherMs = 3000;

/** Explains the last session expiry in a server's own log. */
function diagnoseServerLog({ served, refusals, pauses }: ClientLog): LossDiagnosis | undefined {
  const ended = served.filter(({ expiredMs }) => expiredMs !== undefined);
  if (ended.length === 0) return explainRefusal(refusals.at(-1));
  const last = ended.reduce((a, b) => (a.expiredMs! >= b.expiredMs! ? a : b));
  const { session, address, timeoutMs, expiredMs } = last;
  const silence = timeoutMs === undefined ? 'its whole session timeout' : formatLongDuration(timeoutMs);
  const who = `${session}${address === undefined ? '' : ` (${address})`}`;
  const { whose, text } = causeOnServer(last, ended, pauses);
  return {
    expired: true,
    atMs: Number.isNaN(expiredMs) ? undefined : expiredMs,
    silentMs: timeoutMs,
    timeoutMs,
    whose,
    text: `ZooKeeper ended session ${who} because it hadn’t heard from the client for ${silence}. ${text}`,
  };
}

function causeOnServer(last: ServedSession, ended: readonly ServedSession[], pauses: readonly Pause[]): Cause {
  const { timeoutMs = 10_000, hungUpMs, expiredMs = NaN } = last;
  const pause = pauses.find(
    ({ fromMs, toMs }) => toMs <= expiredMs + 1000 && toMs > expiredMs - 2 * timeoutMs && toMs - fromMs > 1000,
  );
  if (pause)
    return {
      whose: 'ensemble',
      text: `But the server itself had been paused or waiting for its disk: “${pause.text}”`,
    };
  const atOnce = ended.filter((session) => Math.abs(session.expiredMs! - expiredMs) < togetherMs).length;
  if (atOnce > 2) {
    const text = `${atOnce} sessions expired at once, so the server or the network was the cause, not one client.`;
    return { whose: 'ensemble', text };
  }
  if (hungUpMs !== undefined && hungUpMs <= expiredMs) {
    const earlier = hungUpMs < expiredMs ? `${formatLongDuration(expiredMs - hungUpMs)} earlier` : 'before';
    const text = `Its connection had closed ${earlier}: the client exited or was cut off. The server was healthy.`;
    return { whose: 'unknown', text };
  }
  return { whose: 'unknown', text: 'The client’s own log can show whether it was paused or cut off.' };
}

/** @param text the server's line. */
function explainRefusal(text: string | undefined): LossDiagnosis | undefined {
  if (text === undefined) return undefined;
  const [, address, most] = /Too many connections from \/?(\S+) - max is (\d+)/.exec(text) ?? [];
  const why = address
    ? `The server refused connections from ${address}: it allows ${most} from one address (maxClientCnxns).`
    : text.includes('Refusing')
      ? 'The server refused the client because the server was behind: its data would have been older than what the client had seen.'
      : 'The server was up but not serving requests: it had no quorum, or was still starting.';
  return { text: why, whose: 'ensemble', expired: false };
}
