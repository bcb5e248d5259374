/** What a client did after it lost a lock, which only its own log shows. */
import { bisect } from '../collections/bisect.ts';
import type { Ephemeral, TimeRange } from './ephemeral.ts';
import type { ClientLog, LogEntry, LossDiagnosis } from './client-log/client-log.ts';
import { accountOfLosses } from './client-log/diagnose.ts';
import { baseName } from '../zk/paths.ts';
import type { EphemeralHolding } from './incident.ts';
import { clockDoubt } from './clock-doubt.ts';

export interface Aftermath {
  name: string;
  session: string;
  /** Its writes after the loss; absent if its log never mentions writes. */
  writes?: number[];
  /** The line of the first of them. */
  firstWrite?: LogEntry;
  /** When it logged a release, although its znode stayed until the session ended. */
  gaveUpMs?: number;
  /** Until when it believed that it held the lock: its last write, or when it learned that it may have lost it. */
  believesUntilMs: number;
  /** Its belief or its writes go on after the end of the period that was read. */
  isCutShort?: true;
  /** Its log ends without showing that it noticed the loss or released the lock. */
  isOpenEnded?: true;
  /** Only the user says that this log belongs to the session. */
  isAssumed?: true;
  /** The clock that timed its writes; the client's own by default. */
  clock?: 'leader';
  /** A long silence in its log, around the time when the session expired. */
  silence?: { fromMs: number; toMs: number; wasPaused: boolean };
  /** The cause of the expiry, according to its log. */
  whose?: LossDiagnosis['whose'];
  /** When it learned that it might lose the lock, if that was before the loss. */
  doubtedMs?: number;
  /** Other work after the loss: possible writes, and writes that were refused or skipped. */
  work?: readonly LogEntry[];
  /** How far past the loss the evidence reaches: to the end of the log, a release, or the next acquisition. */
  seenUntilMs?: number;
  /** Its clock may be this far ahead of ZooKeeper's. `writes` and `believesUntilMs` are the earliest that they can have been. */
  maybeAheadMs?: number;
  /** Set if the log doesn't cover the loss: it ends earlier, or its clock is off by an unexplained amount. */
  isBlind?: { endsMs?: number; strayMs?: number };
}

/** What a trace from zootrope/client says about its locks. */
export interface CertaintyLog {
  name: string;
  /** By znode name, until when the client was certain that it held the lock. */
  sureUntilMs: ReadonlyMap<string, number>;
  /** The names for which that time is only the last sign of the belief: the trace ends or has a gap, or the process died. */
  openEnded: ReadonlyMap<string, 'unrecorded' | 'died'>;
  /** Its own znodes, as far as it knew of them. */
  ephemerals: readonly Ephemeral[];
}

export function aftermathFromTrace(
  { name, sureUntilMs, openEnded, ephemerals }: CertaintyLog,
  { ephemeral, toMs }: EphemeralHolding,
): Aftermath | undefined {
  const untilMs = sureUntilMs.get(baseName(ephemeral.path));
  if (untilMs === undefined) return undefined;
  // The servers created the znode between the client's request and the answer, which a frozen client reads late.
  const own = ephemerals.find(({ path }) => baseName(path) === baseName(ephemeral.path));
  const { fromMs: answeredMs = NaN, askedMs = answeredMs } = own ?? {};
  const offMs = Math.min(answeredMs, Math.max(askedMs, ephemeral.fromMs)) - ephemeral.fromMs;
  const aheadMs = Number.isFinite(offMs) && Math.abs(offMs) >= nearMs ? offMs : 0;
  const believesUntilMs = own && own.heldFromMs === undefined ? toMs : Math.max(toMs, untilMs - aheadMs);
  const why = openEnded.get(baseName(ephemeral.path));
  // A death is dated by the last sign of life, which is soon enough to clear a process that died before its loss.
  const isOpenEnded = why === 'unrecorded' || (why === 'died' && believesUntilMs > toMs);
  return { name, session: ephemeral.session, believesUntilMs, ...(isOpenEnded && { isOpenEnded }) };
}

/** The same client's other holdings. */
export interface OtherHoldings {
  /** When it had this or another lock next. */
  againMs?: number | undefined;
  /** It held another lock in another session, so its writes may belong to that one. */
  isBusy?: boolean;
}

/** What the servers' history doesn't show of the time around a loss. */
export interface HistoryLimits {
  /** When it first has a gap after the loss, or ends. The client may have got the lock back since. */
  unseenFromMs?: number;
  /** It goes on after this, but was not read. */
  stoppedAtMs?: number | undefined;
  /** ZooKeeper's clock had been set back, so the times of the history are not those of any clock. */
  wasClockSet?: boolean;
}

/** A log that begins within this time after the loss may be about the same work: it was rotated, or its first lines are missing. */
const soonMs = 3_600_000;

