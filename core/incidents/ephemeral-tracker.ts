/**
 * Follows ephemerals through a transaction log. It keeps those that exist, and for each queue the most recently deleted ones, so
 * memory does not grow with the length of the log.
 */
import type { SnapshotState } from '../zk/disk/snapshot-file.ts';
import type { LoggedChange, Transaction } from '../zk/disk/transaction.ts';
import { newEphemeral, type End, type Ephemeral, type EphemeralQueue } from './ephemeral.ts';
import { LiveEphemerals, type QueueLog, QueueLogs } from './queue-log.ts';
import { queuePosition } from './znode-paths.ts';

export interface TrackerOptions {
  /** Whether to follow the ephemeral at this path. */
  path: (path: string) => boolean;
  /** Whether to keep the znodes' data. */
  data?: boolean;
  /** How many deleted ephemerals to keep. The default takes about 20 MB. */
  most?: number;
}

/** The owner of a znode from before the log. It is probably the client that deletes it, but the log doesn't say so. */
const unknownSession = '';
/** Added to the last zxid before a gap, so that the gap sorts after that transaction and before the next. */
const halfZxid = 0.5;

type Position = Pick<Transaction, 'zxid' | 'atMs'>;

interface Session {
  timeoutMs: number | undefined;
  openedMs: number | undefined;
  ephemerals: LiveEphemerals;
}

/** An ephemeral that exists. */
interface Tracked {
  ephemeral: Ephemeral;
  queue: QueueLog;
  owner: Session;
}

export class EphemeralTracker {
  readonly #isWanted: TrackerOptions['path'];
  readonly #keepsData: boolean;
  readonly #queues: QueueLogs;
  readonly #byPath = new Map<string, Tracked>();
  readonly #sessions = new Map<string, Session>();
  #hasOpenGap = false;
  #lastGap: Position = { zxid: 0, atMs: -Infinity };

  constructor({ path, data = false, most = 30_000 }: TrackerOptions) {
    this.#isWanted = path;
    this.#keepsData = data;
    this.#queues = new QueueLogs(most);
  }

  /** Whether transactions are missing that no snapshot has made up for. */
  get hasOpenGap(): boolean {
    return this.#hasOpenGap;
  }

  add(transaction: Transaction): void {
    for (const change of transaction.changes) {
      if (change.type === 'created') this.#created(change, transaction);
      else if (change.type === 'deleted') this.#deleted(change.path, transaction);
      else if (change.type === 'sessionOpened') {
        const session = this.#session(transaction.session);
        session.timeoutMs = change.timeoutMs;
        session.openedMs = transaction.atMs;
      } else this.#sessionEnded(change.paths, transaction);
    }
  }

