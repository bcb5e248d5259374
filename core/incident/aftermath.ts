/**
 * What a client's own log adds. The servers know when a lock was gone; only the client knows what it did after that.
 */
import type { ClientLog, LogEntry, LossDiagnosis, LogInterval } from './client-log/client-log.ts';
import { diagnoseLoss } from './client-log/diagnose.ts';
import { baseName } from '../zk/paths.ts';
import type { EphemeralHolding } from './incident.ts';

export interface Aftermath {
  name: string;
  session: string;
  /** Its writes after the lock was gone; absent if its log says nothing of writes. */
  writes?: number[];
  /** The line that tells of the first of them. */
  firstWrite?: LogEntry;
  /** When it let go of the lock by its own word, though its znode stayed until its session was over. */
  gaveUpMs?: number;
  /** Until when it took the lock for its own: its last write, or when it learned that it may have lost it. */
  believesUntilMs: number;
  /** Whose clock its writes are dated by; its own unless given. */
  clock?: 'leader';
  /** A long silence in its log, around the time when the session expired. */
  silence?: { fromMs: number; toMs: number; wasPaused: boolean };
  /** Whose silence cost the session, by its log. */
  whose?: LossDiagnosis['whose'];
  /** Since when it knew that it may lose it, if that was before it did. */
  doubtedMs?: number;
  /** What it says of other work after the loss: perhaps a write, or one that was refused or not tried. */
  work?: readonly LogEntry[];
  /** Until when its log tells of the time after the loss: it ends, or the client let go of the lock or had it again. */
  seenUntilMs?: number;
  /** When its log says nothing of the time after the loss: when it ends before that, if it does, or by how much its times are off. */
  isBlind?: { endsMs?: number; strayMs?: number };
}

/** What our own client's trace says of its locks. */
export interface CertaintyLog {
  name: string;
  /** By the name of a znode, until when the client was sure of the lock that it held with it. */
  sureUntilMs: ReadonlyMap<string, number>;
}

export function aftermathFromTrace(
  { name, sureUntilMs }: CertaintyLog,
  { ephemeral, toMs }: EphemeralHolding,
): Aftermath | undefined {
  const untilMs = sureUntilMs.get(baseName(ephemeral.path));
  return untilMs === undefined
    ? undefined
    : { name, session: ephemeral.session, believesUntilMs: Math.max(toMs, untilMs) };
}

/** What else the same client held. */
export interface Elsewhere {
  /** When it had this or another lock next. */
  againMs?: number | undefined;
  /** It had another one with another session, so its writes may belong to that. */
  isBusy?: boolean;
}

/** A log that begins within this time after the loss may be about the same work: it was rotated, or its first lines are missing. */
const soonMs = 3_600_000;

export function aftermathFromLog(
  log: ClientLog,
  { ephemeral, fromMs, toMs }: EphemeralHolding,
  { againMs = Infinity, isBusy = false }: Elsewhere = {},
): Aftermath {
  const { name, covers, silences } = log;
  const { session, timeoutMs = 10_000, path } = ephemeral;
  const { strayMs } = log.clock;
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
  const ownUntilMs = isBusy ? toMs : restartIn(log, session, fromMs);
  const after = entries
    .filter(({ atMs }) => atMs > toMs && atMs < untilMs)
    .map((entry): LogEntry =>
      entry.kind === 'wrote' && entry.atMs > ownUntilMs ? { ...entry, kind: 'mayWrite' } : entry,
    );
  const lastWriteMs = after.findLast(({ kind }) => kind === 'wrote')?.atMs ?? toMs;
  const [doubted, noticedMs] = newsOf(log.isShared ? entries : log.entries, toMs);
  const covered = covers.find((cover) => cover.fromMs <= toMs && cover.toMs > toMs);
  // If its time zone is a guess, lines from after the loss may be from before it; and those from much later are about other work.
  const isSoon = after.length > 0 && after[0]!.atMs < toMs + soonMs;
  const isSeen = covered !== undefined || (isSoon && log.clock.knownBy !== 'local');
  const endsMs = covers.findLast((cover) => cover.toMs <= toMs)?.toMs;
  const whose = whoseSilence(log, toMs);
  const silence = silenceIn(silences, { fromMs, toMs, timeoutMs }, whose === 'client');
  return {
    name,
    session,
    ...(isSeen && workOf(after, { isBusy, mentionsWrites: log.mentionsWrites })),
    believesUntilMs: isSeen ? Math.max(lastWriteMs, Math.min(noticedMs, untilMs)) : toMs,
    ...(silence && { silence: { ...silence, wasPaused: whose === 'client' } }),
    ...(whose && { whose }),
    ...(gaveUpMs !== undefined && { gaveUpMs }),
    ...(doubted && { doubtedMs: doubted.atMs }),
    ...(covered && { seenUntilMs: Math.min(covered.toMs, untilMs) }),
    ...(!isSeen && { isBlind: endsMs === undefined ? {} : { endsMs } }),
  };
}

