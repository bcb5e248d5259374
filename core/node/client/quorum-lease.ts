/**
 * How long the ensemble's leader will keep a session, as far as a client can prove it.
 *
 * A follower answers pings and reads by itself, and reports its active sessions only when the leader pings it. A committed
 * write shows that a leader with a quorum still had the session, but doesn't renew it. It does show that the follower's
 * earlier reports arrived, because they share its connection. So a commit proves a renewal by an *earlier* message:
 *
 *     message ─── the leader's ping ─── write ─── commit
 *     ├────────────────── one session timeout ──────────────────┤
 *
 * Counting from the write itself is unsound, and so is a `sync`, which a replaced leader answers (ZOOKEEPER-1675).
 *
 * Limitation: this assumes that one of the leader's pings reached the follower between the message and the write. A slow
 * commit makes us distrust that, but a delayed ping followed by a precisely timed cut goes unnoticed.
 *
 * Source: `Learner.ping`, `LeaderZooKeeperServer.submitLearnerRequest` and `PrepRequestProcessor` of Apache ZooKeeper 3.8.
 */

import type { ErrorName } from '../../zk/errors.ts';
import { noSession } from '../../zk/messages.ts';
import type { ClientMessage, ConnectResponse, Op, Reply, RequestMessage } from '../../zk/messages.ts';
import { isProbe } from '../../zk/probe.ts';
import type { Clock } from '../wire/clock.ts';
import { elapsedMs, type LeaseTime } from './lease.ts';

/** Shares of the session timeout. */
const shares = {
  /** With stock limits, the leader's pings are at most this far apart. Counted from an answer: a message may arrive late. */
  leaderPing: 1 / 4,
  /** The same with a margin, counted from a message's sending. */
  report: 0.3,
  /** Between two commits. */
  probeInterval: 1 / 3,
  /** A probe goes out earlier if only this much of the lease is left. */
  reserve: 1 / 4,
  /** A commit that takes longer may have been stuck on a slow link, together with the leader's pings. */
  roundTrip: 1 / 12,
  /** Between two probes, when they fail to extend the lease. */
  probePause: 1 / 12,
  /** For that pause and one round trip. */
  slack: 1 / 8,
  /** Of messages that are closer together, only the first is timed. */
  resolution: 1 / 50,
};

const writeOps: ReadonlySet<Op> = new Set(['create', 'create2', 'createTTL', 'delete', 'setData']);

/** What was sent on one connection. A commit says nothing about messages on another. */
interface Connection {
  handshake: LeaseTime;
  isResumed: boolean;
  sent: number;
  answered: number;
  /** The latest message that the server has had time to report. It reports a handshake at once. */
  reported: LeaseTime;
  /** The messages since then. `place` counts from 1. `reportedMs` is an estimate until the message is answered. */
  unreported: (LeaseTime & { place: number; reportedMs: number })[];
  /** The latest message whose report has certainly been sent: a later commit has arrived, and so have the pings before it. */
  certain: LeaseTime;
  /** Unanswered writes by xid, each with those two messages as of its sending. */
  writes: Map<number, { sentMs: number; reported: LeaseTime; certain: LeaseTime }>;
  probe?: { xid: number; sentMs: number };
}

export class QuorumLease {
  readonly #now: Clock;
  readonly #timeOfDay: Clock;
  #connection: Connection;
  #timeoutMs = 0;
  /** When we sent the latest message that is known to have renewed the session. */
  #proven: LeaseTime | undefined;
  /** When we sent the latest write that was committed. */
  #committedMs = 0;

  constructor(now: Clock, timeOfDay: Clock = Date.now) {
    this.#now = now;
    this.#timeOfDay = timeOfDay;
    this.#connection = newConnection(this.#readClocks(), false);
  }

  sent(message: ClientMessage): void {
    if (message.type === 'request') this.#sentRequest(message);
    else this.#connection = newConnection(this.#readClocks(), message.sessionId !== noSession);
  }