export function aftermathFromLog(
  log: ClientLog,
  { ephemeral, fromMs, toMs }: EphemeralHolding,
  { againMs = Infinity, isBusy = false }: OtherHoldings = {},
  { unseenFromMs = Infinity, stoppedAtMs = Infinity, wasClockSet = false }: HistoryLimits = {},
): Aftermath {
  const { name, covers, silences } = log;
  const { session, timeoutMs = 10_000, path } = ephemeral;
  const { strayMs, maybeAheadMs } = clockDoubt(log, { ...ephemeral, toMs }, wasClockSet);
  if (strayMs !== undefined) return { name, session, believesUntilMs: toMs, isBlind: { strayMs } };
  const isOwn = (entry: LogEntry) => !log.isShared || (entry.session?.id ?? session) === session;
  // A long log may be compared with thousands of losses, so each gets only its own part.
  const entries = log.entries
    .slice(indexAfter(log.entries, fromMs - 1), indexAfter(log.entries, againMs))
    .filter(isOwn);
  const releases = entries.filter(({ kind, text }) => kind === 'released' && mayBeAbout(text, path));
  const releasedMs = releases.find(({ atMs }) => atMs >= toMs)?.atMs ?? Infinity;
  const gaveUpMs = gaveUpIn(entries, { fromMs, toMs }, releases);
  const untilMs = gaveUpMs === undefined ? Math.min(releasedMs, againMs) : toMs;
  // A smaller doubt is a round trip: it decides what counts as after the loss, but moves no time.
  const shiftMs = maybeAheadMs < nearMs ? 0 : maybeAheadMs;
  const retriedMs = entries.find(({ atMs, kind }) => atMs > unseenFromMs && mayRegain.includes(kind))?.atMs ?? Infinity;
  const ownUntilMs = Math.min(isBusy ? toMs : restartIn(log, session, fromMs), retriedMs, stoppedAtMs);
  const after = entries
    .filter(({ atMs }) => atMs > toMs && atMs < untilMs)
    .map((entry) => asLateWrite(entry, { fromMs: toMs + maybeAheadMs, toMs: ownUntilMs }, shiftMs));
  const lastWriteMs = after.findLast(({ kind }) => kind === 'wrote')?.atMs ?? toMs;
  const [doubted, noticedMs] = noticeOf(
    log.isShared ? entries : log.entries,
    toMs,
    mayHaveReconnected(log, toMs, timeoutMs),
  );
  const believedMs = noticedMs - maybeAheadMs > toMs ? noticedMs - shiftMs : toMs;
  const goesOn =
    Math.min(believedMs, untilMs) > stoppedAtMs ||
    after.some(({ kind, atMs }) => kind === 'mayWrite' && atMs > stoppedAtMs);
  const covered = covers.find((cover) => cover.fromMs <= toMs && cover.toMs > toMs);
  // If the time zone is a guess, lines that seem to follow the loss may precede it. Much later lines are about other
  // work.
  const isSoon = after.length > 0 && after[0]!.atMs < toMs + soonMs;
  const isSeen = covered !== undefined || (isSoon && log.clock.knownBy !== 'local');
  const endsMs = covers.findLast((cover) => cover.toMs <= toMs)?.toMs;
  const whose = causeOfExpiry(log, toMs);
  const silence = silenceIn(silences, { fromMs, toMs, timeoutMs }, whose === 'client');
  return {
    name,
    session,
    ...(isSeen && workOf(after, log, isBusy)),
    believesUntilMs: isSeen ? Math.max(lastWriteMs, Math.min(believedMs, untilMs, stoppedAtMs)) : toMs,
    ...(!doubted && noticedMs === toMs && untilMs === Infinity && { isOpenEnded: true }),
    ...(goesOn && { isCutShort: true }),
    ...(shiftMs > 0 && { maybeAheadMs }),
    ...(silence && shiftMs === 0 && { silence: { ...silence, wasPaused: whose === 'client' } }),
    whose,
    gaveUpMs,
    doubtedMs: doubted?.atMs,
    ...(covered && { seenUntilMs: Math.min(covered.toMs, untilMs) }),
    ...(!isSeen && { isBlind: endsMs === undefined ? {} : { endsMs } }),
  };
}

/** After these, a client may hold the lock again. */
const mayRegain: readonly LogEntry['kind'][] = ['connected', 'acquired'];

/** @returns a write at the earliest time that it can have had, or as a possible one if it is outside the certain time. */
function asLateWrite(entry: LogEntry, certain: TimeRange, shiftMs: number): LogEntry {
  if (entry.kind !== 'wrote') return entry;
  const isCertain = entry.atMs > certain.fromMs && entry.atMs <= certain.toMs;
  return isCertain ? { ...entry, atMs: entry.atMs - shiftMs } : { ...entry, kind: 'mayWrite' };
}