/** @returns when it opened another session without a word on the end of this one: the program may have been started again. */
function restartIn({ sessions }: ClientLog, session: string, heldFromMs: number): number {
  const own = sessions.findLast(({ id }) => id === session);
  if (!own || own.end) return Infinity;
  return sessions.find(({ fromMs }) => fromMs > Math.max(heldFromMs, own.fromMs))?.fromMs ?? Infinity;
}

/** What it did after the loss. Without a word on writes, other work may be one. */
function workOf(
  after: readonly LogEntry[],
  { isBusy, mentionsWrites }: { isBusy: boolean; mentionsWrites: boolean },
): Pick<Aftermath, 'writes' | 'firstWrite' | 'work'> {
  const written = after.filter(({ kind }) => kind === 'wrote');
  const work = after.filter(({ kind }) => kind === 'mayWrite' || kind === 'refused' || kind === 'skipped');
  const isSilent = work.length > 0 && (isBusy || !mentionsWrites);
  return {
    ...(!isSilent && { writes: written.map(({ atMs }) => atMs) }),
    ...(written[0] && { firstWrite: written[0] }),
    ...(work.length > 0 && { work }),
  };
}

/** Whether a line names no path, or that of this znode. */
function mayBeAbout(text: string, path = ''): boolean {
  const named = text.match(/(?<![\w:/.])\/[\w./-]*\w/g) ?? [];
  return named.length === 0 || named.some((name) => path.startsWith(name) || name.startsWith(path));
}

/** @returns when it let go before the ensemble took it away: Curator, for one, tells its clients to as soon as the connection is lost. */
function gaveUpIn(
  entries: readonly LogEntry[],
  { fromMs, toMs }: LogInterval,
  releases: readonly LogEntry[],
): number | undefined {
  const last = releases.findLast(({ atMs }) => atMs > fromMs && atMs < toMs);
  const isBack = last && entries.some(({ atMs, kind }) => kind === 'acquired' && atMs >= last.atMs && atMs < toMs);
  return isBack ? undefined : last?.atMs;
}

/** @returns what gave it doubts before the loss, and when it learned of it; `lostMs` if it had doubts, or if its log does not say. */
function newsOf(entries: readonly LogEntry[], lostMs: number): [LogEntry | undefined, number] {
  const isNews = ({ kind }: LogEntry) => kind === 'connected' || kind === 'disconnected' || kind === 'expired';
  const nearest = (from: number, step: number) => {
    let at = from;
    while (entries[at] && !isNews(entries[at]!)) at += step;
    return entries[at];
  };
  const after = indexAfter(entries, lostMs);
  const last = nearest(after - 1, -1);
  if (last && last.kind !== 'connected' && last.atMs <= lostMs) return [last, lostMs];
  return [undefined, nearest(after, 1)?.atMs ?? lostMs];
}

/** @returns the index of the first entry that is later than this. */
function indexAfter(entries: readonly LogEntry[], atMs: number): number {
  let [low, high] = [0, entries.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (entries[middle]!.atMs > atMs) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** A client's clock may be off by this much. */
const nearMs = 1000;

function whoseSilence(log: ClientLog, lostMs: number): LossDiagnosis['whose'] | undefined {
  const loss = log.losses.find(({ expiry }) => expiry && expiry.atMs > lostMs - nearMs);
  return loss && diagnoseLoss({ ...log, served: [], losses: [loss] })?.whose;
}

/** A silence this long, as a part of the session timeout, may have cost the session. */
const longPart = 0.5;

/** @returns a silence around the loss; not in a log that is often silent for as long, unless the process stood still. */
function silenceIn(
  silences: readonly LogInterval[],
  held: LogInterval & { timeoutMs: number },
  wasPaused: boolean,
): LogInterval | undefined {
  const lengthMs = ({ fromMs, toMs }: LogInterval) => toMs - fromMs;
  const found = silences.find((silence) => {
    const isLong = lengthMs(silence) > longPart * held.timeoutMs;
    return (
      isLong && silence.fromMs >= held.fromMs && silence.fromMs < held.toMs && silence.toMs > held.toMs - held.timeoutMs
    );
  });
  const isUsual = found && silences.some((silence) => silence !== found && lengthMs(silence) > lengthMs(found) / 2);
  return isUsual && !wasPaused ? undefined : found;
}
