import type { Outbox } from '../server/outbox.ts';
import { later } from '../time.ts';
import type { Vote, VoteMessage } from './peer-message.ts';

/** How long a server waits for a better candidate once a quorum agrees. Source: `FastLeaderElection.finalizeWait`. */
const finalizeWaitMs = 200;
/** Source: `FastLeaderElection.maxNotificationInterval`. */
const maxResendWaitMs = 60_000;

/**
 * Leader election. Each server votes for itself, then switches to the best candidate it hears of: the highest epoch,
 * then the highest zxid, then the highest id. Once a quorum agrees, it waits briefly for a better candidate and
 * decides. Unanswered votes are resent with exponential backoff.
 *
 * Source: `FastLeaderElection`.
 */
export class Election {
  readonly #name: string;
  readonly #servers: readonly string[];
  readonly #out: Outbox;
  readonly #onDecided: (vote: Vote) => void;
  readonly #thisRound = new Map<string, VoteMessage>();
  /** The votes of servers that already lead or follow. */
  readonly #settled = new Map<string, VoteMessage>();
  #round = 0;
  #ownVote: Vote | undefined;
  /** Undefined when no election is in progress. */
  #candidate: Vote | undefined;
  #decideMs: number | undefined;
  #resendMs = 0;
  #resendWaitMs = 0;

  /** @param servers all voters, by ascending id. */
  constructor(name: string, servers: readonly string[], out: Outbox, onDecided: (vote: Vote) => void) {
    this.#name = name;
    this.#servers = servers;
    this.#out = out;
    this.#onDecided = onDecided;
  }

  begin(nowMs: number, ownVote: Vote): void {
    this.#round++;
    this.#ownVote = ownVote;
    this.#thisRound.clear();
    this.#settled.clear();
    this.#resendWaitMs = finalizeWaitMs;
    this.#resendMs = later(nowMs, finalizeWaitMs);
    this.#voteFor(ownVote);
  }

  receive(nowMs: number, from: string, vote: VoteMessage): void {
    if (!this.#candidate) return;
    if (vote.state === 'looking') this.#receiveLooking(nowMs, from, vote);
    else this.#receiveSettled(from, vote);
  }

  reply({ leader, zxid, epoch }: Vote, state: VoteMessage['state']): VoteMessage {
    return { type: 'vote', leader, zxid, epoch, round: this.#round, state };
  }

  nextDeadlineMs(): number | undefined {
    return this.#candidate && Math.min(this.#decideMs ?? Infinity, this.#resendMs);
  }

  wake(nowMs: number): void {
    if (this.#candidate && this.#decideMs !== undefined && this.#decideMs <= nowMs) this.#decide(this.#candidate);
    if (!this.#candidate || this.#resendMs > nowMs) return;
    this.#resendWaitMs = Math.min(2 * this.#resendWaitMs, maxResendWaitMs);
    this.#resendMs = later(nowMs, this.#resendWaitMs);
    if (this.#decideMs === undefined) this.#broadcast();
  }

  #receiveLooking(nowMs: number, from: string, vote: VoteMessage): void {
    if (vote.round < this.#round) return this.#out.sendToPeer(from, this.#currentVote());
    if (vote.round > this.#round) {
      this.#round = vote.round;
      this.#thisRound.clear();
      this.#voteFor(this.#isBetter(vote, this.#ownVote!) ? vote : this.#ownVote!);
    } else if (this.#isBetter(vote, this.#candidate!)) this.#voteFor(vote);
    this.#thisRound.set(from, vote);
    if (this.#hasQuorum(this.#currentVote(), this.#thisRound)) this.#decideMs = later(nowMs, finalizeWaitMs);
  }

  #receiveSettled(from: string, vote: VoteMessage): void {
    this.#settled.set(from, vote);
    const isThisRound = vote.round === this.#round;
    if (isThisRound) this.#thisRound.set(from, vote);
    // Votes for a leader count only if that server itself claims to lead.
    const isLeading = vote.leader === this.#name ? isThisRound : this.#settled.get(vote.leader)?.state === 'leading';
    if (!isLeading) return;
    if ((isThisRound && this.#hasQuorum(vote, this.#thisRound)) || this.#hasQuorum(vote, this.#settled)) {
      this.#round = vote.round;
      this.#decide(vote);
    }
  }

  #voteFor(candidate: Vote): void {
    const { leader, zxid, epoch } = candidate;
    this.#candidate = candidate;
    this.#decideMs = undefined;
    this.#thisRound.set(this.#name, this.#currentVote());
    this.#out.record({ kind: 'ensemble', change: 'voted', server: leader, zxid, epoch, round: this.#round });
    this.#broadcast();
  }

  #currentVote(): VoteMessage {
    return this.reply(this.#candidate!, 'looking');
  }

  #broadcast(): void {
    for (const server of this.#servers) if (server !== this.#name) this.#out.sendToPeer(server, this.#currentVote());
  }

  #decide({ leader, zxid, epoch }: Vote): void {
    this.#candidate = undefined;
    this.#decideMs = undefined;
    this.#onDecided({ leader, zxid, epoch });
  }

  #isBetter(a: Vote, b: Vote): boolean {
    if (a.epoch !== b.epoch) return a.epoch > b.epoch;
    if (a.zxid !== b.zxid) return a.zxid > b.zxid;
    return this.#servers.indexOf(a.leader) > this.#servers.indexOf(b.leader);
  }

  #hasQuorum(vote: VoteMessage, votes: ReadonlyMap<string, VoteMessage>): boolean {
    return [...votes.values()].filter((cast) => agree(cast, vote)).length > this.#servers.length / 2;
  }
}

/** Between two servers that have both decided, zxid and round don't matter. Source: `Vote.equals`. */
function agree(a: VoteMessage, b: VoteMessage): boolean {
  const same = a.leader === b.leader && a.epoch === b.epoch;
  if (a.state !== 'looking' && b.state !== 'looking') return same;
  return same && a.zxid === b.zxid && a.round === b.round;
}
