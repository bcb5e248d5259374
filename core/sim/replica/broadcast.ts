import type { ErrorName } from '../../zk/errors.ts';
import { noSession } from '../../zk/messages.ts';
import { isWrite } from './execute-request.ts';
import { containerSweep } from '../changes/container-sweep.ts';
import type { DataTree } from '../tree/data-tree.ts';
import type { LocalClock } from './local-clock.ts';
import { outstandingChanges } from '../changes/outstanding-changes.ts';
import { prepare, type TreeRules } from '../changes/prepare.ts';
import { type Asker, outstanding, type Proposal, type Submission } from '../changes/proposal.ts';
import type { RecordBody } from '../server/outbox.ts';
import { sessionTracker, type Lease } from './session-tracker.ts';
import { sooner } from '../time.ts';
import type { Txn } from '../tree/txn.ts';

export interface BroadcastSurroundings {
  /** Of how many servers this one is to have the word, itself included; with 1 nothing is said of what it agrees on. */
  quorum: number;
  tickTimeMs: number;
  clock: LocalClock;
  nowMs(): number;
  /** The tree as the committed transactions have left it. */
  tree: DataTree;
  /** The sessions there are, with their timeouts: each has all of it before it again. */
  sessions: ReadonlyMap<string, number>;
  rules: TreeRules;
  record(fact: RecordBody): void;
  /** Sends it to the followers and puts it on the own disk; `acked` is called when it is there. */
  propose(proposal: Proposal): void;
  /** It is agreed on: for the followers to hear, and for the own tree, which may have it later. */
  commit(proposal: Proposal): void;
}

/**
 * What a leader does once it leads: gives every request that writes its place in one order, and keeps the time of
 * every session.
 *
 *   submission ──▶ zxid ──▶ transaction, or the error that says why not ──▶ proposed ──▶ acked by a quorum ──▶ committed
 *
 * A request is made into a transaction against the tree as all earlier proposals will have left it, committed or not.
 * Source: `PrepRequestProcessor`, `ProposalRequestProcessor`, `Leader.propose`, `Leader.tryToCommit`, `LeaderSessionTracker`.
 */
