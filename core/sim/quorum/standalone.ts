import { broadcast } from '../replica/broadcast.ts';
import type { Role, RoleSurroundings } from './role.ts';

/**
 * A server that is an ensemble of its own: what it has on its disk is agreed on. All requests pass through the thread that writes
 * the log, so that reads and pings wait for the disk too. Source: `ZooKeeperServerMain`, `SyncRequestProcessor`.
 */
export function standalone(around: RoleSurroundings): Role {
  const { name, journal, nowMs } = around;
  around.serve(journal.currentEpoch);
  const agreement = broadcast({
    tree: around.own.tree,
    propose: (proposal) => journal.write(nowMs(), { proposal }),
    commit: ({ header }) => around.applyUpTo(header.zxid),
    ...around,
  });
  /** Requests that wait for the writes before them, in order. */
  let flushes: { zxid: number; ticket: number }[] = [];

  function flush(ticket: number): void {
    const zxid = journal.lastZxid();
    if (zxid > around.appliedZxid()) flushes.push({ zxid, ticket });
    else around.flushed(ticket);
  }

  function written(zxid: number): void {
    agreement.acked(zxid, name);
    const due = flushes.filter((flush) => flush.zxid <= zxid);
    if (due.length === 0) return;
    flushes = flushes.slice(due.length);
    for (const { ticket } of due) around.flushed(ticket);
  }

  return {
    mode: 'standalone',
    heard: () => {},
    written: (item) => 'proposal' in item && written(item.proposal.header.zxid),
    nextDeadlineMs: agreement.nextDeadlineMs,
    wake: agreement.wake,
    end: () => {},
    touch: agreement.touch,
    expire: agreement.wake,
    check: (session) => agreement.check(session, name),
    submit: (submission) => agreement.submit(submission, name),
    flush,
    validate: (ticket, session, timeoutMs) => around.validated(ticket, agreement.resume(session, timeoutMs, name)),
    leases: agreement.leases,
    isBusy: () => agreement.pending().length > 0 || agreement.leases().length > 0,
  };
}