  /** Part of the log is missing here. @param last the last transaction before the gap; none if the log begins here. */
  addGap(last: Position = { zxid: 0, atMs: -Infinity }): void {
    this.#hasOpenGap = true;
    this.#lastGap = { zxid: last.zxid + halfZxid, atMs: last.atMs };
    for (const queue of this.#queues.all()) {
      queue.isWhole = false;
      queue.missedAt.push(this.#lastGap.zxid);
    }
  }

  /** Makes up for the gaps so far. */
  addSnapshot({ zxid, sessions, ephemerals }: SnapshotState): void {
    for (const [id, timeoutMs] of sessions) this.#session(id).timeoutMs ??= timeoutMs;
    const existing = new Set(ephemerals.map(({ path }) => path));
    this.#endInGap((path) => !existing.has(path));
    for (const { path, owner, czxid, ctimeMs, data } of ephemerals) {
      // A snapshot may contain znodes newer than its name says; those follow in the log.
      if (czxid <= zxid && !this.#byPath.has(path)) this.#begin(path, owner, czxid, ctimeMs, data);
    }
    for (const queue of this.#queues.all()) queue.markWhole();
    this.#hasOpenGap = false;
  }

  queues(isWanted: (path: string) => boolean = () => true): EphemeralQueue[] {
    if (this.#hasOpenGap) this.#endInGap(() => true);
    for (const { ephemeral, owner } of this.#byPath.values()) {
      ephemeral.timeoutMs = owner.timeoutMs;
      ephemeral.openedMs = owner.openedMs;
    }
    return [...this.#queues.all()].filter(({ path }) => isWanted(path)).map((queue) => queue.toQueue());
  }

  #created(
    { path, isEphemeral, siblings, data }: Extract<LoggedChange, { type: 'created' }>,
    { session, zxid, atMs }: Transaction,
  ): void {
    if (!isEphemeral) {
      const queue = this.#queues.get(path);
      if (queue) queue.sweptMs = undefined;
      return;
    }
    // If the path is still taken, its previous znode was deleted in a gap.
    const previous = this.#lastGap.zxid > 0 ? this.#byPath.get(path) : undefined;
    if (previous) this.#end(previous, 'unseen', this.#lastGap);
    const queue = this.#begin(path, session, zxid, atMs, data);
    if (siblings === 1) queue?.markWhole();
  }

  #deleted(path: string, transaction: Transaction): void {
    const { session, atMs, byServer } = transaction;
    // An unknown znode whose name is not a contender's may have been persistent.
    if (this.#hasOpenGap && queuePosition(path).kind !== 'entry') this.#beginInGap(path, unknownSession);
    const tracked = this.#byPath.get(path);
    if (tracked) {
      const owner = tracked.ephemeral.session;
      const isOwn = owner === session || owner === unknownSession;
      if (!isOwn) tracked.ephemeral.removedBy = session;
      this.#end(tracked, isOwn ? 'released' : 'removed', transaction);
    } else if (byServer) {
      const queue = this.#queues.get(path);
      if (queue) queue.sweptMs = atMs;
    }
  }

  /** @param paths the session's ephemerals, if the transaction lists them. */
  #sessionEnded(paths: readonly string[] | undefined, transaction: Transaction): void {
    const { session, byServer } = transaction;
    const listed = this.#hasOpenGap && paths ? new Set(paths) : undefined;
    for (const path of listed ?? []) this.#beginInGap(path, session);
    for (const { path } of this.#session(session).ephemerals.all()) {
      const tracked = this.#byPath.get(path)!;
      if (listed && !listed.has(path)) this.#end(tracked, 'unseen', this.#lastGap);
      else this.#end(tracked, byServer ? 'expired' : 'closed', transaction);
    }
    this.#sessions.delete(session);
  }

  #session(id: string): Session {
    const known = this.#sessions.get(id);
    if (known) return known;
    const session: Session = { timeoutMs: undefined, openedMs: undefined, ephemerals: new LiveEphemerals() };
    this.#sessions.set(id, session);
    return session;
  }

  /** @returns the ephemeral's queue, or undefined if its path is not followed. */
  #begin(path: string, session: string, token: number, fromMs: number, data?: Uint8Array | null): QueueLog | undefined {
    if (!this.#isWanted(path)) return undefined;
    const position = queuePosition(path);
    const owner = this.#session(session);
    const ephemeral = newEphemeral(path, position, session, token, fromMs);
    if (token === 0) ephemeral.fromZxid = this.#lastGap.zxid;
    if (this.#keepsData && data) ephemeral.data = data;
    const queue = this.#queues.open(position.parent, !this.#hasOpenGap);
    this.#byPath.set(path, { ephemeral, queue, owner });
    owner.ephemerals.add(ephemeral);
    queue.add(ephemeral);
    return queue;
  }

  /** For a znode first seen when it is deleted: it was created before the log or in a gap. */
  #beginInGap(path: string, session: string): void {
    if (!this.#byPath.has(path)) this.#begin(path, session, 0, this.#lastGap.atMs);
  }

  #end({ ephemeral, queue, owner }: Tracked, end: End, { atMs, zxid }: Position): void {
    ephemeral.toMs = atMs;
    ephemeral.end = end;
    ephemeral.endZxid = zxid;
    ephemeral.timeoutMs = owner.timeoutMs;
    ephemeral.openedMs = owner.openedMs;
    this.#byPath.delete(ephemeral.path);
    owner.ephemerals.drop();
    this.#queues.remove(queue, ephemeral);
  }

  /** Ends those of the ephemerals from before the last gap that may have been deleted in it. */
  #endInGap(isGone: (path: string) => boolean): void {
    const gap = this.#lastGap;
    for (const tracked of this.#byPath.values()) {
      const { fromMs, token, path } = tracked.ephemeral;
      if (fromMs <= gap.atMs && token <= gap.zxid && isGone(path)) this.#end(tracked, 'unseen', gap);
    }
  }
}
