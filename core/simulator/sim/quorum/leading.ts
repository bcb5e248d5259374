import { noSession } from '../../../zk/messages.ts';
import { proposalBytes, type Proposal, type Submission } from '../changes/proposal.ts';
import { Broadcast } from '../replica/broadcast.ts';
import { later } from '../time.ts';
import { followerLinks, type FollowerLink } from './follower-links.ts';
import type { JournalItem } from './journal.ts';
import type { ToLeader } from './peer-message.ts';
import type { LeaderStats, Linked, Role, RoleHost } from './role.ts';

type Phase = 'opening' | 'discovering' | 'agreeing' | 'synchronizing' | 'serving';

/**
 * A leader establishes a new epoch with a quorum of followers, brings their logs in line with its own, and then serves
 * until it loses the quorum.
 *
 *   opening ──▶ discovering ──epochs of a quorum──▶ agreeing ──logs of a quorum──▶ synchronizing
 *                                                 ──quorum synced──▶ serving ──no quorum at a tick──▶ (looking)
 *
 * Source: `Leader.lead`, `LearnerHandler`.
 */
export class LeaderRole implements Role {
  readonly mode = 'leader';
  readonly #host: RoleHost;
  readonly #links: ReturnType<typeof followerLinks>;
  readonly #applier: ReturnType<typeof delayedApplier>;
  /** Where its log ended when it was elected. */
  readonly #elected: { epoch: number; zxid: number };
  #phase: Phase = 'opening';
  #phaseEndsMs: number;
  #epoch = 0;
  #isEpochOnDisk = false;
  /** Set once it serves. */
  #broadcast: Broadcast | undefined;
  /** Followers' syncs that wait for a commit. */
  #flushes: { zxid: number; server: string; ticket: number }[] = [];
  #committedZxid = 0;
  #proposalBytes = { last: -1, min: -1, max: -1 };
  #halfTicks = 0;
  #nextPingMs = 0;

  /**
   * @param openingMs how long it takes to accept connections.
   * @param lagMs how long it takes to apply a write after it has sent the commit.
   * @param established the followers that it already leads.
   */
  constructor(
    host: RoleHost,
    openingMs: number,
    lagMs: () => number,
    established?: readonly Pick<FollowerLink, 'server' | 'link'>[],
  ) {
    this.#host = host;
    this.#links = followerLinks(host, () => Math.floor(this.#halfTicks / 2));
    this.#applier = delayedApplier(host, lagMs);
    this.#elected = { epoch: host.journal.currentEpoch, zxid: host.journal.lastZxid() };
    this.#phaseEndsMs = later(host.nowMs(), openingMs);
    if (!established) return;
    for (const { server, link } of established) this.#links.add(host.nowMs(), server, link, 0).phase = 'synced';
    this.#epoch = host.journal.currentEpoch;
    this.#startServing();
  }

  receive(from: string, message: Linked): void {
    if (message.type === 'followerInfo') return this.#addFollower(from, message.link, message.acceptedEpoch);
    const link = this.#links.touch(this.#host.nowMs(), from, message.link);
    if (link && message.type === 'hangUp') this.#links.remove(link);
    else if (link) this.#receiveOn(link, message as ToLeader);
  }

  written(item: JournalItem): void {
    if ('proposal' in item) {
      const { zxid } = item.proposal.header;
      this.#host.record({ kind: 'ensemble', change: 'logged', zxid });
      return this.#broadcast?.acked(zxid, this.#host.name);
    }
    this.#isEpochOnDisk ||= item.epoch === this.#epoch;
    this.#tryToServe();
  }

  nextDeadlineMs(): number {
    return Math.min(
      this.#phase === 'serving' ? this.#nextPingMs : this.#phaseEndsMs,
      this.#broadcast?.nextDeadlineMs() ?? Infinity,
      this.#links.nextDeadlineMs() ?? Infinity,
      this.#applier.nextDeadlineMs() ?? Infinity,
    );
  }

