import type { ClientMessage } from '../../../zk/messages.ts';
import { defaultRules, type TreeRules } from '../changes/prepare.ts';
import type { Proposal } from '../changes/proposal.ts';
import { Election } from '../quorum/election.ts';
import { FollowerRole } from '../quorum/following.ts';
import { LeaderRole } from '../quorum/leading.ts';
import type { PeerMessage, Vote } from '../quorum/peer-message.ts';
import type { LeaderlessReason, Role, RoleHost } from '../quorum/role.ts';
import { standalone } from '../quorum/standalone.ts';
import { statusOf, type ServerStatus } from '../quorum/status.ts';
import { store, type Store } from '../quorum/store.ts';
import { localClock } from '../replica/local-clock.ts';
import type { WatchedPaths } from '../replica/replica.ts';
import { sooner } from '../time.ts';
import { outbox, type Outbox, type PeerOutput } from './outbox.ts';
import { RequestProcessor } from './request-processor.ts';
import { sessionIds } from './session-ids.ts';
import { uniformMs, type Draw } from './streams.ts';

interface PeerSettings extends Pick<RoleHost, 'name' | 'tickTimeMs' | 'tickPhaseMs' | 'initLimit' | 'syncLimit'> {
  /** From 1 to 127: the first byte of its session ids. */
  id: number;
  /** All servers, including this one, by ascending id. */
  servers: readonly string[];
  fsyncMs: number;
  /** How long a leader takes to apply a committed write. 0 by default. */
  applyMs?: readonly [number, number];
  /** The date at time 0. It goes into session ids, so that a restarted server doesn't reuse them. */
  startedMs: number;
  /** The shortest and the longest session timeout that it grants. 2 and 20 ticks by default. */
  timeoutsMs?: readonly [number, number];
  rules?: Partial<TreeRules>;
  /** The initial leader. Without one, the servers start with an election. */
  leader?: string;
  draw: Draw;
  /** Shared by all servers of an ensemble. */
  watchedPaths?: WatchedPaths;
  /** Called for each applied transaction, before clients are told. */
  applied?: (proposal: Proposal) => void;
}

/** The epoch of an ensemble that starts with a leader. A zxid has the epoch in its high half and a counter in the low. */
const firstEpoch = 1;

/** How long an elected leader takes to accept connections from followers. Measured: 5 to 15 ms. */
const openingMs = [5, 20] as const;

/**
 * One ZooKeeper server, standalone or in an ensemble. Each method returns the resulting messages, in wire order, and
 * the records of what happened inside.
 *
 *   down ──start──▶ looking ──elected──▶ leading ────────┐
 *                      ▲    ──found a leader──▶ following ┤
 *                      └───────── leader or quorum lost ──┘      any ──crash──▶ down
 *
 * While it is looking for a leader, it disconnects all clients. Source: `QuorumPeer.run`.
 */
export class Peer {
  readonly name: string;
  readonly clock = localClock();
  readonly store: Store;
  isUp = true;
  readonly #settings: PeerSettings;
  readonly #isReplicated: boolean;
  readonly #out: Outbox;
  readonly #clients: RequestProcessor;
  readonly #roleHost: RoleHost;
  #fsyncMs: number;
  #nextSession: () => string;
  #linkCount = 0;
  #isServing = false;
  #servingSinceMs = 0;
  /** Set when the role gives up. It takes effect once the current input has been handled. */
  #leaving: LeaderlessReason | undefined;
  #role: Role | undefined;
  #vote: Vote;
  #election: Election;

