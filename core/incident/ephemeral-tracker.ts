/**
 * Follows ephemerals through a log. It keeps those that exist, and of each line the latest that have gone, so memory does not grow with
 * the length of the log.
 */
import type { SnapshotState } from '../zk/disk/snapshot-file.ts';
import type { LoggedChange, Transaction } from '../zk/disk/transaction.ts';
import type { End, Ephemeral, EphemeralQueue } from './ephemeral.ts';
import { QueueLog, Presence } from './queue-log.ts';
import { queuePosition } from './znode-paths.ts';

export interface Wanted {
  /** Whether to follow the ephemeral at this path. */
  path(path: string): boolean;
  /** Whether to keep what znodes hold. */
  data?: boolean;
  /** How many to keep of those that have gone; as many as fit unless said. */
  most?: number;
}

/** The owner of a znode from before the log: the client that deletes it probably is, but the log does not say so. */
const unknownSession = '';

/** Kept in all of those that have gone: some 20 MB. */
const mostGone = 30_000;
/** Kept on each line, however many lines there are. */
const leastKept = 4;
/** What was missed came after the last transaction before it. */
const aMoment = 0.5;
/** Above this number, idle lines are forgotten. */
const mostLines = 50_000;

interface Session {
  timeoutMs: number | undefined;
  openedMs: number | undefined;
  ephemerals: Presence;
}

/** An ephemeral that exists. */
interface Held {
  is: Ephemeral;
  line: QueueLog;
  owner: Session;
}

