import type { ErrorName } from '../../../zk/errors.ts';
import type { TreeRules } from '../changes/prepare.ts';
import type { Submission } from '../changes/proposal.ts';
import type { LocalClock } from '../replica/local-clock.ts';
import type { Lease } from '../replica/session-tracker.ts';
import type { RecordBody } from '../server/outbox.ts';
import type { JournalItem } from './journal.ts';
import type { LinkMessage } from './peer-message.ts';
import type { Store } from './store.ts';

/** The part of a server's behaviour that depends on whether it is a leader, a follower or standalone. */
export interface Role {
  mode: 'standalone' | 'leader' | 'follower';
  receive(from: string, message: Linked): void;
  /** An item has reached the disk. */
  written(item: JournalItem): void;
  nextDeadlineMs(): number | undefined;
  wake(): void;
  /** Closes its connections to other servers. */
  end(): void;
  /** Extends a session's lease. */
  touch(session: string, timeoutMs: number): void;
  /** Expires overdue sessions. Followers don't track sessions, and do nothing. */
  expire(): void;
  /** @returns why this server must not serve a session, if it knows a reason. */
  check(session: string): ErrorName | undefined;
  submit(submission: Submission): void;
  /** Starts a sync, which ends in `RoleHost.flushed`. */
  flush(ticket: number): void;
  /** Asks whether a session still exists. The answer goes to `RoleHost.validated`. */
  validate(ticket: number, session: string, timeoutMs: number): void;
  leases(): Lease[];
  stats?(): LeaderStats;
  /** Whether it has pending work other than heartbeats. */
  isBusy(): boolean;
}

export interface LeaderStats {
  /** Connected followers, and how many of them are up to date. */
  learners: number;
  synced: number;
  pendingSyncs: number;
  /** -1 before the first proposal. */
  proposalBytes: { last: number; min: number; max: number };
}

export type Linked = LinkMessage & { link: string };

export type LeaderlessReason = NonNullable<Extract<RecordBody, { kind: 'ensemble' }>['why']>;

/** What a role needs from its server. */
export interface RoleHost extends Store {
  name: string;
  tickTimeMs: number;
  tickPhaseMs?: number;
  /** How many ticks a follower may take to join. */
  initLimit: number;
  /** How many ticks either side may be silent after that. */
  syncLimit: number;
  quorum: number;
  clock: LocalClock;
  rules: TreeRules;
  nowMs(): number;
  record(body: RecordBody): void;
  sendToPeer(server: string, message: Linked): void;
  /** Starts serving clients. */
  serve(epoch: number): void;
  /** Gives up the role and starts a new election. */
  leave(why: LeaderlessReason): void;
  flushed(ticket: number): void;
  validated(ticket: number, valid: boolean): void;
}
