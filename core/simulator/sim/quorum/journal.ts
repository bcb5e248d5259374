import { bisect } from '../../../collections/bisect.ts';
import { later } from '../time.ts';
import type { Proposal } from '../changes/proposal.ts';

/** A proposal, or a marker that the log is synchronized with the leader of an epoch. */
export type JournalItem = { proposal: Proposal } | { epoch: number };

/**
 * A server's disk: the epochs that it has accepted, and the log of proposals. It survives a crash, except for writes
 * that haven't finished.
 *
 * Limitation: there are no snapshots. Instead, the log is kept from the last transaction that every server has applied.
 * Source: `SyncRequestProcessor`, `FileTxnLog`, `QuorumPeer.acceptedEpoch` and `currentEpoch`.
 *
 * @param firstZxid the last zxid of the empty log.
 * @param fsyncMs how long one fsync takes. It covers everything that is queued when it starts.
 */
export function journal(firstZxid: number, fsyncMs: () => number, written: (item: JournalItem) => void) {
  let baseZxid = firstZxid;
  let entries: Proposal[] = [];
  let onDisk = 0;
  let writing: JournalItem[] = [];
  let waiting: JournalItem[] = [];
  let doneMs: number | undefined;

  /** Index of the first entry above a zxid. */
  function above(zxid: number): number {
    return bisect(entries, ({ header }) => header.zxid > zxid);
  }

  function finish(items: readonly JournalItem[]): void {
    for (const item of items) {
      if ('epoch' in item) self.currentEpoch = item.epoch;
      else onDisk = above(item.proposal.header.zxid);
    }
    items.forEach(written);
  }

  function wake(nowMs: number): void {
    while (doneMs !== undefined && doneMs <= nowMs) {
      const finished = writing;
      [writing, waiting] = [waiting, []];
      doneMs = writing.length > 0 ? later(doneMs, fsyncMs()) : undefined;
      finish(finished);
    }
  }

  const survives = (zxid: number) => (item: JournalItem) => 'proposal' in item && item.proposal.header.zxid <= zxid;

  const self = {
    /** The latest epoch whose leader it has agreed to follow. */
    acceptedEpoch: 0,
    /** The epoch of the last leader that it has synchronized with. */
    currentEpoch: 0,
    /** Includes entries that are still being written. */
    lastZxid: () => entries.at(-1)?.header.zxid ?? baseZxid,
    /** The greatest zxid in the log that is not above this one. */
    floor: (zxid: number) => entries[above(zxid) - 1]?.header.zxid ?? baseZxid,
    after: (zxid: number) => entries.slice(above(zxid)),
    next: (zxid: number) => entries[above(zxid)],
    /** Drops the entries above a zxid, and the unfinished writes for a previous leader. */
    truncate(zxid: number): void {
      entries = entries.slice(0, above(zxid));
      onDisk = Math.min(onDisk, entries.length);
      writing = writing.filter(survives(zxid));
      waiting = waiting.filter(survives(zxid));
    },
    /** Queues a write. `written` is called when it is on disk, which may be immediately. */
    write(nowMs: number, item: JournalItem): void {
      if ('proposal' in item) entries.push(item.proposal);
      if (doneMs !== undefined) {
        waiting.push(item);
      } else if (fsyncMs() > 0) {
        writing = [item];
        doneMs = later(nowMs, fsyncMs());
      } else {
        finish([item]);
      }
    },
    nextDeadlineMs: () => doneMs,
    wake,
    /** Loses the unfinished writes. @param appliedZxid entries up to here are committed, and are kept. */
    crash(appliedZxid: number): void {
      entries = entries.slice(0, Math.max(onDisk, above(appliedZxid)));
      onDisk = entries.length;
      [writing, waiting] = [[], []];
      doneMs = undefined;
    },
    /** Allows the entries up to this zxid to be dropped. */
    forget(zxid: number): void {
      const gone = above(zxid);
      // Waits until half the entries can go, so that the cost per entry is constant.
      if (gone === 0 || 2 * gone < entries.length) return;
      baseZxid = entries[gone - 1]!.header.zxid;
      entries = entries.slice(gone);
      onDisk = Math.max(0, onDisk - gone);
    },
  };
  return self;
}
