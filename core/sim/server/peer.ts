import type { ClientMessage } from '../../zk/messages.ts';
import { requestProcessor } from './request-processor.ts';
import { election } from '../quorum/election.ts';
import { followerRole } from '../quorum/following.ts';
import { leaderRole } from '../quorum/leading.ts';
import { localClock } from '../replica/local-clock.ts';
import { outbox, type PeerOutput } from './outbox.ts';
import type { PeerMessage, Vote } from '../quorum/peer-message.ts';
import type { Role, RoleSurroundings, LeaderlessReason } from '../quorum/role.ts';
import { statusOf } from '../quorum/status.ts';
import { sessionIds } from './session-ids.ts';
import { sooner } from '../time.ts';
import { standalone } from '../quorum/standalone.ts';
import { store } from '../quorum/store.ts';
import { uniformMs, type Draw } from './streams.ts';
import { defaultRules, type TreeRules } from '../changes/prepare.ts';
import type { Proposal } from '../changes/proposal.ts';

/** What makes one server of an ensemble different from another. */
export interface PeerSettings {
  name: string;
  /** From 1 to 127: the first byte of its session ids. */
  id: number;
  /** Everyone of the ensemble, by ascending id, itself included. */
  servers: readonly string[];
  tickTimeMs: number;
  /** How many ticks a follower may take to join. */
  initLimit: number;
  /** How many ticks either side may be silent after that. */
  syncLimit: number;
  fsyncMs: number;
  /** How long it takes, as a leader, to apply what it has committed; no time unless given. */
  applyMs?: readonly [number, number];
  /** When time began: it goes into session ids, so that a server that starts again does not give the same. */
  startedMs: number;
  /** The shortest and the longest session timeout that it grants; 2 and 20 ticks unless given. */
  timeoutsMs?: readonly [number, number];
  /** As far as they are not the usual ones. */
  rules?: Partial<TreeRules>;
  /** Who leads from the beginning; absent: nobody does, and everyone looks for a leader. */
  leader?: string;
  draw: Draw;
  /** Sees each transaction that it has applied, before clients are told of it. */
  applied?: (proposal: Proposal) => void;
}

/** The epoch that an ensemble is in when it leads from the beginning. It is the high half of a zxid, with a count in the low one. */
const firstEpoch = 1;

/** How long a server that has been elected takes until others can reach it as their leader. Measured: 5 to 15 ms. */
const openingMs = [5, 20] as const;

/**
 * One ZooKeeper server of an ensemble, or one alone: what clients and other servers say goes in, what it says to them
 * comes out, in the order in which it would go on the wire, and with it what only the server knows.
 *
 *   down ──start──▶ looking ──elected──▶ leading ──────┐
 *                      ▲    ──has found one──▶ following ┤
 *                      └───────── leader or quorum gone ─┘      any ──crash──▶ down
 *
 * While it looks it serves nobody: connected clients are hung up on. Source: `QuorumPeer.run`.
 */