  constructor(settings: PeerSettings) {
    const { name, servers, tickTimeMs, leader } = settings;
    this.name = name;
    this.#settings = settings;
    this.#isReplicated = servers.length > 1;
    // Epochs come from elections, so a standalone server counts from 0.
    const firstZxid = this.#isReplicated && leader !== undefined ? firstEpoch * 2 ** 32 : 0;
    this.#out = outbox(name);
    this.#fsyncMs = settings.fsyncMs;
    this.#nextSession = sessionIds(settings.id, settings.startedMs);
    this.#vote = { leader: name, zxid: firstZxid, epoch: 0 };
    this.#election = this.#createElection();
    this.store = this.#createStore(firstZxid);
    this.#clients = new RequestProcessor({
      name,
      out: this.#out,
      replica: this.store.replica,
      timeoutsMs: settings.timeoutsMs ?? [2 * tickTimeMs, 20 * tickTimeMs],
      nextSession: () => this.#nextSession(),
      role: () => this.#role,
      waitsForDisk: () => !this.#isReplicated && this.store.journal.nextDeadlineMs() !== undefined,
    });
    this.#roleHost = this.#createRoleHost();

    if (leader === undefined) this.#lookForLeader('started');
    else {
      this.store.journal.acceptedEpoch = this.store.journal.currentEpoch = firstEpoch;
      if (this.#isReplicated) this.#assumeRole({ leader, zxid: firstZxid, epoch: firstEpoch }, true);
      else this.#role = standalone(this.#roleHost);
    }
  }

  /** Restarts the process from what is on its disk. */
  start(nowMs: number): PeerOutput[] {
    return this.#handle(nowMs, () => {
      this.isUp = true;
      this.#nextSession = sessionIds(this.#settings.id, this.#settings.startedMs + nowMs);
      this.#lookForLeader('started');
    });
  }

  crash(nowMs: number): PeerOutput[] {
    return this.#handle(nowMs, () => {
      this.isUp = false;
      this.#endRole();
      this.#leaving = undefined;
      this.#election = this.#createElection();
      this.store.journal.crash(this.store.appliedZxid());
    });
  }

  accepted(nowMs: number, connection: string, address?: string): PeerOutput[] {
    return this.#handle(nowMs, () => this.isUp && this.#clients.accept(connection, address));
  }

  /** Handles a client message. Calling `accepted` first is optional. */
  receive(nowMs: number, connection: string, message: ClientMessage): PeerOutput[] {
    return this.#handle(nowMs, () => {
      if (this.#isServing) this.#clients.receive(connection, message);
      else if (this.isUp) this.#clients.close(connection);
    });
  }

  disconnected(nowMs: number, connection: string): PeerOutput[] {
    return this.#handle(nowMs, () => this.#clients.forget(connection));
  }

  receiveFromPeer(nowMs: number, from: string, message: PeerMessage): PeerOutput[] {
    return this.#handle(nowMs, () => {
      const role = this.#role;
      // Also when the process is down: its operating system refuses the connection.
      if (message.type === 'followerInfo' && role?.mode !== 'leader')
        return this.#out.sendToPeer(from, { type: 'refused', link: message.link });
      if (message.type !== 'vote') role?.receive(from, message);
      else if (!role) this.#election.receive(nowMs, from, message);
      else if (message.state === 'looking')
        this.#out.sendToPeer(from, this.#election.reply(this.#vote, role.mode === 'leader' ? 'leading' : 'following'));
    });
  }

  nextDeadlineMs(): number | undefined {
    if (this.#out.hasStartupOutputs()) return 0;
    if (!this.isUp) return undefined;
    const diskMs = this.store.journal.nextDeadlineMs();
    return sooner(this.#role?.nextDeadlineMs(), sooner(this.#election.nextDeadlineMs(), diskMs));
  }

  wake(nowMs: number): PeerOutput[] {
    return this.#handle(nowMs, () => {
      this.store.journal.wake(nowMs);
      if (this.#role) this.#role.wake();
      else this.#election.wake(nowMs);
    });
  }

  /** After a pause, overdue sessions expire before the server reads the heartbeats that arrived meanwhile. */
  resume(nowMs: number): PeerOutput[] {
    return this.#handle(nowMs, () => this.#role?.expire());
  }

  /** Ends a session as if it had timed out, so no client gets a reply. Needs a leader. */
  expire(nowMs: number, session: string): PeerOutput[] {
    return this.#handle(nowMs, () => this.#role?.submit({ session, ask: { op: 'closeSession' } }));
  }

  setDisk(fsyncMs = this.#settings.fsyncMs): void {
    this.#fsyncMs = fsyncMs;
  }

  isLeading(): boolean {
    return this.#isServing && this.#role?.mode !== 'follower';
  }

  /** Whether it has nothing to do but exchange heartbeats. */
  isQuiet(): boolean {
    return !this.isUp || (this.#isServing && this.store.sessions.size === 0 && this.#role?.isBusy() === false);
  }

  status(): ServerStatus {
    return statusOf(this.store, this.#isServing ? this.#role : undefined, this.#servingSinceMs);
  }

  #handle(nowMs: number, action: () => void): PeerOutput[] {
    return this.#out.collect(nowMs, () => {
      action();
      for (let why = this.#leaving; why; why = this.#leaving) {
        this.#leaving = undefined;
        this.#lookForLeader(why);
      }
    });
  }

  #lookForLeader(why: LeaderlessReason): void {
    this.#endRole();
    if (!this.#isReplicated) return void (this.#role = standalone(this.#roleHost));
    this.#out.record({ kind: 'ensemble', change: 'looking', why });
    const vote = { leader: this.name, zxid: this.store.seenZxid(), epoch: this.store.journal.currentEpoch };
    this.#election.begin(this.#out.nowMs(), vote);
  }

  /** @param established whether to skip discovery and synchronization, for a run that starts with a leader. */
  #assumeRole(vote: Vote, established = false): void {
    const { name, servers, draw, applyMs } = this.#settings;
    const firstLink = (server: string) => ({ server, link: `${server}~0` });
    this.#vote = vote;
    if (vote.leader === name) {
      this.#out.record({ kind: 'ensemble', change: 'leading' });
      const followers = established ? servers.filter((server) => server !== name).map(firstLink) : undefined;
      const lagMs = () => (applyMs ? uniformMs(draw, applyMs) : 0);
      this.#role = new LeaderRole(this.#roleHost, uniformMs(draw, openingMs), lagMs, followers);
    } else {
      this.#out.record({ kind: 'ensemble', change: 'following', server: vote.leader });
      const nextLink = () => `${name}~${++this.#linkCount}`;
      const link = established ? firstLink(name).link : undefined;
      this.#role = new FollowerRole(this.#roleHost, vote.leader, nextLink, link);
    }
  }

  #endRole(): void {
    this.#role?.end();
    this.#role = undefined;
    this.#isServing = false;
    this.#clients.closeAll();
  }

  #createElection(): Election {
    return new Election(this.name, this.#settings.servers, this.#out, (vote) => this.#assumeRole(vote));
  }

  #createStore(firstZxid: number): Store {
    return store({
      firstZxid,
      watchedPaths: this.#settings.watchedPaths,
      shared: this.#isReplicated,
      fsyncMs: () => this.#fsyncMs,
      written: (item) => this.#role?.written(item),
      applying: (zxid) => this.#isReplicated && this.#out.record({ kind: 'ensemble', change: 'applied', zxid }),
      applied: (proposal, outcome) => {
        this.#settings.applied?.(proposal);
        this.#clients.applied(proposal, outcome);
      },
    });
  }

  #createRoleHost(): RoleHost {
    const { name, servers, tickTimeMs, tickPhaseMs, initLimit, syncLimit, rules } = this.#settings;
    const { nowMs, record, sendToPeer } = this.#out;
    return {
      name,
      tickTimeMs,
      tickPhaseMs,
      initLimit,
      syncLimit,
      nowMs,
      record,
      sendToPeer,
      clock: this.clock,
      rules: { ...defaultRules, ...rules },
      quorum: Math.floor(servers.length / 2) + 1,
      serve: (epoch) => {
        this.#isServing = true;
        this.#servingSinceMs = nowMs();
        this.#vote = { ...this.#vote, epoch };
        const zxid = this.store.replica.tree.lastZxid();
        if (this.#isReplicated) record({ kind: 'ensemble', change: 'serving', epoch, zxid });
      },
      leave: (why) => void (this.#leaving ??= why),
      flushed: (ticket) => this.#clients.flushed(ticket),
      validated: (ticket, valid) => this.#clients.validated(ticket, valid),
      ...this.store,
    };
  }
}