  wake(): void {
    const nowMs = this.#host.nowMs();
    this.#links.wake(nowMs);
    if (this.#phase === 'serving') {
      this.#applier.wake();
      if (this.#nextPingMs <= nowMs) this.#ping();
      this.#broadcast?.wake();
    } else if (this.#phaseEndsMs <= nowMs) {
      if (this.#phase !== 'opening') return this.#host.leave('quorumAbsent');
      this.#enter('discovering');
      this.#tryToProposeEpoch();
    }
  }

  end = () => this.#links.all().forEach((link) => this.#links.send(link, { type: 'hangUp' }));
  touch = (session: string, timeoutMs: number) => this.#broadcast?.touch(session, timeoutMs);
  expire = () => this.#broadcast?.wake();
  check = (session: string) => this.#broadcast?.check(session, this.#host.name);
  submit = (submission: Submission) => this.#broadcast?.submit(submission, this.#host.name);
  flush = (ticket: number) => this.#host.flushed(ticket);
  validate = (ticket: number, session: string, timeoutMs: number) =>
    this.#host.validated(ticket, this.#broadcast?.resume(session, timeoutMs, this.#host.name) ?? false);
  leases = () => this.#broadcast?.leases() ?? [];
  isBusy = () => (this.#broadcast?.isBusy() ?? true) || this.#applier.nextDeadlineMs() !== undefined;

  stats(): LeaderStats {
    return {
      learners: this.#links.all().length,
      synced: this.#links.inPhase('synced').length,
      pendingSyncs: this.#flushes.length,
      proposalBytes: this.#proposalBytes,
    };
  }

  #receiveOn(link: FollowerLink, message: ToLeader): void {
    switch (message.type) {
      case 'ackEpoch':
        return this.#epochAcked(link, message);
      case 'ackLeader':
        link.phase = 'synced';
        if (this.#phase !== 'serving') return this.#tryToServe();
        return this.#links.send(link, { type: 'upToDate', zxid: this.#committedZxid });
      case 'ack':
        if (link.unacked && link.unacked.zxid <= message.zxid) link.unacked = undefined;
        return this.#broadcast?.acked(message.zxid, link.server);
      case 'submit':
        return this.#broadcast?.submit(message, link.server);
      case 'flush': {
        const last = this.#broadcast?.pending().at(-1);
        if (!last) return this.#sendFlushed(link.server, message.ticket);
        return void this.#flushes.push({ zxid: last.header.zxid, server: link.server, ticket: message.ticket });
      }
      case 'validate': {
        const valid = this.#broadcast?.resume(message.session, message.timeoutMs, link.server) ?? false;
        return this.#links.send(link, { type: 'validated', ticket: message.ticket, valid });
      }
      case 'pong':
        for (const { session, timeoutMs } of message.touched) this.touch(session, timeoutMs);
        return;
      default:
    }
  }

  #addFollower(server: string, name: string, acceptedEpoch: number): void {
    const epoch = this.#epoch;
    if (this.#phase === 'opening') return this.#host.sendToPeer(server, { type: 'refused', link: name });
    // It accepted a later epoch that was never established, so it can't follow us. ZooKeeper would reject it forever.
    // We step down instead, so that the next leader picks a still later epoch.
    if (epoch > 0 && acceptedEpoch > epoch) return this.#host.leave('outdated');
    const link = this.#links.add(this.#host.nowMs(), server, name, acceptedEpoch);
    if (epoch > 0) this.#links.send(link, { type: 'leaderInfo', epoch });
    else this.#tryToProposeEpoch();
  }

  /** Once a quorum has reported its accepted epochs, proposes the next one. */
  #tryToProposeEpoch(): void {
    const { journal, record } = this.#host;
    const links = this.#links.all();
    if (this.#phase !== 'discovering' || !this.#hasQuorum(links.length)) return;
    const epoch = Math.max(journal.acceptedEpoch, ...links.map(({ acceptedEpoch }) => acceptedEpoch)) + 1;
    this.#epoch = journal.acceptedEpoch = epoch;
    record({ kind: 'ensemble', change: 'epochAccepted', epoch });
    this.#enter('agreeing');
    for (const link of links) this.#links.send(link, { type: 'leaderInfo', epoch });
  }

  #epochAcked(link: FollowerLink, { epoch, zxid, counts }: Extract<ToLeader, { type: 'ackEpoch' }>): void {
    const isAhead = epoch > this.#elected.epoch || (epoch === this.#elected.epoch && zxid > this.#elected.zxid);
    // Its extra entries may be committed, and following us would lose them. After this phase we know that they aren't.
    if (this.#phase === 'agreeing' && counts && isAhead) return this.#host.leave('outdated');
    [link.phase, link.zxid, link.counts] = ['epochAcked', zxid, counts];
    if (this.#phase !== 'agreeing') return this.#syncFollower(link);
    if (!this.#hasQuorum(this.#links.inPhase('epochAcked').filter((acked) => acked.counts).length)) return;
    this.#enter('synchronizing');
    this.#host.journal.write(this.#host.nowMs(), { epoch: this.#epoch });
    for (const acked of this.#links.inPhase('epochAcked')) this.#syncFollower(acked);
  }

  /** Has a follower drop the entries that we don't have, and sends it those that it lacks. */
  #syncFollower(link: FollowerLink): void {
    const { journal, record } = this.#host;
    const { send } = this.#links;
    const keep = journal.floor(link.zxid);
    const proposals = journal.after(keep);
    const committed = proposals.filter(({ header }) => this.#phase !== 'serving' || header.zxid <= this.#committedZxid);
    record({ kind: 'ensemble', change: 'synced', server: link.server, zxid: keep });
    send(link, { type: 'sync', keep, proposals: committed });
    send(link, { type: 'newLeader', epoch: this.#epoch });
    for (const proposal of proposals.slice(committed.length)) send(link, { type: 'proposal', ...proposal });
    link.phase = 'syncing';
  }

  #tryToServe(): void {
    const synced = this.#links.inPhase('synced');
    if (this.#phase !== 'synchronizing' || !this.#isEpochOnDisk || !this.#hasQuorum(synced.length)) return;
    this.#host.applyUpTo(this.#host.journal.lastZxid());
    this.#startServing();
    for (const link of synced) this.#links.send(link, { type: 'upToDate', zxid: this.#committedZxid });
  }

  #startServing(): void {
    const host = this.#host;
    this.#enter('serving');
    this.#committedZxid = host.appliedZxid();
    // The leader's last zxid jumps to the start of the new epoch, although no transaction has that zxid.
    const zxid = this.#epoch * 2 ** 32;
    if (zxid > host.replica.tree.lastZxid())
      host.replica.apply({ zxid, timeMs: 0, session: noSession }, { type: 'error', error: null });
    host.serve(this.#epoch);
    this.#nextPingMs = later(host.nowMs(), host.tickTimeMs / 2);
    this.#broadcast = new Broadcast(host, {
      propose: (proposal) => this.#propose(proposal),
      commit: ({ header }) => this.#commit(header.zxid),
    });
  }

  #propose(proposal: Proposal): void {
    const { header, txn, asker } = proposal;
    const nowMs = this.#host.nowMs();
    for (const link of this.#links.inPhase('syncing', 'synced')) {
      this.#links.send(link, { type: 'proposal', header, txn, ...(asker && { asker }) });
      if (link.phase === 'synced') link.unacked ??= { zxid: header.zxid, sinceMs: nowMs };
    }
    const last = proposalBytes(txn);
    const { min, max } = this.#proposalBytes;
    this.#proposalBytes = { last, min: min === -1 ? last : Math.min(min, last), max: Math.max(max, last) };
    this.#host.journal.write(nowMs, { proposal });
  }

  #commit(zxid: number): void {
    this.#links.broadcast({ type: 'commit', zxid });
    this.#committedZxid = zxid;
    this.#applier.committed(zxid);
    const due = this.#flushes.filter((flush) => flush.zxid <= zxid);
    this.#flushes = this.#flushes.filter((flush) => flush.zxid > zxid);
    for (const { server, ticket } of due) this.#sendFlushed(server, ticket);
  }

  #sendFlushed(server: string, ticket: number): void {
    for (const link of this.#links.inPhase('synced'))
      if (link.server === server) this.#links.send(link, { type: 'flushed', ticket });
  }

  /** Pings the followers every half tick, and checks the quorum every whole tick. */
  #ping(): void {
    this.#nextPingMs = later(this.#host.nowMs(), this.#host.tickTimeMs / 2);
    if (++this.#halfTicks % 2 === 0 && !this.#hasQuorum(this.#links.countAlive())) this.#host.leave('quorumLost');
    else this.#links.broadcast({ type: 'ping' });
  }

  #enter(phase: Phase): void {
    this.#phase = phase;
    this.#phaseEndsMs = later(this.#host.nowMs(), this.#host.initLimit * this.#host.tickTimeMs);
  }

  #hasQuorum(followers: number): boolean {
    return followers + 1 >= this.#host.quorum;
  }
}

/** Applies committed writes in order, each after a delay of `lagMs()`. */
function delayedApplier({ nowMs, applyUpTo }: RoleHost, lagMs: () => number) {
  let waiting: { zxid: number; dueMs: number }[] = [];

  function wake(): void {
    const due = waiting.filter(({ dueMs }) => dueMs <= nowMs());
    waiting = waiting.slice(due.length);
    for (const { zxid } of due) applyUpTo(zxid);
  }

  return {
    committed(zxid: number): void {
      waiting.push({ zxid, dueMs: Math.max(later(nowMs(), lagMs()), waiting.at(-1)?.dueMs ?? 0) });
      wake();
    },
    nextDeadlineMs: () => waiting[0]?.dueMs,
    wake,
  };
}
