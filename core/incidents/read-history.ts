/** Reads what the servers of one ensemble have written, and follows the ephemerals in it. */
import { transactionsIn, type Damage } from '../zk/disk/log-file.ts';
import { readSnapshot, type SnapshotState } from '../zk/disk/snapshot-file.ts';
import type { Reading, Transaction } from '../zk/disk/transaction.ts';
import { epochOf, follows } from '../zk/disk/zxid.ts';
import type { EphemeralQueue, TimeRange } from './ephemeral.ts';
import { EphemeralTracker, type TrackerOptions } from './ephemeral-tracker.ts';
import { type Findings, merge } from './merge.ts';
import { type DiskFile, fileName, type ServerFiles } from './files.ts';
import { formatLongDuration } from '../text/duration.ts';
import { formatIsoTime, type NarrationOptions } from './wording.ts';

export interface HistoryQuery extends TrackerOptions, Reading {
  toMs?: number;
  /** @param part the share of all bytes read so far, from 0 to 1. */
  onProgress?: (part: number, atMs: number) => void;
}

export interface ServerHistory extends Pick<NarrationOptions, 'outages' | 'isMoment' | 'shownMs'> {
  queues: EphemeralQueue[];
  /** The times of the first and the last transaction. */
  fromMs: number;
  toMs: number;
  transactions: number;
  /** Transactions are missing here. */
  gaps: TimeRange[];
  /** There were earlier transactions, which are not in these logs. */
  beginsLate?: boolean;
  /** There were later ones: the last log is damaged at its end, or a snapshot is newer. */
  isCutShort?: boolean;
  /** The end of the time that the user asked about. */
  askedToMs?: number | undefined;
  /** The same, if the logs go on after it. The rest was not read. */
  stoppedAtMs?: number | undefined;
  /** Whether some of the logs may be copies of others, and so confirm nothing. */
  hasCopies?: boolean;
  /** Later transactions are in only one server's log, and may never have been committed. */
  unconfirmedFromMs?: number;
  /** What is wrong with the files, a sentence each. */
  notes: string[];
  /** Which files were left out, and whose times were converted, a sentence each. */
  asides?: string[];
  /** Set if it comes from clients' traces, which show beliefs, and not from the servers. */
  source?: 'clients';
  /** Clients' addresses by session, if a server's own log has them. */
  addresses?: ReadonlyMap<string, string>;
}

/** The first zxids of a standalone server and of an ensemble. */
const firstEver = [1, 2 ** 32 + 1];
/** A leader without followers gives up after syncLimit ticks, 10 s by default. */
const loneLeaderMs = 15_000;
const progressEvery = 20_000;
/** A file that ends after fewer transactions suggests a restart. Source: `snapCount`, 100,000 by default. */
const fewInFile = 10_000;

