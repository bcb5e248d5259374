import { formatLongDuration } from '../../text/duration.ts';
import type {
  ClientLog,
  ConnectionFailure,
  LossDiagnosis,
  LostConnection,
  Pause,
  LogInterval,
  Served,
} from './client-log.ts';
import { reasonIn } from './messages.ts';

type Cause = Pick<LossDiagnosis, 'text' | 'whose'>;

const wasPaused =
  'Your own process stood still and looked at the clock late: a garbage collection, a virtual machine on the move, a debugger.';
const notYourProcess = 'Nothing says that your own process stood still: look at the server’s log and at the network.';
const itWasRunning = 'Your own process was running: look at the servers and at the network.';
const cannotTell =
  'These lines don’t say whose silence it was: a pause of your own process, in a debugger or a garbage collection, looks the same.';

/**
 * Says why a session was lost, by the limits of the phase in which the connection was: of several, the last one. If none was lost, it explains
 * the connection that was gone for longest.
 *
 * Source: measurements with clients, servers and links that were stopped; `ClientCnxn.SendThread.run` of Apache ZooKeeper 3.8.0 and 3.9.5.
 *
 * @returns nothing if the log tells of no failure.
 */
export function diagnoseLoss(log: ClientLog): LossDiagnosis | undefined {
  if (log.losses.length === 0) return diagnoseServerLog(log);
  const expired = log.losses.filter(({ expiry }) => expiry);
  const loss = expired.at(-1) ?? longest(log.losses);
  if (!loss) return undefined;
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

/** Says what a few words mean, such as `Connection refused`, if they are known to be about ZooKeeper. */
export function diagnosePhrase(text: string): LossDiagnosis | undefined {
  const why = reasonIn(text);
  if (why === 'unknown') return undefined;
  const [atMs, silentMs, timeoutMs] = [undefined, undefined, undefined];
  return { text: failureTexts[why], whose: 'ensemble', expired: false, atMs, silentMs, timeoutMs };
}

function longest(losses: readonly LostConnection[]): LostConnection | undefined {
  const goneMs = ({ silentMs = 0, atMs, backMs = Infinity }: LostConnection) => silentMs + (backMs - atMs || 0);
  return losses.reduce<LostConnection | undefined>(
    (best, loss) => (best && goneMs(best) > goneMs(loss) ? best : loss),
    undefined,
  );
}

function causeOf(loss: LostConnection, log: ClientLog): Cause {
  const pause = pauseAt(loss, log.pauses);
  if (pause) {
    const length = formatLongDuration(pause.toMs - pause.fromMs);
    return { whose: 'client', text: `Your own process stood still for ${length}. Its log says so: “${pause.text}”` };
  }
  if (loss.phase !== 'connected') return ofAttempt(loss);
  if (loss.silentMs !== undefined) return ofMeasuredSilence(loss, loss.silentMs);
  if (loss.why === 'silent') return ofSilence(loss, log);
  return loss.expiry ? ofLostSession(loss, loss.expiry, log) : ofLostConnection(loss);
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

/** A busy machine is late by as much, without standing still. */
const toleratedMs = (limitMs = 0) => Math.max(0.05 * limitMs, 250);

/** What servers grant, as far as the log doesn't name it: whole seconds, and above a minute those that people write down. */
function usualTimeout(silentMs: number): number {
  const seconds = Math.floor((1.5 * silentMs + 5) / 1000);
  return 1000 * (seconds <= 60 ? seconds : 10 * Math.floor(seconds / 10));
}

/** The Java client gives up after two thirds of the session timeout, and a few milliseconds in which it gets round to looking. */
function ofMeasuredSilence(loss: LostConnection, silentMs: number): Cause {
  const grantedMs = loss.session?.timeoutMs;
  const timeoutMs = grantedMs ?? usualTimeout(silentMs);
  const limitMs = (2 / 3) * timeoutMs;
  const isLate = silentMs - limitMs > toleratedMs(grantedMs === undefined ? 0 : limitMs);
  const after = afterwards(loss);
  if (grantedMs !== undefined) {
    const yours = `two thirds of your session timeout of ${formatLongDuration(grantedMs)}`;
    if (isLate) return { whose: 'client', text: `${silentMs} ms is more than ${yours}. ${wasPaused}${after}` };
    const text = `${silentMs} ms is ${yours}: the server or the network was silent.`;
    return { whose: 'ensemble', text: `${text}${after || ` ${notYourProcess}`}` };
  }
  // While it connects, the client waits for a share of the timeout; since 3.9.3, it says the same when it has found no server.
  const unless =
    ' Unless it had no connection at that time: then no server answered. The lines before this one say which.';
  if (isLate)
    return {
      whose: 'client',
      text: `${silentMs} ms is more than two thirds of any usual session timeout. ${wasPaused}${unless}${after}`,
    };
  return {
    whose: 'unknown',
    text: `${silentMs} ms is two thirds of ${formatLongDuration(timeoutMs)}. If that’s your session timeout, the server or the network was silent. If yours is shorter, your own process stood still, or the client was still looking for a server.${after}`,
  };
}

/** Of libraries that don't say for how long they had heard nothing. */
function ofSilence(loss: LostConnection, log: ClientLog): Cause {
  const { lateMs, limitMs, text } = loss;
  const timeout =
    limitMs === undefined ? 'its session timeout' : `its session timeout of ${formatLongDuration(1.5 * limitMs)}`;
  const heard = /heartbeat/.test(text)
    ? 'A heartbeat got no answer in time.'
    : /Operation timeout|Nothing is received/.test(text)
      ? 'A request got no answer in time.'
      : `Your client heard nothing for two thirds of ${timeout}, and hung up.`;
  const after = afterwards(loss);
  if (lateMs !== undefined && lateMs > toleratedMs(limitMs))
    return {
      whose: 'client',
      text: `${heard} It noticed that ${formatLongDuration(lateMs)} late. ${wasPaused}${after}`,
    };
  // Nobody answered for long after that, either.
  if (loss.tried > 0) return { whose: 'ensemble', text: `${heard}${after}` };
  const proof = lateMs !== undefined ? 'was on time' : linesBefore(loss, log) === 'ran' ? 'went on logging' : undefined;
  if (proof === undefined) return { whose: 'unknown', text: `${heard}${after} ${cannotTell}` };
  return {
    whose: 'ensemble',
    text: `${heard} Your own process ${proof}: the server or the network was silent.${after}`,
  };
}

const failureTexts: Record<ConnectionFailure['why'], string> = {
  refused: 'The server refused the connection: it was down, or nobody listens at that address.',
  unreachable: 'No way led to the server: its name is unknown, or the network was down.',
  hungUp: 'The server hung up before it gave the client a session: it was starting, full, or had lost the others.',
  silent: 'The client was trying to connect, and a server didn’t answer in time.',
  denied: 'The server didn’t accept the client’s credentials or its encryption. That’s a matter of configuration.',
  tooLarge:
    'An answer or a request was larger than jute.maxbuffer allows, so the connection was cut. That happens again with each attempt.',
  unknown: 'The client was trying to connect, and failed.',
};

function ofAttempt(loss: LostConnection): Cause {
  const { why, silentMs, session } = loss;
  const within = `The client was trying to connect, and a server didn’t answer within ${silentMs} ms.`;
  const share = session?.timeoutMs
    ? ` While it connects, each server gets only a share of your session timeout of ${formatLongDuration(session.timeoutMs)}.`
    : '';
  const text = silentMs === undefined ? failureTexts[why] : `${within}${share}`;
  const rest = afterwards(loss) || (why === 'denied' || why === 'tooLarge' ? '' : ` ${itWasRunning}`);
  return { whose: 'ensemble', text: `${text}${rest}` };
}

function ofLostConnection(loss: LostConnection): Cause {
  const after = afterwards(loss);
  if (loss.why === 'hungUp') {
    const text = 'The server hung up: it was stopped or restarted, or there was an election.';
    return { whose: 'ensemble', text: `${text}${after || ' The session goes on if you’re back in time.'}` };
  }
  if (loss.why === 'denied' || loss.why === 'tooLarge')
    return { whose: 'ensemble', text: `${failureTexts[loss.why]}${after}` };
  const text = after || ', and the session may still be alive. The line before it says why.';
  return { whose: 'unknown', text: `The connection was lost${after ? '.' : ''}${text}` };
}

function ofLostSession(
  loss: LostConnection,
  { atMs, by, text, silentMs }: NonNullable<LostConnection['expiry']>,
  log: ClientLog,
): Cause {
  if (loss.text === text && by === 'client')
    return {
      whose: 'unknown',
      text: `${ownVerdict(text, silentMs)} The lines before it say how the connection was lost.`,
    };
  if (loss.text === text)
    return {
      whose: 'unknown',
      text: 'The session is gone. These lines don’t say why: those about the lost connection are missing.',
    };
  const sinceMs = atMs - loss.atMs;
  const isSudden = sinceMs <= suddenMs(loss);
  if ((loss.tried > 0 && !isSudden) || by === 'client') {
    const broke = loss.why === 'hungUp' ? 'The server hung up, or the connection was cut.' : 'The connection was lost.';
    return { whose: 'ensemble', text: `${broke}${afterwards(loss)}` };
  }
  return ofSuddenEnd(loss, sinceMs, log);
}

/** From a running client's doubts to the end of its session, it takes longer. The shortest usual timeout is 4 s. */
const suddenMs = ({ session }: LostConnection) => (session?.timeoutMs ?? 4500) / 3;

/**
 * A running client gives up a silent connection after two thirds of the timeout, a third before the session can expire. If it learns of both
 * at once, it was not running, or the server that it was connected to had lost the others.
 *
 * @param sinceMs from the end of the connection to the news that the session was over; NaN if the lines have no times.
 */
function ofSuddenEnd(loss: LostConnection, sinceMs: number, log: ClientLog): Cause {
  const soon = sinceMs > 0 ? ` ${formatLongDuration(sinceMs)} later` : '';
  const expired = `The connection broke, and${soon} the session had already expired.`;
  if (sinceMs > suddenMs(loss))
    return { whose: 'unknown', text: `The connection was lost.${afterwards(loss)} ${cannotTell}` };
  // Some clients don't notice silence by themselves, and an application may tell of it late.
  if (loss.isSecondhand) return { whose: 'unknown', text: `${expired} ${cannotTell}` };
  const before = linesBefore(loss, log);
  if (before === 'ran')
    return {
      whose: 'unknown',
      text: `${expired} Your own process was running: it logged until then. Perhaps its server had lost the others: look at the servers’ logs.`,
    };
  const noticed = `${expired} A running client would have noticed long before.`;
  if (before === 'stood')
    return { whose: 'client', text: `${noticed} ${wasPaused} Its log is silent before that, too.` };
  return {
    whose: 'client',
    text: `${noticed} ${wasPaused} Unless its server had lost the others: then the servers’ logs say so.`,
  };
}

/** Whether the process wrote lines while its client heard nothing. A program that says little may be silent without standing still. */
function linesBefore({ atMs, session }: LostConnection, { covers, silences }: ClientLog): 'ran' | 'stood' | 'unknown' {
  const fromMs = atMs - (session?.timeoutMs ?? 10_000);
  const cover = covers.find((span) => span.fromMs <= atMs && span.toMs >= atMs);
  if (!cover) return 'unknown';
  const whole = (span: LogInterval) => span.toMs - span.fromMs;
  const lengthThen = (span: LogInterval) => Math.min(span.toMs, atMs) - Math.max(span.fromMs, fromMs);
  const longest = silences.reduce<LogInterval | undefined>(
    (best, silence) => (lengthThen(silence) > (best ? lengthThen(best) : 0) ? silence : best),
    undefined,
  );
  if (!longest || lengthThen(longest) < (atMs - fromMs) / 3) return cover.fromMs <= fromMs ? 'ran' : 'unknown';
  const isUnusual = silences.every((silence) => silence === longest || whole(silence) < whole(longest) / 3);
  return isUnusual && longest.fromMs - cover.fromMs > whole(longest) / 4 ? 'stood' : 'unknown';
}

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

/** Sessions that end this close to each other have one cause. */
const togetherMs = 3000;

/** Says of a ZooKeeper server's own log why the last session ended in it. */
export function diagnoseServerLog({ served, refusals, pauses }: ClientLog): LossDiagnosis | undefined {
  const ended = served.filter(({ expiredMs }) => expiredMs !== undefined);
  const last = ended.reduce<Served | undefined>((a, b) => (a && a.expiredMs! >= b.expiredMs! ? a : b), undefined);
  if (!last) return ofRefusal(refusals.at(-1));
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
