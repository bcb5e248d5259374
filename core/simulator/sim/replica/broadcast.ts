import type { ErrorName } from '../../../zk/errors.ts';
import { noSession } from '../../../zk/messages.ts';
import { containerSweep } from '../changes/container-sweep.ts';
import { outstandingChanges, type OutstandingChanges } from '../changes/outstanding-changes.ts';
import { prepare } from '../changes/prepare.ts';
import { outstanding, type Asker, type Proposal, type Submission } from '../changes/proposal.ts';
import type { RoleHost } from '../quorum/role.ts';
import { sooner } from '../time.ts';
import type { Txn } from '../tree/txn.ts';
import { isWrite } from './execute-request.ts';
import { sessionTracker, type Lease } from './session-tracker.ts';

interface Replication {
  /** Sends a proposal to the followers and writes it to disk. `acked` must be called for each server that logs it. */
  propose(proposal: Proposal): void;
  /** Tells the followers to apply it, and applies it here, possibly later. */
  commit(proposal: Proposal): void;
}

/**
 * Zab's broadcast phase: the leader puts all writes in one order, and tracks the timeout of every session.
 *
 *   submission ──▶ zxid ──▶ transaction or error ──▶ proposed ──▶ acked by a quorum ──▶ committed
 *
 * A request is validated against the tree as all earlier proposals will leave it, whether they are committed or not.
 * Source: `PrepRequestProcessor`, `ProposalRequestProcessor`, `Leader.propose`, `Leader.tryToCommit`, `LeaderSessionTracker`.
 */
export class Broadcast {
  readonly #host: RoleHost;
  readonly #replication: Replication;
  /** A standalone server doesn't record proposals, acks and commits. */
  readonly #isReplicated: boolean;
  readonly #sessions: ReturnType<typeof sessionTracker>;
  /** The server that each session is connected to. */
  readonly #owners = new Map<string, string>();
  readonly #outstanding: ReturnType<typeof outstanding>;
  readonly #futureTree: OutstandingChanges;
  /** Uses wall-clock time, because that is what znodes are stamped with. */
  readonly #sweep: ReturnType<typeof containerSweep>;
  #lastZxid: number;
  #isCommitting = false;

  constructor(host: RoleHost, replication: Replication) {
    const { tree } = host.replica;
    this.#host = host;
    this.#replication = replication;
    this.#isReplicated = host.quorum > 1;
    this.#sessions = sessionTracker(host.tickTimeMs, host.tickPhaseMs);
    this.#outstanding = outstanding(host.quorum);
    this.#futureTree = outstandingChanges(tree);
    this.#sweep = containerSweep(tree, { startedMs: this.#wallMs(), everyMs: host.rules.containerCheckIntervalMs });
    this.#lastZxid = tree.lastZxid();
    // A new leader gives every session its full timeout again.
    for (const [session, timeoutMs] of host.sessions)
      this.#recordLease('renewed', this.#sessions.track(this.#localMs(), session, timeoutMs));
  }

  /** @param owner the server that the request came through. */
  submit(submission: Submission, owner: string): void {
    this.#propose(submission.session, this.#prepare(submission, owner), submission.asker, submission.ask);
  }