  /** Opening a session is a commit. Resuming one isn't: a replaced leader allows that too. */
  connected({ timeoutMs }: ConnectResponse): void {
    const { handshake, isResumed } = this.#connection;
    if (timeoutMs !== this.#timeoutMs) this.#proven = undefined;
    this.#timeoutMs = timeoutMs;
    if (isResumed) return;
    this.#proven = handshake;
    this.#committedMs = handshake.steadyMs;
  }

  answered(reply: Reply): void {
    const { writes, unreported } = this.#connection;
    const write = writes.get(reply.xid);
    const answered = ++this.#connection.answered;
    const timed = unreported.findLast(({ place }) => place <= answered);
    if (timed?.place === answered) timed.reportedMs = Math.max(timed.reportedMs, this.#now() + this.#ms('leaderPing'));
    if (!write) return;
    writes.delete(reply.xid);
    if ((this.answersProbe(reply) ? probeErrorIn(reply) : reply.error) !== null) return;
    // While pings are held up, the session can expire between a commit and its arrival here.
    const isInTime = this.#now() - write.sentMs <= this.#ms('roundTrip') || this.leftMs() > 0;
    this.#proven = isInTime ? write.reported : write.certain;
    this.#connection.certain = write.reported;
    this.#committedMs = write.sentMs;
  }

  answersProbe({ xid }: Reply): boolean {
    return xid === this.#connection.probe?.xid;
  }

  /** Zero or less if the session may have expired. */
  leftMs(): number {
    return this.#proven ? this.#timeoutMs - elapsedMs(this.#proven, this.#now, this.#timeOfDay) : 0;
  }

  /** Whether a probe can extend the lease before it ends. After a long silence, that takes two messages some time apart. */
  canBeExtended(): boolean {
    return this.leftMs() > this.#nextReportInMs() + this.#ms('slack');
  }

  /** Zero or less if a probe is due, and infinite while one is unanswered. */
  nextProbeInMs(): number {
    const { probe, writes } = this.#connection;
    if (probe && writes.has(probe.xid)) return Infinity;
    const nowMs = this.#now();
    const dueInMs = Math.min(
      this.#committedMs + this.#ms('probeInterval') - nowMs,
      this.leftMs() - this.#ms('reserve'),
    );
    if (!probe) return dueInMs;
    return Math.max(dueInMs, this.#nextReportInMs(), probe.sentMs + this.#ms('probePause') - nowMs);
  }

  /** Until a commit would prove more than the last one. */
  #nextReportInMs(): number {
    const { reported, unreported } = this.#connection;
    if (reported !== this.#proven || !unreported[0]) return 0;
    return Math.max(0, unreported[0].reportedMs - this.#now());
  }

  #sentRequest({ xid, request }: RequestMessage): void {
    const connection = this.#connection;
    const { unreported, answered } = connection;
    const sentMs = this.#now();
    const place = ++connection.sent;
    while (unreported[0] && unreported[0].place <= answered && unreported[0].reportedMs <= sentMs)
      connection.reported = unreported.shift()!;
    if (sentMs - (unreported.at(-1) ?? connection.reported).steadyMs >= this.#ms('resolution'))
      unreported.push({ place, reportedMs: sentMs + this.#ms('report'), ...this.#readClocks() });
    if (isProbe(request)) connection.probe = { xid, sentMs };
    else if (!writeOps.has(request.op)) return;
    connection.writes.set(xid, { sentMs, reported: connection.reported, certain: connection.certain });
  }

  #ms(share: keyof typeof shares): number {
    return shares[share] * this.#timeoutMs;
  }

  #readClocks(): LeaseTime {
    return { steadyMs: this.#now(), dayMs: this.#timeOfDay() };
  }
}

function newConnection(handshake: LeaseTime, isResumed: boolean): Connection {
  return {
    handshake,
    isResumed,
    sent: 0,
    answered: 0,
    reported: handshake,
    certain: handshake,
    unreported: [],
    writes: new Map(),
  };
}

/** @returns null if the probe was committed. The leader checks the session before the znode, and commits a refusal too. */
export function probeErrorIn(reply: Reply): ErrorName | null {
  const error = checkErrorIn(reply);
  return error === undefined || error === 'NoAuth' || error === 'NoNode' ? reply.error : error;
}

/** @returns why the probe's only operation failed, if it did. */
export function checkErrorIn({ body }: Reply): ErrorName | null | undefined {
  const result = body?.op === 'multi' ? body.results[0] : undefined;
  return result?.op === 'error' ? result.error : undefined;
}
