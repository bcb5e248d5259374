import { Broadcast } from '../replica/broadcast.ts';
import type { Role, RoleHost } from './role.ts';

/**
 * A server without an ensemble: a write is committed as soon as it is on disk. All requests pass through the thread
 * that writes the log, so reads and pings wait for the disk too. Source: `ZooKeeperServerMain`, `SyncRequestProcessor`.
 */
export function standalone(host: RoleHost): Role {
  const { name, journal, nowMs } = host;
  host.serve(journal.currentEpoch);
  const broadcast = new Broadcast(host, {
    propose: (proposal) => journal.write(nowMs(), { proposal }),
    commit: ({ header }) => host.applyUpTo(header.zxid),
  });
  /** Requests that wait for the writes before them, in order. */
  let flushes: { zxid: number; ticket: number }[] = [];

  function flush(ticket: number): void {
    const zxid = journal.lastZxid();
    if (zxid > host.appliedZxid()) flushes.push({ zxid, ticket });
    else host.flushed(ticket);
  }

  function written(zxid: number): void {
    broadcast.acked(zxid, name);
    const due = flushes.filter((flush) => flush.zxid <= zxid);
    if (due.length === 0) return;
    flushes = flushes.slice(due.length);
    for (const { ticket } of due) host.flushed(ticket);
  }

  return {
    mode: 'standalone',
    receive: () => {},
    written: (item) => 'proposal' in item && written(item.proposal.header.zxid),
    nextDeadlineMs: () => broadcast.nextDeadlineMs(),
    wake: () => broadcast.wake(),
    end: () => {},
    touch: (session, timeoutMs) => broadcast.touch(session, timeoutMs),
    expire: () => broadcast.wake(),
    check: (session) => broadcast.check(session, name),
    submit: (submission) => broadcast.submit(submission, name),
    flush,
    validate: (ticket, session, timeoutMs) => host.validated(ticket, broadcast.resume(session, timeoutMs, name)),
    leases: () => broadcast.leases(),
    isBusy: () => broadcast.isBusy(),
  };
}