  acked(zxid: number, server: string): void {
    const acks = this.#outstanding.ack(zxid, server);
    if (acks !== undefined && this.#isReplicated)
      this.#host.record({ kind: 'ensemble', change: 'acked', zxid, server, acks });
    // A commit can lead to another ack, for example when the disk takes no time.
    if (this.#isCommitting) return;
    this.#isCommitting = true;
    for (let next = this.#outstanding.take(); next; next = this.#outstanding.take()) this.#commit(next);
    this.#isCommitting = false;
  }

  touch(session: string, timeoutMs: number): void {
    const lease = this.#sessions.touch(this.#localMs(), session, timeoutMs);
    if (lease) this.#recordLease('touched', lease);
  }

  /** Moves a session to the server `owner`. @returns false if there is no such session. */
  resume(session: string, timeoutMs: number, owner: string): boolean {
    const lease = this.#sessions.touch(this.#localMs(), session, timeoutMs);
    if (!lease) return false;
    this.#owners.set(session, owner);
    this.#recordLease('resumed', lease);
    return true;
  }

  /** @returns why a session's request must not come through the server `owner`, if there is a reason. */
  check(session: string, owner: string): ErrorName | undefined {
    if (this.#sessions.stateOf(session) !== 'open') return 'SessionExpired';
    return (this.#owners.get(session) ?? owner) === owner ? undefined : 'SessionMoved';
  }

  pending(): readonly Proposal[] {
    return this.#outstanding.all();
  }

  /** The expiry times are in simulated time, not on the server's own clock. */
  leases(): Lease[] {
    const { when } = this.#host.clock;
    return Array.from(this.#sessions.leases(), ({ session, expiresMs }) => ({ session, expiresMs: when(expiresMs) }));
  }

  isBusy(): boolean {
    return this.pending().length > 0 || this.#sessions.leases().length > 0;
  }

  /** When the next session expires or the next container is removed. */
  nextDeadlineMs(): number | undefined {
    const { clock, nowMs } = this.#host;
    const expiryMs = this.#sessions.nextDeadlineMs();
    const sweepMs = this.#sweep.nextDeadlineMs();
    return sooner(
      expiryMs === undefined ? undefined : clock.when(expiryMs),
      sweepMs === undefined ? undefined : clock.when(sweepMs - (clock.wallMs(nowMs()) - this.#localMs())),
    );
  }

  /** Proposes closing the overdue sessions and removing the empty containers. */
  wake(): void {
    for (const session of this.#sessions.due(this.#localMs())) {
      if (this.#isReplicated) this.#host.record({ kind: 'ensemble', change: 'overdue', session });
      this.#propose(session, this.#closeSession(session));
    }
    for (const path of this.#sweep.due(this.#wallMs()))
      this.submit({ session: noSession, ask: { op: 'deleteContainer', path } }, '');
  }

  #prepare({ session, ask, auth = [] }: Submission, owner: string): Txn {
    this.#futureTree.settle(this.#host.replica.tree.lastZxid());
    if (ask.op === 'createSession') {
      this.#sessions.track(this.#localMs(), session, ask.timeoutMs);
      this.#owners.set(session, owner);
      return { type: 'createSession', timeoutMs: ask.timeoutMs };
    }
    if (ask.op === 'closeSession') return this.#closeSession(session);
    const context = { session, auth, rules: this.#host.rules };
    if (ask.op === 'deleteContainer') return prepare(ask, this.#futureTree, context);
    if (!isWrite(ask)) throw new Error(`${ask.op} is not a write`);
    const error = this.check(session, owner);
    return error ? { type: 'error', error } : prepare(ask, this.#futureTree, context);
  }

  #closeSession(session: string): Txn {
    this.#sessions.close(session);
    return { type: 'closeSession', paths: this.#futureTree.ephemeralsOf(session).keys() };
  }

  #propose(session: string, txn: Txn, asker?: Asker, request?: Submission['ask']): void {
    const zxid = ++this.#lastZxid;
    const header = { zxid, timeMs: this.#wallMs(), session };
    this.#futureTree.add(zxid, session, txn);
    const proposal: Proposal = asker ? { header, txn, asker } : { header, txn };
    if (request && namesVersions(request)) proposal.namesVersions = true;
    if (request && (txn.type === 'multi' ? txn.parts[0] : txn)?.type === 'error') proposal.rejected = request;
    this.#outstanding.add(proposal);
    if (this.#isReplicated) this.#host.record({ kind: 'ensemble', change: 'proposed', zxid, session, txn: txn.type });
    this.#replication.propose(proposal);
  }

  #commit(proposal: Proposal): void {
    const { zxid, session } = proposal.header;
    if (this.#isReplicated) this.#host.record({ kind: 'ensemble', change: 'committed', zxid });
    if (proposal.txn.type === 'createSession') {
      const lease = this.#sessions.leaseOf(session);
      if (lease) this.#recordLease('opened', lease);
    } else if (proposal.txn.type === 'closeSession') {
      const watches = [...(this.#host.replica.watchedPaths.get(session) ?? [])];
      const change = proposal.asker ? 'closed' : 'expired';
      this.#host.record({ kind: 'session', change, session, ...(watches.length > 0 && { watches }) });
      this.#sessions.remove(session);
      this.#owners.delete(session);
    }
    this.#replication.commit(proposal);
  }

  #recordLease(change: 'opened' | 'renewed' | 'touched' | 'resumed', { session, expiresMs }: Lease): void {
    this.#host.record({ kind: 'session', change, session, expiresMs: this.#host.clock.when(expiresMs) });
  }

  #localMs(): number {
    return this.#host.clock.at(this.#host.nowMs());
  }

  #wallMs(): number {
    return Math.floor(this.#host.clock.wallMs(this.#host.nowMs()));
  }
}

function namesVersions(request: Submission['ask']): boolean {
  const changes = (request.op === 'multi' ? request.ops : [request]).filter((part) => part.op === 'setData');
  return changes.length > 0 && changes.every(({ version }) => version !== -1);
}
