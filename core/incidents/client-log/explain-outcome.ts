/** Says what became of a session after its connection was lost. Only a later line with its id proves that it survived. */
import type { ClientLog, Expiry, LogLines, LogMessage, LostConnection } from './client-log.ts';
import { leastTimeoutMs } from './explain-silence.ts';
import { formatPreciseDuration } from './format.ts';

/** Whether the program may simply have closed its session. */
export function mayBeShutdown(loss: LostConnection): boolean {
  const isQuiet = loss.phase === 'connected' && loss.why !== 'silent' && loss.retries.size === 0 && !loss.expiry;
  return loss.isAlsoOnClose === true && isQuiet && !loss.resumed;
}

/** @returns sentences to append, each after a space. */
export function describeOutcome(loss: LostConnection, log: ClientLog): string {
  const outcome = describeSession(loss, log);
  const doubt =
    ' The failure names no session, and the log may have several clients, so that may be about another one.';
  return outcome !== '' && loss.mayBeOfOther ? `${outcome}${doubt}` : outcome;
}

function describeSession(loss: LostConnection, log: ClientLog): string {
  const { expiry, resumed, closedMs, backWith } = loss;
  if (expiry) return describeExpiry(loss, expiry);
  if (resumed) return describeSurvival(loss, resumed, log);
  if (mayBeShutdown(loss)) return '';
  const closed = closedMs === undefined ? '' : ` The client closed its session${since(loss, closedMs)}.`;
  const end = serverEndOf(loss, log);
  // Another file has another clock.
  const ended = end ? ` A server ended the session${end.file === loss.file ? since(loss, end.atMs) : ''}.` : '';
  return `${closed}${ended}${backWith ? describeNextConnection(loss, log) : describeOpenEnd(loss, log)}`;
}

/** Whether no later line bears on the session. */
export function isOutcomeOpen(loss: LostConnection, log: ClientLog): boolean {
  return !loss.backWith && !loss.resumed && loss.closedMs === undefined && !serverEndOf(loss, log);
}

/** @returns the line in which a server expired the session, or else ended it, unless the log shows that it outlived this loss. */
export function serverEndOf(loss: LostConnection, { served }: ClientLog): LogMessage | undefined {
  if (loss.resumed || mayBeShutdown(loss)) return undefined;
  const own = served.filter(({ session }) => session === loss.sessionId);
  const ending = loss.closedMs === undefined ? own.find(({ ending }) => ending)?.ending : undefined;
  return own.find(({ expiry }) => expiry)?.expiry ?? ending;
}

function since({ atMs }: LostConnection, laterMs = NaN): string {
  return laterMs > atMs ? `, ${formatPreciseDuration(laterMs - atMs)} after the failure` : '';
}

function describeSurvival(loss: LostConnection, proof: NonNullable<LostConnection['resumed']>, log: ClientLog): string {
  if (loss.mayBeOfOther) return ` Session ${proof.id} survived, and was connected again${since(loss, proof.atMs)}.`;
  const survived = ` The session survived: the client was connected with the same id, ${proof.id}${since(loss, proof.atMs)}.`;
  const open = log.losses.findLast((other) => other.session && !other.resumed && !mayBeShutdown(other));
  if (!open) return survived;
  const when = open.time === undefined ? '' : ` at ${open.time}`;
  return `${survived} But no line proves the same after another failure${when}.`;
}

function describeNextConnection(loss: LostConnection, log: ClientLog): string {
  const { session, sessionId, backWith, backMs, closedMs } = loss;
  const later = since(loss, backMs);
  if (!session) return ` A session was established${later}.`;
  if (sessionId && backWith?.id && backWith.id !== sessionId)
    return ` The client connected with another session id${later}: ${backWith.id} instead of ${sessionId}.`;
  if (closedMs !== undefined || loss.backBy === 'newClient') return ` Another session was established${later}.`;
  if (isPromptReconnection(loss, log))
    return ` Curator reconnected${later}. No line names the session, but it survived unless a line with LOST is missing.`;
  const unnamed = sessionId || !backWith?.id ? 'that line has no session id' : 'no earlier line has a session id';
  return ` A connection was established${later}, but the log can’t tell whether that is the same session or a new one: ${unnamed}.`;
}

/**
 * Curator logs RECONNECTED for a new session too, but LOST before it. That fails only after a whole session timeout,
 * when Curator 2 replaces its handle without reporting LOST.
 */
function isPromptReconnection(loss: LostConnection, { isShared }: ClientLog): boolean {
  const { backBy, silentMs = 0, backMs = NaN, atMs, session } = loss;
  return backBy === 'sameClient' && !isShared && silentMs + backMs - atMs < (session?.timeoutMs ?? leastTimeoutMs);
}

function describeOpenEnd(
  { retries, wentQuiet, atMs }: LostConnection,
  { showsConnections, entries }: ClientLog,
): string {
  if (retries.size === 0 || wentQuiet) return '';
  if (entries.some((entry) => entry.kind === 'connected' && entry.atMs > atMs))
    return ' A later line shows a connection, but it may be another client’s.';
  return showsConnections
    ? ' The log doesn’t show this client connecting again.'
    : ' It may have connected after that: most libraries log a success only at the level INFO.';
}

function describeExpiry(loss: LostConnection, expiry: Expiry): string {
  if (expiry.injections) return describeInjections(expiry.injections);
  if (expiry.by === 'client')
    return ` After ${describeWait(loss, expiry)}, the client gave up its session by its own clock.`;
  if (expiry.text === loss.text) return '';
  return ` The client learned that the session had expired${since(loss, expiry.atMs)}.`;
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