export function readHistory(files: ServerFiles, query: HistoryQuery): ServerHistory {
  const { toMs = Infinity, onProgress, data, decodeText } = query;
  const tracker = new EphemeralTracker(query);
  const notes: string[] = [];
  const gaps: TimeRange[] = [];
  const outages: TimeRange[] = [];
  const clock = steadyClock();
  const snapshots = snapshotsOf(files.snapshots, notes);
  const totalBytes = files.servers.flat().reduce((sum, { bytes }) => sum + bytes, 0);
  const serverCount = new Set(files.origins).size;
  const starts = new Set(serverCount === 1 ? files.servers.flat().map(({ zxid }) => zxid) : []);
  let [bytes, transactions, inFile, discarded, fromMs, sinceZxid] = [0, 0, 0, 0, NaN, 0];
  let last: Transaction | undefined;
  let [beginsLate, endsDamaged, isStopped] = [false, false, false];
  let confirmed = { zxid: snapshots.newest, atMs: -Infinity };

  const all = committedIn(files, {
    data,
    decodeText,
    onRead: (more) => (bytes += more),
    damaged(note) {
      notes.push(note);
      endsDamaged = true;
    },
    discarded: () => discarded++,
    shared: (transaction) => (confirmed = transaction),
  });
  for (const transaction of all) {
    const raw = transaction.atMs;
    transaction.atMs = clock.steady(raw);
    endsDamaged = false;
    const isGap = last && (!follows(transaction.zxid, last.zxid) || snapshots.hasBetween(last.zxid, transaction.zxid));
    if (!last) [fromMs, beginsLate] = [transaction.atMs, !firstEver.includes(transaction.zxid)];
    if (last && isGap) gaps.push({ fromMs: last.atMs, toMs: transaction.atMs });
    if (isGap || (!last && beginsLate)) {
      sinceZxid = transaction.zxid;
      tracker.addGap(last);
    }
    // Only now, because a gap may begin before the end that was asked for.
    isStopped = transaction.atMs > toMs;
    if (isStopped) break;
    const isNextLeader = last !== undefined && epochOf(transaction.zxid) > epochOf(last.zxid);
    // The next leader has kept what its predecessor committed.
    if (isNextLeader) confirmed = last!;
    const isRestart =
      last !== undefined && inFile < fewInFile && epochOf(transaction.zxid) === 0 && starts.has(transaction.zxid);
    if (!isGap && (isNextLeader || isRestart)) outages.push({ fromMs: last!.atMs, toMs: transaction.atMs });
    inFile = starts.has(transaction.zxid) ? 1 : inFile + 1;
    if (tracker.hasOpenGap) {
      const state = snapshots.between(sinceZxid, transaction.zxid);
      if (state) tracker.addSnapshot(state);
    }
    tracker.add(transaction);
    last = transaction;
    if (++transactions % progressEvery === 0) onProgress?.(bytes / totalBytes, raw);
  }
  notes.push(...discardedNotes(discarded), ...clock.notes());
  if (!last && isStopped) return { queues: [], fromMs, toMs: fromMs, transactions, gaps, notes };
  if (!last) return { ...fromSnapshotOnly(tracker, snapshots.last()), notes };
  const newer = isStopped ? undefined : snapshots.after(last.zxid);
  if (newer) notes.push(`${fileName(newer.name)} is newer than the last transaction, so later logs are missing`);
  const isOpen = epochOf(last.zxid) > 0 && last.zxid > Math.max(confirmed.zxid, snapshots.newest);
  const unconfirmedFromMs = Math.max(confirmed.atMs, last.atMs - loneLeaderMs);
  return {
    queues: tracker.queues(),
    fromMs,
    toMs: last.atMs,
    transactions,
    gaps,
    notes,
    outages,
    beginsLate,
    isCutShort: endsDamaged || newer !== undefined,
    askedToMs: query.toMs,
    stoppedAtMs: isStopped ? toMs : undefined,
    hasCopies: serverCount < files.servers.length,
    shownMs: clock.shown,
    ...(isOpen && { unconfirmedFromMs }),
  };
}

function discardedNotes(count: number): string[] {
  if (count === 0) return [];
  const [was, is] = count === 1 ? ['transaction was', 'is'] : ['transactions were', 'are'];
  return [`${count} ${was} never committed, and ${is} left out`];
}

/** There is no log: the last snapshot says who held at that time. */
function fromSnapshotOnly(tracker: EphemeralTracker, state: SnapshotState | undefined): Omit<ServerHistory, 'notes'> {
  tracker.addGap();
  if (state) tracker.addSnapshot(state);
  const atMs = state?.atMs ?? NaN;
  return { queues: state ? tracker.queues() : [], fromMs: atMs, toMs: atMs, transactions: 0, gaps: [], isMoment: true };
}

/** The snapshots of all servers, read only when they are needed. */
function snapshotsOf(all: readonly DiskFile[], notes: string[]) {
  const left = [...all];

  function read(file: DiskFile): SnapshotState | undefined {
    const state = readSnapshot(file.pieces(), file.zxid);
    if (!state) notes.push(`${fileName(file.name)} is damaged, and was not used`);
    return state;
  }

  return {
    newest: all.at(-1)?.zxid ?? -1,
    /** @returns one that contains a later transaction than this. The zxid that begins an epoch is not a transaction. */
    after: (last: number) => all.findLast(({ zxid }) => zxid > last && zxid % 2 ** 32 > 0),
    /** Whether a server had a transaction between these two, which are next to each other in the logs. */
    hasBetween: (after: number, before: number) =>
      before !== after + 1 && all.some(({ zxid }) => zxid > after && zxid < before && zxid % 2 ** 32 > 0),
    /** @returns one that includes all before `since`, and nothing from `before` on. */
    between(since: number, before: number): SnapshotState | undefined {
      while (left[0] && left[0].zxid < before) {
        const next = left.shift()!;
        if (next.zxid < since && !follows(since, next.zxid)) continue;
        const state = read(next);
        if (state) return state;
      }
      return undefined;
    },
    last(): SnapshotState | undefined {
      for (const file of all.toReversed()) {
        const state = read(file);
        if (state) return state;
      }
      return undefined;
    },
  };
}

