/**
 * Decides whose silence ended a connection. A running client gives up on its server after two thirds of the session
 * timeout, within a few milliseconds. One that was paused notices late.
 *
 * Source: measurements with paused clients, servers and links; `ClientCnxn.SendThread.run` of Apache ZooKeeper 3.8.0
 * and 3.9.5.
 */
import type { TimeRange } from '../ephemeral.ts';
import { formatPreciseDuration as formatMs } from './format.ts';
import type { ClientLog, LossCause, LostConnection } from './client-log.ts';

export const pauseCauses = 'Typical causes are a garbage collection, swapping, a VM migration or a debugger.';
export const cannotTell =
  'These lines don’t show which side went silent: the server, the network, or your own process in a pause such as a garbage collection.';
export const mayBeTooShort = 'These lines don’t show how long it waited, so its own timeout may also be too short.';
const youWerePaused = 'Your own process was paused and noticed the timeout late.';
const serverWasSilent = 'the server or the network was silent';

/** A busy machine can be this late without being paused. */
const toleratedMs = (limitMs: number): number => Math.max(0.05 * limitMs, 250);

/** Whether a timer that was set to `limitMs` explains the silence, to the precision of an idle machine. */
const isExactly = (silentMs: number, limitMs: number): boolean =>
  silentMs > limitMs - 2 && silentMs < limitMs + 30 + limitMs / 1000;

const isRoughly = (silentMs: number, limitMs: number): boolean =>
  silentMs > limitMs - 2 && silentMs <= limitMs + toleratedMs(limitMs);

const twoThirds = (timeoutMs: number): number => (2 / 3) * timeoutMs;

/** The shortest session timeout that a server grants by default. */
export const leastTimeoutMs = 4000;

/** @returns a sentence to append if the session's timeout is, or seems to be, the shortest. A client that asks for less gets that. */
export function shortTimeoutAdvice({ silentMs = NaN, timeoutMs }: { silentMs?: number; timeoutMs?: number }): string {
  const isLeast =
    timeoutMs === undefined ? isExactly(silentMs, twoThirds(leastTimeoutMs)) : timeoutMs === leastTimeoutMs;
  return isLeast
    ? ' A timeout of 4 s is the least that a server grants by default; your client can ask for a longer one, by default up to 40 s.'
    : '';
}

/** Defaults of ZooKeeper and of programs built on it, and other round values. */
const usualTimeoutsMs = [4, 5, 6, 10, 15, 18, 20, 30, 40, 45, 60, 90, 120, 180, 300].map((seconds) => 1000 * seconds);

/** While connecting, the Java client divides the timeout among its servers. Since 3.9.3 it gives up after 4/3 of it. */
const isAttemptUnder = (silentMs: number, timeoutMs: number): boolean =>
  [4 / 3, 1, 1 / 2, 1 / 3, 1 / 5].some((share) => isExactly(silentMs, share * timeoutMs));

/** For the Java client, which logs how long it heard nothing. */
export function explainMeasuredSilence(loss: LostConnection, silentMs: number, log: ClientLog): LossCause {
  const ownMs = ownTimeout(loss, log);
  return ownMs === undefined
    ? (byOtherTimeouts(loss, silentMs, log) ?? withoutTimeout(loss, silentMs, log))
    : byTimeout(loss, ownMs, `your session timeout of ${formatMs(ownMs)}`, log);
}

function ownTimeout({ session }: LostConnection, { served }: ClientLog): number | undefined {
  return session?.timeoutMs ?? served.find((other) => other.session === session?.id)?.timeoutMs;
}

/** @param timeout names it, and says where it comes from. */
function byTimeout(loss: LostConnection, timeoutMs: number, timeout: string, log: ClientLog): LossCause {
  const { silentMs = 0 } = loss;
  const lateMs = silentMs - twoThirds(timeoutMs);
  if (isRoughly(silentMs, twoThirds(timeoutMs)))
    return {
      whose: 'ensemble',
      text: `A silence of ${formatMs(silentMs)} is two thirds of ${timeout}: ${serverWasSilent}.`,
    };
  if (lateMs < 0)
    return { whose: 'unknown', text: `The client heard nothing for ${formatMs(silentMs)}. ${cannotTell}` };
  const late = `A silence of ${formatMs(silentMs)} is more than two thirds of ${timeout}.`;
  if (linesBefore(loss.atMs, lateMs, log) === 'ran') return { whose: 'unknown', text: `${late} ${threadWasLate}` };
  return { whose: 'client', text: `${youWerePaused} ${late} ${pauseCauses}` };
}

const threadWasLate =
  'Other lines were logged meanwhile, so the process wasn’t paused as a whole. Possible causes include a blocked or starved ZooKeeper thread, and a client that was still looking for a server.';

/** The line that opened the session is often rotated away, but a program's sessions usually share one timeout. */
function byOtherTimeouts(loss: LostConnection, silentMs: number, log: ClientLog): LossCause | undefined {
  const granted = log.sessions.flatMap(({ timeoutMs }) => timeoutMs ?? []);
  const timeouts = [...new Set(granted.length > 0 ? granted : log.askedTimeoutsMs)].sort((a, b) => b - a);
  const fitting = timeouts.find((timeoutMs) => isRoughly(silentMs, twoThirds(timeoutMs)));
  const timeoutMs = fitting ?? timeouts[0];
  if (timeoutMs === undefined || silentMs < twoThirds(timeoutMs) - 2) return undefined;
  // The lost session may have had a timeout of its own, or may have been reconnecting.
  const isTimer = usualTimeoutsMs.some((usualMs) => isExactly(silentMs, twoThirds(usualMs)));
  if (fitting === undefined && (isTimer || isAttemptUnder(silentMs, timeoutMs))) return undefined;
  return byTimeout(loss, timeoutMs, `${formatMs(timeoutMs)}, the session timeout elsewhere in this log`, log);
}