export function peer(settings: PeerSettings) {
  const { name, servers, tickTimeMs } = settings;
  const many = servers.length > 1;
  // Epochs come from elections, so a lone server has none and counts from 0.
  const firstZxid = many && settings.leader !== undefined ? firstEpoch * 2 ** 32 : 0;
  const clock = localClock();
  const out = outbox(name);
  const { nowMs, record, tell } = out;
  let { fsyncMs } = settings;
  let nextSession = sessionIds(settings.id, settings.startedMs);
  let [tickets, links] = [0, 0];
  let isUp = true;
  let [isServing, servingSinceMs] = [false, 0];
  let leaving: LeaderlessReason | undefined;
  let role: Role | undefined;
  let vote: Vote = { leader: name, zxid: firstZxid, epoch: 0 };
  let voting = newElection();

  const kept = store({
    firstZxid,
    shared: many,
    fsyncMs: () => fsyncMs,
    written: (item) => role?.written(item),
    applying: (zxid) => many && record({ kind: 'ensemble', change: 'applied', zxid }),
    applied(proposal, came) {
      settings.applied?.(proposal);
      clients.settle(proposal, came);
    },
  });
  const { own, journal: log } = kept;

  const clients = requestProcessor({
    name,
    own,
    timeoutsMs: settings.timeoutsMs ?? [2 * tickTimeMs, 20 * tickTimeMs],
    nextSession: () => nextSession(),
    nextTicket: () => ++tickets,
    touch: (session, timeoutMs) => role?.touch(session, timeoutMs),
    check: (session) => role?.check(session),
    submit: (submission) => role?.submit(submission),
    waitsForDisk: () => !many && log.nextDeadlineMs() !== undefined,
    flush: (ticket) => role?.flush(ticket),
    validate: (ticket, session, timeoutMs) => role?.validate(ticket, session, timeoutMs),
    ...out,
  });

  function newElection() {
    return election({
      name,
      servers,
      tell,
      voted: ({ leader, zxid, epoch }, round) =>
        record({ kind: 'ensemble', change: 'voted', server: leader, zxid, epoch, round }),
      decided: take,
    });
  }

  const around: RoleSurroundings = {
    name,
    tickTimeMs,
    initLimit: settings.initLimit,
    syncLimit: settings.syncLimit,
    clock,
    rules: { ...defaultRules, ...settings.rules },
    quorum: Math.floor(servers.length / 2) + 1,
    serve(epoch) {
      isServing = true;
      servingSinceMs = nowMs();
      vote = { ...vote, epoch };
      if (many) record({ kind: 'ensemble', change: 'serving', epoch, zxid: own.tree.lastZxid() });
    },
    leave: (why) => void (leaving ??= why),
    flushed: (ticket) => clients.flushed(ticket),
    validated: (ticket, valid) => clients.validated(ticket, valid),
    ...out,
    ...kept,
  };

  /** Takes the place that an election has given it, or, when the run begins, the settings. */
  function take(decided: Vote, established = false): void {
    vote = decided;
    const { leader } = vote;
    const linkOf = (server: string) => ({ server, link: `${server}~0` });
    if (leader === name) {
      record({ kind: 'ensemble', change: 'leading' });
      const others = servers.filter((server) => server !== name).map(linkOf);
      const { draw, applyMs } = settings;
      const lagMs = () => (applyMs ? uniformMs(draw, applyMs) : 0);
      role = leaderRole(around, uniformMs(draw, openingMs), lagMs, established ? others : undefined);
    } else {
      record({ kind: 'ensemble', change: 'following', server: leader });
      role = followerRole(around, leader, () => `${name}~${++links}`, established ? linkOf(name).link : undefined);
    }
  }

  function look(why: LeaderlessReason): void {
    endRole();
    if (!many) return void (role = standalone(around));
    record({ kind: 'ensemble', change: 'looking', why });
    voting.begin(nowMs(), { leader: name, zxid: kept.seenZxid(), epoch: log.currentEpoch });
  }

  function endRole(): void {
    role?.end();
    role = undefined;
    isServing = false;
    clients.close();
  }

  function begin(): void {
    if (settings.leader === undefined) return look('started');
    [log.acceptedEpoch, log.currentEpoch] = [firstEpoch, firstEpoch];
    if (many) take({ leader: settings.leader, zxid: firstZxid, epoch: firstEpoch }, true);
    else role = standalone(around);
  }

  /** @returns what is put out while it acts, or finds that it has to look for a leader again. */
  function during(instantMs: number, act: () => void): PeerOutput[] {
    return out.during(instantMs, () => {
      act();
      for (let why = leaving; why; why = leaving) {
        leaving = undefined;
        look(why);
      }
    });
  }

  function heard(from: string, message: PeerMessage): void {
    if (message.type === 'vote') {
      if (!role) voting.heard(nowMs(), from, message);
      else if (message.state === 'looking')
        tell(from, voting.reply(vote, role.mode === 'leader' ? 'leading' : 'following'));
    } else if (message.type === 'followerInfo' && role?.mode !== 'leader') {
      tell(from, { type: 'refused', link: message.link });
    } else role?.heard(from, message);
  }

  begin();

  return {
    name,
    /** The process begins, with what its disk has kept. */
    start: (instantMs: number) =>
      during(instantMs, () => {
        isUp = true;
        nextSession = sessionIds(settings.id, settings.startedMs + instantMs);
        look('started');
      }),
    /** The process dies; its system closes the connections that it had. */
    crash: (instantMs: number) =>
      during(instantMs, () => {
        isUp = false;
        endRole();
        leaving = undefined;
        voting = newElection();
        log.crash(kept.appliedZxid());
      }),
    /** A client has opened a connection. */
    accepted: (instantMs: number, connection: string, address?: string) =>
      during(instantMs, () => isUp && clients.accept(connection, address)),
    /** A client message has arrived. A connection is known from its first message on. */
    receive: (instantMs: number, connection: string, message: ClientMessage) =>
      during(instantMs, () => {
        if (isServing) clients.receive(connection, message);
        else if (isUp) clients.disconnect(connection);
      }),
    /** Its TCP connection has ended. Ignores those that are unknown, or that we closed ourselves. */
    disconnected: (instantMs: number, connection: string) => during(instantMs, () => clients.forget(connection)),
    /** Another server's message has arrived. */
    heard: (instantMs: number, from: string, message: PeerMessage) =>
      during(instantMs, () => isUp && heard(from, message)),
    nextDeadlineMs(): number | undefined {
      if (out.isWaiting()) return 0;
      if (!isUp) return undefined;
      return sooner(role?.nextDeadlineMs(), sooner(voting.nextDeadlineMs(), log.nextDeadlineMs()));
    },
    wake: (instantMs: number) =>
      during(instantMs, () => {
        log.wake(instantMs);
        if (!role) voting.wake(instantMs);
        else role.wake();
      }),
    /** The process goes on after it had been stopped: sessions whose time is over end before it reads what they said meanwhile. */
    resume: (instantMs: number) => during(instantMs, () => role?.expire()),
    /** Ends a session as if it had not been heard from in time. A server that has no leader can't. */
    expire: (instantMs: number, session: string) =>
      // Nobody waits for the answer, as when its time is over.
      during(instantMs, () => role?.submit({ session, ask: { op: 'closeSession' } })),
    /** From now on its clock advances by `rate` for every millisecond, and its date is wrong by `offsetMs`. */
    setClock: (instantMs: number, rate: number, offsetMs: number) => clock.set(instantMs, rate, offsetMs),
    setDisk: (ms: number) => void (fsyncMs = ms),
    /** The last zxid of its log that its tree has. */
    appliedZxid: kept.appliedZxid,
    /** Every server has what is up to this zxid. */
    forget: (zxid: number) => log.forget(zxid),
    /** Whether it does nothing by itself but go on as it is. */
    isQuiet: () => !isUp || (isServing && kept.sessions.size === 0 && role?.isBusy() === false),
    status: () => statusOf(kept, isServing ? role : undefined, servingSinceMs),
  };
}