/** @returns when it opened another session without logging the end of this one, which suggests a restart. */
function restartIn({ sessions }: ClientLog, session: string, heldFromMs: number): number {
  const own = sessions.findLast(({ id }) => id === session);
  if (!own || own.end) return Infinity;
  return sessions.find(({ fromMs }) => fromMs > Math.max(heldFromMs, own.fromMs))?.fromMs ?? Infinity;
}

/** Its work after the loss. If the log never mentions writes, any other work may be one. */
function workOf(after: readonly LogEntry[], { mentionsWrites }: ClientLog, isBusy: boolean): Partial<Aftermath> {
  const written = after.filter(({ kind }) => kind === 'wrote');
  const work = after.filter(({ kind }) => kind === 'mayWrite' || kind === 'refused' || kind === 'skipped');
  const isSilent = work.length > 0 && (isBusy || !mentionsWrites);
  return {
    ...(!isSilent && { writes: written.map(({ atMs }) => atMs) }),
    firstWrite: written[0],
    ...(work.length > 0 && { work }),
  };
}

/** Whether a line names this znode's path, or no path at all. */
function mayBeAbout(text: string, path = ''): boolean {
  const named = text.match(/(?<![\w:/.])\/[\w./-]*\w/g) ?? [];
  return named.length === 0 || named.some((name) => path.startsWith(name) || name.startsWith(path));
}

/** @returns when it released the lock before the expiry, as Curator advises on disconnection. */
function gaveUpIn(
  entries: readonly LogEntry[],
  { fromMs, toMs }: TimeRange,
  releases: readonly LogEntry[],
): number | undefined {
  const last = releases.findLast(({ atMs }) => atMs > fromMs && atMs < toMs);
  const isBack = last && entries.some(({ atMs, kind }) => kind === 'acquired' && atMs >= last.atMs && atMs < toMs);
  return isBack ? undefined : last?.atMs;
}

/** @returns the entry that warned it before the loss, if any, and when it noticed: `lostMs` if warned or unknown. */
function noticeOf(entries: readonly LogEntry[], lostMs: number, mayBeBack: boolean): [LogEntry | undefined, number] {
  const isSessionEvent = ({ kind }: LogEntry) => kind === 'connected' || kind === 'disconnected' || kind === 'expired';
  const nearest = (from: number, step: number) => {
    let at = from;
    while (entries[at] && !isSessionEvent(entries[at]!)) at += step;
    return entries[at];
  };
  const after = indexAfter(entries, lostMs);
  const last = nearest(after - 1, -1);
  const next = nearest(after, 1);
  if (last && mayBeBack) return [undefined, next?.kind === 'disconnected' ? next.atMs : lostMs];
  if (last && last.kind !== 'connected' && last.atMs <= lostMs) return [last, lostMs];
  return [undefined, next?.atMs ?? lostMs];
}

/** Whether the session long outlived the last failure, in a log that wouldn't show a reconnection. */
function mayHaveReconnected({ losses, showsConnections }: ClientLog, lostMs: number, timeoutMs: number): boolean {
  if (showsConnections) return false;
  const last = losses.findLast(({ atMs }) => atMs <= lostMs);
  return last !== undefined && !last.backWith && lostMs - (last.expiry?.atMs ?? last.lastMs) > 2 * timeoutMs;
}

const indexAfter = (entries: readonly LogEntry[], atMs: number) => bisect(entries, (entry) => entry.atMs > atMs);

/** A client's clock may be off by this much. */
const nearMs = 1000;

function causeOfExpiry(log: ClientLog, lostMs: number): LossDiagnosis['whose'] | undefined {
  const loss = log.losses.find(({ expiry }) => expiry && expiry.atMs > lostMs - nearMs);
  const account = loss && accountOfLosses({ ...log, isRecognised: true, served: [], losses: [loss] });
  // A report takes `client` to mean a pause.
  return account?.isOwnTimeout ? 'unknown' : account?.whose;
}

/** A silence of this share of the session timeout may have cost the session. */
const longPart = 0.5;

/** @returns a silence around the loss, unless such silences are usual and the log shows no pause. */
function silenceIn(
  silences: readonly TimeRange[],
  held: TimeRange & { timeoutMs: number },
  wasPaused: boolean,
): TimeRange | undefined {
  const lengthMs = ({ fromMs, toMs }: TimeRange) => toMs - fromMs;
  const isLong = (silence: TimeRange) => lengthMs(silence) > longPart * held.timeoutMs;
  const isAroundLoss = ({ fromMs, toMs }: TimeRange) =>
    fromMs >= held.fromMs && fromMs < held.toMs && toMs > held.toMs - held.timeoutMs;
  const found = silences.find((silence) => isLong(silence) && isAroundLoss(silence));
  const isUsual = found && silences.some((silence) => silence !== found && lengthMs(silence) > lengthMs(found) / 2);
  return isUsual && !wasPaused ? undefined : found;
}
