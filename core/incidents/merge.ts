/**
 * Merges the logs of several servers of one ensemble. All have the same transactions, with two exceptions: a server misses what
 * happened while it was down, and a leader that died or was cut off may have logged transactions that were never committed. When it
 * rejoins, it drops them, or gets a snapshot instead; then they stay in its log, followed by a gap.
 */
import type { Transaction } from '../zk/disk/transaction.ts';
import { epochOf, isFirstOfEpoch } from '../zk/disk/zxid.ts';
import { Unreadable } from './files.ts';

export interface Findings {
  /** Called for a transaction that was never committed. */
  discarded(transaction: Transaction): void;
  /** Called for a transaction that more than one server has. */
  shared(transaction: Transaction): void;
}

interface Source {
  rest: Iterator<Transaction, undefined>;
  next: Transaction | undefined;
  /** Read already, and later than `next`. */
  ahead: Transaction[];
  hasBegun: boolean;
  origin: number;
}

/** More than an isolated leader can log: it stalls after 1,000 requests (`globalOutstandingLimit`). */
const maxUncommitted = 10_000;

/**
 * @param logs one for each server, or copy of one.
 * @param snapshots the zxids of all servers' snapshots. A snapshot contains only committed transactions, so it proves
 * that all earlier ones of its epoch were committed.
 * @param origins which server each log comes from; by default, they all differ.
 * @throws {Unreadable} when the same zxid stands for two different transactions.
 */
export function* merge(
  logs: readonly Iterable<Transaction>[],
  snapshots: readonly number[],
  { discarded, shared }: Findings,
  origins: readonly number[] = [],
): Generator<Transaction, undefined> {
  const sources = logs.map((transactions, at): Source => {
    const rest = transactions[Symbol.iterator]() as Iterator<Transaction, undefined>;
    return { rest, next: rest.next().value, ahead: [], hasBegun: false, origin: origins[at] ?? at };
  });
  const newestByEpoch = new Map(snapshots.toSorted((a, b) => a - b).map((zxid) => [epochOf(zxid), zxid]));
  for (;;) {
    let first: Transaction | undefined;
    for (const { next } of sources) if (next && (!first || next.zxid < first.zxid)) first = next;
    if (!first) return undefined;
    const { zxid, session, atMs } = first;
    const having = sources.filter(({ next }) => next?.zxid === zxid);
    if (having.some(({ next }) => next!.session !== session || next!.atMs !== atMs))
      throw new Unreadable(
        `two servers disagree about transaction 0x${zxid.toString(16)}, so they belong to different ensembles; open them separately`,
      );
    const isProven = zxid <= (newestByEpoch.get(epochOf(zxid)) ?? -1);
    const without = isProven ? undefined : sources.find((source) => skipped(source, zxid))?.next;
    const isDiscarded = without && !having.some((source) => enteredNextEpoch(source, without));
    for (const source of having) {
      source.hasBegun = true;
      source.next = source.ahead.shift() ?? source.rest.next().value;
    }
    if (isDiscarded) {
      discarded(first);
      continue;
    }
    if (having.some(({ origin }) => origin !== having[0]!.origin)) shared(first);
    yield first;
  }
}

/** Whether a server followed the next leader from its first transaction on, and never had this one. */
function skipped({ next, hasBegun }: Source, zxid: number): boolean {
  return next !== undefined && hasBegun && !next.isAfterDamage && isFirstOfEpoch(next.zxid) && next.zxid > zxid;
}

/** Whether this server also entered the next epoch, which makes the end of its previous epoch part of the history. */
function enteredNextEpoch({ next, ahead, rest }: Source, begin: Transaction): boolean {
  const epoch = epochOf(next!.zxid);
  while (epochOf((ahead.at(-1) ?? next!).zxid) === epoch) {
    if (ahead.length === maxUncommitted) return true;
    const more = rest.next().value;
    if (!more) return false;
    ahead.push(more);
  }
  return ahead.at(-1)!.zxid <= begin.zxid;
}
