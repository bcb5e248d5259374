import type { Proposal, Submission } from '../changes/proposal.ts';

/**
 * The messages between the servers of an ensemble.
 *
 *   looking for a leader    vote, to all servers; those that have a leader reply with it
 *
 *   follower                                leader              Zab's phases
 *     followerInfo  ──────────────────────▶                     discovery: the leader picks an epoch that is
 *                   ◀──────────────────────  leaderInfo         greater than any that a quorum has accepted
 *     ackEpoch      ──────────────────────▶
 *                   ◀────────────  sync, newLeader              synchronization: the follower's log becomes the leader's
 *     ackLeader     ──────────────────────▶
 *                   ◀──────────────────────  upToDate           broadcast: both serve clients now
 *     submit        ──────────────────────▶
 *                   ◀──────────────────────  proposal
 *     ack           ──────────────────────▶
 *                   ◀──────────────────────  commit
 *     flush         ──────────────────────▶  flushed ─▶         a client's sync
 *     validate      ──────────────────────▶  validated ─▶       a client reconnects to its session
 *                   ◀──────────────────────  ping               every half tick
 *     pong          ──────────────────────▶                     with the sessions that were active
 *   hangUp, in either direction, closes the connection
 *
 * Source: `FastLeaderElection.Notification`, and the packet types of `Leader`.
 */
export type PeerMessage = VoteMessage | (LinkMessage & { link: string });

/** A candidate for leader, with the values that candidates are compared by. */
export interface Vote {
  leader: string;
  /** The last zxid in the log of that server. */
  zxid: number;
  /** The epoch of the last leader that it followed. */
  epoch: number;
}

export interface VoteMessage extends Vote {
  type: 'vote';
  /** Counts elections. Votes from an earlier round are ignored. */
  round: number;
  state: 'looking' | 'following' | 'leading';
}

/** Between a follower and its leader, on the connection that the follower has opened. */
export type LinkMessage = ToLeader | ToFollower | { type: 'hangUp' };

export type ToLeader =
  | { type: 'followerInfo'; acceptedEpoch: number }
  /** The end of its log. `counts` is false if it had already accepted this epoch, possibly from another leader. */
  | { type: 'ackEpoch'; epoch: number; zxid: number; counts: boolean }
  | { type: 'ackLeader' }
  | { type: 'ack'; zxid: number }
  | ({ type: 'submit' } & Submission)
  | { type: 'flush'; ticket: number }
  | { type: 'validate'; ticket: number; session: string; timeoutMs: number }
  | { type: 'pong'; touched: readonly { session: string; timeoutMs: number }[] };

export type ToFollower =
  /** This server isn't the leader, or isn't ready yet. */
  | { type: 'refused' }
  | { type: 'leaderInfo'; epoch: number }
  /** The follower drops its entries after `keep`, and appends `proposals`. */
  | { type: 'sync'; keep: number; proposals: readonly Proposal[] }
  | { type: 'newLeader'; epoch: number }
  /** Everything up to this zxid is committed. */
  | { type: 'upToDate'; zxid: number }
  | ({ type: 'proposal' } & Proposal)
  | { type: 'commit'; zxid: number }
  | { type: 'flushed'; ticket: number }
  | { type: 'validated'; ticket: number; valid: boolean }
  | { type: 'ping' };