export function broadcast(around: BroadcastSurroundings) {
  const { quorum, clock, tree, record } = around;
  const tracker = sessionTracker(around.tickTimeMs);
  const open = outstanding(quorum);
  const owners = new Map<string, string>();
  const many = quorum > 1;
  let lastZxid = tree.lastZxid();
  /** The tree as it will be. */
  const ahead = outstandingChanges(tree);
  let committing = false;

  const localMs = () => clock.at(around.nowMs());
  const wallMs = () => Math.floor(clock.wallMs(around.nowMs()));
  const inGlobalTime = ({ session, expiresMs }: Lease): Lease => ({ session, expiresMs: clock.when(expiresMs) });

  /** Whether a request of this session may come from `owner`; the error if not. */
  function check(session: string, owner: string): ErrorName | undefined {
    if (tracker.stateOf(session) !== 'open') return 'SessionExpired';
    return (owners.get(session) ?? owner) === owner ? undefined : 'SessionMoved';
  }

  /** Uses wall-clock time, because that is what znodes are stamped with. */
  const sweep = containerSweep(tree, { startedMs: wallMs(), everyMs: around.rules.containerCheckIntervalMs });

  function sweepMs(): number | undefined {
    const dueMs = sweep.nextDeadlineMs();
    return dueMs === undefined ? undefined : clock.when(dueMs - (clock.wallMs(around.nowMs()) - localMs()));
  }

  function endOf(session: string): Txn {
    tracker.close(session);
    return { type: 'closeSession', paths: ahead.ephemeralsOf(session).keys() };
  }

  function prepared({ session, ask, auth = [] }: Submission, owner: string): Txn {
    ahead.settle(tree.lastZxid());
    if (ask.op === 'createSession') {
      tracker.track(localMs(), session, ask.timeoutMs);
      owners.set(session, owner);
      return { type: 'createSession', timeoutMs: ask.timeoutMs };
    }
    if (ask.op === 'closeSession') return endOf(session);
    const context = { session, auth, rules: around.rules };
    if (ask.op === 'deleteContainer') return prepare(ask, ahead, context);
    if (!isWrite(ask)) throw new Error(`${ask.op} is nothing to be agreed on`);
    const refused = check(session, owner);
    return refused ? { type: 'error', error: refused } : prepare(ask, ahead, context);
  }

  function propose(session: string, txn: Txn, asker?: Asker, ask?: Submission['ask']): void {
    const header = { zxid: ++lastZxid, timeMs: wallMs(), session };
    ahead.add(header.zxid, session, txn);
    const proposal: Proposal = asker ? { header, txn, asker } : { header, txn };
    if (ask && namesVersions(ask)) proposal.namesVersions = true;
    open.add(proposal);
    if (many) record({ kind: 'ensemble', change: 'proposed', zxid: header.zxid, session, txn: txn.type });
    around.propose(proposal);
  }

  function commitAll(): void {
    if (committing) return;
    committing = true;
    for (let next = open.take(); next; next = open.take()) commit(next);
    committing = false;
  }

  function commit(proposal: Proposal): void {
    const { txn, header } = proposal;
    const { session } = header;
    if (many) record({ kind: 'ensemble', change: 'committed', zxid: header.zxid });
    if (txn.type === 'createSession') {
      const lease = tracker.leaseOf(session);
      if (lease) record({ kind: 'session', change: 'opened', ...inGlobalTime(lease) });
    } else if (txn.type === 'closeSession') {
      record({ kind: 'session', change: proposal.asker ? 'closed' : 'expired', session });
      tracker.remove(session);
      owners.delete(session);
    }
    around.commit(proposal);
  }

  for (const [session, timeoutMs] of around.sessions)
    record({ kind: 'session', change: 'renewed', ...inGlobalTime(tracker.track(localMs(), session, timeoutMs)) });

  return {
    /** @param owner the server that the session is with: a session that has moved on is no longer served by another. */
    submit: (submission: Submission, owner: string) =>
      propose(submission.session, prepared(submission, owner), submission.asker, submission.ask),
    acked(zxid: number, server: string): void {
      const acks = open.ack(zxid, server);
      if (acks !== undefined && many) record({ kind: 'ensemble', change: 'acked', zxid, server, acks });
      commitAll();
    },
    touch(session: string, timeoutMs: number): void {
      const lease = tracker.touch(localMs(), session, timeoutMs);
      if (lease) record({ kind: 'session', change: 'touched', session, expiresMs: clock.when(lease.expiresMs) });
    },
    /** A session goes on with `owner`. @returns false when there is no such session. */
    resume(session: string, timeoutMs: number, owner: string): boolean {
      const lease = tracker.touch(localMs(), session, timeoutMs);
      if (!lease) return false;
      owners.set(session, owner);
      record({ kind: 'session', change: 'resumed', ...inGlobalTime(lease) });
      return true;
    },
    check,
    pending: open.all,
    leases: () => Array.from(tracker.leases(), inGlobalTime),
    /** The next instant at which a session may expire, or a container can go. */
    nextDeadlineMs(): number | undefined {
      const tick = tracker.nextDeadlineMs();
      return sooner(tick === undefined ? undefined : clock.when(tick), sweepMs());
    },
    /** Proposes the end of the sessions that are due, and of the containers. */
    wake(): void {
      for (const session of tracker.due(localMs())) {
        if (many) record({ kind: 'ensemble', change: 'overdue', session });
        propose(session, endOf(session));
      }
      for (const path of sweep.due(wallMs()))
        propose(noSession, prepared({ session: noSession, ask: { op: 'deleteContainer', path } }, ''));
    },
  };
}

export type Broadcast = ReturnType<typeof broadcast>;

function namesVersions(ask: Submission['ask']): boolean {
  const changes = (ask.op === 'multi' ? ask.ops : [ask]).filter((part) => part.op === 'setData');
  return changes.length > 0 && changes.every(({ version }) => version !== -1);
}