export function ephemeralTracker({ path: isWanted, data: keepsData = false, most = mostGone }: Wanted) {
  const lines = new Map<string, QueueLog>();
  const here = new Map<string, Held>();
  const sessions = new Map<string, Session>();
  let isUnsure = false;
  let missed = { zxid: 0, atMs: -Infinity };
  let [gone, keptEach, goneAtNextTrim, linesAtNextLook] = [0, most, most, mostLines];

  function lineAt(path: string): QueueLog {
    let line = lines.get(path);
    if (line) return line;
    if (lines.size >= linesAtNextLook) forget();
    lines.set(path, (line = new QueueLog(path, !isUnsure)));
    return line;
  }

  /** Drops idle lines. */
  function forget(): void {
    for (const [path, line] of lines)
      if (line.isIdle) {
        gone -= line.kept;
        lines.delete(path);
      }
    linesAtNextLook = Math.max(mostLines, 2 * lines.size);
  }

  /** Keeps less of each line, until half of what fits is free again. */
  function trim(): void {
    const least = Math.min(leastKept, most);
    for (;;) {
      gone = 0;
      for (const line of lines.values()) {
        line.trim(keptEach);
        gone += line.kept;
      }
      if (gone <= most / 2 || keptEach === least) break;
      keptEach = Math.max(least, Math.floor(keptEach / 2));
    }
    goneAtNextTrim = Math.max(most, 2 * gone);
  }

  function sessionOf(id: string): Session {
    let session = sessions.get(id);
    if (!session)
      sessions.set(id, (session = { timeoutMs: undefined, openedMs: undefined, ephemerals: new Presence() }));
    return session;
  }

  /** Does nothing if nobody wants to know. */
  function come(
    path: string,
    { session, token, fromMs }: Pick<Ephemeral, 'session' | 'token' | 'fromMs'>,
    data: Uint8Array | null = null,
  ): QueueLog | undefined {
    if (!isWanted(path)) return undefined;
    const { parent, kind, number = -1, leases } = queuePosition(path);
    const owner = sessionOf(session);
    // All fields from the start: engines are slow with objects that grow, and a log has millions.
    const is: Ephemeral = {
      path,
      kind,
      number,
      leases,
      session,
      token,
      fromZxid: token === 0 ? missed.zxid : undefined,
      fromMs,
      heldFromMs: undefined,
      toMs: undefined,
      end: undefined,
      endZxid: undefined,
      removedBy: undefined,
      timeoutMs: undefined,
      openedMs: undefined,
      data: keepsData && data ? data : undefined,
    };
    const line = lineAt(parent);
    here.set(path, { is, line, owner });
    owner.ephemerals.add(is);
    line.add(is);
    return line;
  }

  /** It goes now, so it was created before the log or in a gap. */
  function comeUnseen(path: string, session: string): void {
    if (!here.has(path)) come(path, { session, token: 0, fromMs: missed.atMs });
  }

  function go({ is, line, owner }: Held, end: End, { atMs, zxid }: { atMs: number; zxid: number }): void {
    is.toMs = atMs;
    is.end = end;
    is.endZxid = zxid;
    is.timeoutMs = owner.timeoutMs;
    is.openedMs = owner.openedMs;
    here.delete(is.path);
    owner.ephemerals.drop();
    line.remove(is);
    if (++gone > goneAtNextTrim) trim();
  }

  /** What existed before a gap may have gone in it. */
  function dropOld(isGone: (path: string) => boolean): void {
    for (const held of here.values())
      if (held.is.fromMs <= missed.atMs && held.is.token <= missed.zxid && isGone(held.is.path))
        go(held, 'unseen', missed);
  }

  function remove(path: string, { session, zxid, atMs, byServer }: Transaction): void {
    // An unknown znode without a telling name may not have been an ephemeral.
    if (isUnsure && queuePosition(path).kind !== 'entry') comeUnseen(path, unknownSession);
    const found = here.get(path);
    if (found) {
      const owner = found.is.session;
      const isOwn = owner === session || owner === unknownSession;
      if (!isOwn) found.is.removedBy = session;
      go(found, isOwn ? 'released' : 'removed', { atMs, zxid });
    } else if (byServer) {
      const line = lines.get(path);
      if (line) line.sweptMs = atMs;
    }
  }

  function apply(change: LoggedChange, transaction: Transaction): void {
    const { session, zxid, atMs, byServer } = transaction;
    if (change.type === 'created') {
      const { path, isEphemeral, siblings } = change;
      if (!isEphemeral) {
        const line = lines.get(path);
        if (line) line.sweptMs = undefined;
        return;
      }
      // Its last owner went where the log has a gap.
      const before = missed.zxid > 0 ? here.get(path) : undefined;
      if (before) go(before, 'unseen', missed);
      const line = come(path, { session, token: zxid, fromMs: atMs }, change.data);
      if (line && siblings === 1) {
        line.isWhole = true;
        line.missedAt = [];
      }
    } else if (change.type === 'deleted') remove(change.path, transaction);
    else if (change.type === 'sessionOpened') {
      const opened = sessionOf(session);
      opened.timeoutMs = change.timeoutMs;
      opened.openedMs = atMs;
    } else {
      if (isUnsure) for (const path of change.paths ?? []) comeUnseen(path, session);
      const there = isUnsure && change.paths ? new Set(change.paths) : undefined;
      for (const { path } of sessionOf(session).ephemerals.all()) {
        const held = here.get(path)!;
        if (there && !there.has(path)) go(held, 'unseen', missed);
        else go(held, byServer ? 'expired' : 'closed', { atMs, zxid });
      }
      sessions.delete(session);
    }
  }

  return {
    add(transaction: Transaction): void {
      for (const change of transaction.changes) apply(change, transaction);
    },
    /** Part of the log is missing here. @param last the last transaction before it; none if the log begins here. */
    miss(last: { zxid: number; atMs: number } = { zxid: 0, atMs: -Infinity }): void {
      isUnsure = true;
      missed = { zxid: last.zxid + aMoment, atMs: last.atMs };
      for (const line of lines.values()) {
        line.isWhole = false;
        line.missedAt.push(missed.zxid);
      }
    },
    /** Makes up for what was missed. */
    settle({ zxid, sessions: timeouts, ephemerals }: SnapshotState): void {
      for (const [id, timeoutMs] of timeouts) sessionOf(id).timeoutMs ??= timeoutMs;
      const there = new Set(ephemerals.map(({ path }) => path));
      dropOld((path) => !there.has(path));
      for (const { path, owner, czxid, ctimeMs, data } of ephemerals) {
        // A snapshot may contain later znodes than its name says; they follow in the log.
        if (czxid <= zxid && !here.has(path)) come(path, { session: owner, token: czxid, fromMs: ctimeMs }, data);
      }
      for (const line of lines.values()) {
        line.isWhole = true;
        line.missedAt = [];
      }
      isUnsure = false;
    },
    /** Whether something was missed and no snapshot has made up for it. */
    get isUnsure(): boolean {
      return isUnsure;
    },
    lines(): EphemeralQueue[] {
      if (isUnsure) dropOld(() => true);
      for (const { is, owner } of here.values()) {
        is.timeoutMs = owner.timeoutMs;
        is.openedMs = owner.openedMs;
      }
      return [...lines.values()].map((line) => line.toLine());
    },
  };
}