export interface CommittedReading extends Reading, Findings {
  /** Called with the number of bytes read since the last call. */
  onRead?: (bytes: number) => void;
  /** One sentence about a file that does not end as it should. */
  damaged(note: string): void;
}

/** @returns what the servers of one ensemble have committed, in order. @throws {Unreadable} */
export function committedIn(
  { servers, snapshots, origins }: ServerFiles,
  reading: CommittedReading,
): Iterable<Transaction> {
  const logs = servers.map((files) => transactionsOf(files, reading));
  const zxids = snapshots.map(({ zxid }) => zxid);
  return logs.length === 1 ? logs[0]! : merge(logs, zxids, reading, origins);
}

/** This many damaged places in a file are listed; the rest are only counted. */
const maxDamages = 3;

/** All transactions of a server, file after file. */
function* transactionsOf(logs: readonly DiskFile[], reading: CommittedReading): Generator<Transaction, undefined> {
  const { damaged, onRead, data = false, decodeText } = reading;
  let last = 0;
  for (const { name, pieces } of logs) {
    const short = name.split('/').slice(-2).join('/');
    let damages = 0;
    const onDamage = ({ is, atByte, goesOn }: Damage) => {
      if (++damages > maxDamages) return;
      if (is === 'cut') damaged(`${short} ends in the middle of a record at byte ${atByte}`);
      else damaged(`${short} is damaged at byte ${atByte}${goesOn ? ', and was read from the next record on' : ''}`);
    };
    for (const batch of transactionsIn(reportingBytes(pieces(), onRead), { data, onDamage, decodeText }))
      for (const transaction of batch) {
        // After a restart, the end of one file may be repeated in the next.
        if (transaction.zxid <= last) continue;
        last = transaction.zxid;
        yield transaction;
      }
    if (damages > maxDamages) damaged(`${short} is damaged in ${damages - maxDamages} more places`);
  }
}

function* reportingBytes(pieces: Iterable<Uint8Array>, onRead?: (bytes: number) => void): Generator<Uint8Array> {
  for (const piece of pieces) {
    onRead?.(piece.length);
    yield piece;
  }
}

/**
 * The time that passed while a clock was set back is unknown. We assume more than any session timeout, so that no
 * holding seems too short for its client to have noticed.
 */
const unknownMs = 60_000;
/** Leaders' clocks differ a little, which doesn't count as a step. */
const leastMs = 1000;

interface Step {
  /** From this steady time on, steady time is `aheadMs` ahead of the leader's clock. */
  fromMs: number;
  aheadMs: number;
  /** The last time before it. */
  lastMs: number;
  /** By how much the clock was set back, at the least. */
  byMs: number;
}

/**
 * Makes transaction times monotonic. They come from the leader's clock, which can be set back, and the next leader's
 * clock may be behind.
 */
function steadyClock() {
  const steps: Step[] = [];
  let [lastMs, aheadMs] = [-Infinity, 0];

  function step(fromMs: number, atMs: number, byMs: number): void {
    aheadMs = fromMs - atMs;
    steps.push({ fromMs, aheadMs, lastMs, byMs });
  }

  const shown = (steadyMs: number) => steadyMs - (steps.findLast(({ fromMs }) => fromMs <= steadyMs)?.aheadMs ?? 0);

  return {
    /** A sentence for each time that a clock was set back by more than a moment. */
    notes: (): string[] =>
      steps
        .filter(({ byMs }) => byMs > 0)
        .map(
          (back) =>
            `The clock of ZooKeeper’s leader was set back by ${formatLongDuration(back.byMs)} at ` +
            `${formatIsoTime(shown(back.lastMs))}: times before and after that cannot be compared`,
        ),
    steady(atMs: number): number {
      // It was set forward again, or has caught up.
      if (aheadMs !== 0 && atMs >= lastMs) step(atMs, atMs, 0);
      const backMs = lastMs - atMs - aheadMs;
      if (backMs > 0 && backMs < leastMs) return lastMs;
      if (backMs > 0) step(lastMs + unknownMs, atMs, backMs);
      return (lastMs = atMs + aheadMs);
    },
    /** What the leader's clock showed. */
    shown,
  };
}