function withoutTimeout({ atMs, expiry }: LostConnection, silentMs: number, log: ClientLog): LossCause {
  const unknown = (text: string): LossCause => ({ whose: 'unknown', text });
  const wholeMs = 1000 * Math.round((1.5 * silentMs) / 1000);
  const isPlausible = (wholeMs > 0 && wholeMs <= 60_000) || usualTimeoutsMs.includes(wholeMs);
  // The line in which a client gives up its session doesn't follow the rule of two thirds.
  if (isPlausible && expiry?.silentMs !== silentMs && isExactly(silentMs, twoThirds(wholeMs)))
    return unknown(
      `A silence of ${formatMs(silentMs)} is two thirds of ${wholeMs / 1000} s. If that’s your session timeout, ${serverWasSilent}. If not, the client may have been looking for a server, or your own process was paused.`,
    );
  const unnamed = `The client heard nothing for ${formatMs(silentMs)}, and these lines don’t name its session timeout.`;
  if (usualTimeoutsMs.some((timeoutMs) => isAttemptUnder(silentMs, timeoutMs)))
    return unknown(`${unnamed} So round a number suggests an attempt to connect that got no answer.`);
  const before = linesBefore(atMs, silentMs, log);
  if (before === 'ran') return unknown(`${unnamed} ${threadWasLate}`);
  const irregular = `A silence of ${formatMs(silentMs)} doesn’t match two thirds of a usual session timeout`;
  const likely = `Most likely your own process was paused. ${irregular}`;
  if (before === 'paused') return { whose: 'client', text: `${likely}, and the log has a gap there. ${pauseCauses}` };
  if (usualTimeoutsMs.some((timeoutMs) => isRoughly(silentMs, twoThirds(timeoutMs))))
    return unknown(
      `${unnamed} If that is well above two thirds of the timeout, your own process was paused. If it is about two thirds, ${serverWasSilent}.`,
    );
  const unless =
    'It’s also possible that the client was not connected at the time: the preceding lines would show that.';
  return { whose: 'client', text: `${likely}. ${pauseCauses} ${unless}` };
}

/** For the C client, which logs how late it noticed a timeout. @returns undefined if it was on time, or doesn't say. */
export function explainLateTimeout({ lateMs = 0, session }: LostConnection): LossCause | undefined {
  if (lateMs <= toleratedMs(twoThirds(session?.timeoutMs ?? 0))) return undefined;
  return { whose: 'client', text: `${youWerePaused} It was ${formatMs(lateMs)} late. ${pauseCauses}` };
}

/** For libraries that don't log how long the server was silent. */
export function explainSilence(loss: LostConnection, log: ClientLog): LossCause {
  const { lateMs, atMs, session } = loss;
  const heard = describeWait(loss);
  const late = explainLateTimeout(loss);
  if (late) return late;
  if (loss.awaited === 'request') return { whose: 'unknown', text: `${heard} ${slowRequest}` };
  if (loss.mayBeOwnTimeout) return { whose: 'unknown', text: `${heard} ${mayBeTooShort}` };
  if (lateMs !== undefined)
    return { whose: 'ensemble', text: `${heard} Your own process was on time: ${serverWasSilent}.` };
  if (loss.retries.size > 0) return { whose: 'ensemble', text: heard };
  if (linesBefore(atMs, session?.timeoutMs ?? 10_000, log) === 'ran')
    return { whose: 'ensemble', text: `${heard} Your own process kept logging: ${serverWasSilent}.` };
  return { whose: 'unknown', text: `${heard} ${cannotTell}` };
}

const slowRequest = 'Possible causes include a slow or overloaded server, the network, and an overloaded client.';

function describeWait({ awaited, session }: LostConnection): string {
  if (awaited) return `A ${awaited} got no answer in time.`;
  const length = session?.timeoutMs === undefined ? '' : ` of ${formatMs(session.timeoutMs)}`;
  return `Your client heard nothing for two thirds of its session timeout${length} and closed the connection.`;
}

/** Gaps shorter than a second aren't recorded, so a shorter window would always look busy. */
const shortestWindowMs = 3000;

/** Whether the process kept logging in the window before `atMs`. A quiet program may log nothing without being paused. */
export function linesBefore(atMs: number, windowMs: number, log: ClientLog): 'ran' | 'paused' | 'unknown' {
  const { covers, silences } = log;
  const fromMs = atMs - windowMs;
  const cover = covers.find((span) => span.fromMs <= atMs && span.toMs >= atMs);
  if (!cover || windowMs < shortestWindowMs) return 'unknown';
  const whole = (span: TimeRange): number => span.toMs - span.fromMs;
  const lengthThen = (span: TimeRange): number => Math.min(span.toMs, atMs) - Math.max(span.fromMs, fromMs);
  const longest = silences.reduce<TimeRange | undefined>(
    (best, silence) => (lengthThen(silence) > (best ? lengthThen(best) : 0) ? silence : best),
    undefined,
  );
  if (!longest || lengthThen(longest) < windowMs / 3) return cover.fromMs <= fromMs ? 'ran' : 'unknown';
  const isUnusual = silences.every((silence) => silence === longest || whole(silence) < whole(longest) / 3);
  return isUnusual && longest.fromMs - cover.fromMs > whole(longest) / 4 ? 'paused' : 'unknown';
}
