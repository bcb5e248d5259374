import type { ErrorName } from '../../zk/errors.ts';
import type { JournalItem } from './journal.ts';
import type { LocalClock } from '../replica/local-clock.ts';
import type { LinkMessage } from './peer-message.ts';
import type { Submission } from '../changes/proposal.ts';
import type { RecordBody } from '../server/outbox.ts';
import type { Lease } from '../replica/session-tracker.ts';
import type { PeerSettings } from '../server/peer.ts';
import type { Store } from './store.ts';
import type { TreeRules } from '../changes/prepare.ts';

/** What a server does that has found its place in an ensemble, or that is alone: it leads, or follows. */
export interface Role {
  mode: 'standalone' | 'leader' | 'follower';
  heard(from: string, message: Linked): void;
  /** Something is on disk. */
  written(item: JournalItem): void;
  nextDeadlineMs(): number | undefined;
  wake(): void;
  /** Its connections to other servers end. */
  end(): void;
  /** A session has been heard from. */
  touch(session: string, timeoutMs: number): void;
  /** Ends the sessions whose time is over, if it keeps their time. */
  expire(): void;
  /** @returns why a session may not be served by this server, if it knows. */
  check(session: string): ErrorName | undefined;
  submit(submission: Submission): void;
  flush(ticket: number): void;
  validate(ticket: number, session: string, timeoutMs: number): void;
  /** Of the sessions whose time it keeps. */
  leases(): Lease[];
  /** Statistics for people to read, if it leads other servers. */
  figures?: () => LeaderFigures;
  /** Whether there is something to come that it will do by itself, other than heartbeats. */
  isBusy(): boolean;
}

export interface LeaderFigures {
  /** Followers that are connected, and those of them that are up to date. */
  learners: number;
  synced: number;
  pendingSyncs: number;
  /** How long its proposals were, in bytes; -1 before the first. */
  proposalBytes: { last: number; min: number; max: number };
}

export type Linked = LinkMessage & { link: string };

/** Why a server has no leader (any more). */
export type LeaderlessReason = NonNullable<Extract<RecordBody, { kind: 'ensemble' }>['why']>;

/** What a role needs of the server that plays it. */
export interface RoleSurroundings extends Store, Pick<PeerSettings, 'name' | 'tickTimeMs' | 'initLimit' | 'syncLimit'> {
  quorum: number;
  clock: LocalClock;
  rules: TreeRules;
  nowMs(): number;
  record(fact: RecordBody): void;
  tell(server: string, message: Linked): void;
  /** From now on, clients are served. */
  serve(epoch: number): void;
  /** This is not going anywhere: it looks for a leader again. */
  leave(why: LeaderlessReason): void;
  flushed(ticket: number): void;
  validated(ticket: number, valid: boolean): void;
}
