/**
 * Finds the timeouts that say nothing about the server, because the client allowed it almost no time.
 *
 * Sources: `ClientCnxn` gives each attempt the session timeout divided by the number of servers, and so does kazoo's
 * `connection.py`. `conn.go` of go-zookeeper allows the handshake's write and its read 20/3 of the session timeout.
 */
import type { LogMessage } from './client-log.ts';

/** A timeout of up to five minutes that was given in seconds, and read as milliseconds. */
const tinyTimeoutMs = 300;
/** The share of such a timeout that one of three servers gets. */
const tinyWaitMs = tinyTimeoutMs / 3;
/** Enough for any server that is well. */
const ampleWaitMs = 3000;

export const isTinyTimeout = (timeoutMs = Infinity): boolean => timeoutMs <= tinyTimeoutMs;

/**
 * @returns the messages, with the reason `ownTimeout` where the client gave up too soon for an answer, and with
 * `mayBeOwnTimeout` where nothing shows how long it waited.
 */
export function withOwnTimeouts(messages: readonly LogMessage[]): LogMessage[] {
  const lengths = attemptLengths(messages);
  // One client's timeout may directly follow the start of another's attempt, so all of them must be short.
  const seen = new Set(lengths.values());
  const areAllShort = !seen.has('long');
  const stated = messages.filter(({ kind, timeoutMs }) => timeoutMs !== undefined && kind !== 'gaveUp');
  const granted = new Map(stated.map(({ session, timeoutMs }) => [session, timeoutMs]));
  const tinyCount = stated.filter(({ timeoutMs }) => isTinyTimeout(timeoutMs)).length;
  const areAllTiny = tinyCount > 0 && tinyCount === stated.length;
  const areAllSensible = tinyCount === 0 && stated.length > 0;
  return messages.map((message) => {
    const { kind, why, session, silentMs = Infinity, limitMs, lateMs, isClientTimer, isSecondhand } = message;
    if (kind !== 'timedOut' && why !== 'silent') return message;
    const hasTinySession =
      session === undefined || session === '0x0' ? areAllTiny : isTinyTimeout(granted.get(session));
    const isTinySilence = silentMs <= tinyWaitMs && (session === '0x0' || !areAllSensible);
    if (hasTinySession || isTinyTimeout(limitMs) || isTinySilence) return { ...message, why: 'ownTimeout' };
    if (!isClientTimer || limitMs !== undefined) return message;
    // The C client, which says how late it was, doesn't count from the start of an attempt.
    if (areAllShort && lengths.has(message) && lateMs === undefined) return { ...message, why: 'ownTimeout' };
    // A wrapper has a timeout of its own.
    const hasWaited = (lengths.has(message) && !seen.has('short')) || (areAllSensible && !isSecondhand);
    return hasWaited ? message : { ...message, mayBeOwnTimeout: true };
  });
}

/** @returns how long the attempts took that a library ended by its own timer, if the timestamps show it. */
function attemptLengths(messages: readonly LogMessage[]): Map<LogMessage, 'short' | 'long'> {
  const lengths = new Map<LogMessage, 'short' | 'long'>();
  const precisionMs = messages.every(({ atMs }) => atMs % 1000 === 0) ? 1000 : 1;
  let start: LogMessage | undefined;
  for (const message of messages) {
    const { kind, atMs, text, hasOwnTime, isClientTimer, isSecondhand } = message;
    if (hasOwnTime && (kind === 'connecting' || kind === 'reached')) start = message;
    if (kind !== 'failed' && kind !== 'timedOut' && kind !== 'connected') continue;
    if (start?.file === message.file && hasOwnTime && isClientTimer && !isSecondhand && atMs >= start.atMs) {
      const limitMs = start.kind === 'reached' && text.includes('read tcp') ? (20 / 3) * tinyTimeoutMs : tinyWaitMs;
      if (atMs - start.atMs + precisionMs <= limitMs) lengths.set(message, 'short');
      if (atMs - start.atMs - precisionMs > ampleWaitMs) lengths.set(message, 'long');
    }
    start = undefined;
  }
  return lengths;
}
