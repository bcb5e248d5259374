import type { Submission } from '../changes/proposal.ts';
import { later } from '../time.ts';
import type { JournalItem } from './journal.ts';
import type { LinkMessage, ToFollower } from './peer-message.ts';
import type { Linked, Role, RoleHost } from './role.ts';

/** Retries of the connection to the leader. Source: `Learner.LeaderConnector`. */
const retryAfterMs = 100;
const maxAttempts = 5;

/**
 * A follower connects to its leader and adopts the leader's epoch and log. From then on it logs and acknowledges
 * proposals, applies commits and forwards its clients' writes. It reports active sessions when the leader pings.
 *
 *   connecting ──leaderInfo──▶ joining ──upToDate──▶ serving ──hangUp, or silence──▶ (looking)
 *
 * Source: `Follower.followLeader`, `Learner.syncWithLeader`, `Learner.ping`.
 */
export class FollowerRole implements Role {
  readonly mode = 'follower';
  readonly #host: RoleHost;
  readonly #leader: string;
  readonly #nextLink: () => string;
  /** Sessions that were active since the last ping, with their timeouts. */
  readonly #touched = new Map<string, number>();
  #phase: 'connecting' | 'joining' | 'serving';
  #link: string;
  #attempts = 0;
  #retryMs: number | undefined;
  #heardMs: number;
  /** Proposals after this one are acknowledged individually. */
  #syncedZxid: number;

  /** @param established the link on which it already follows. */
  constructor(host: RoleHost, leader: string, nextLink: () => string, established?: string) {
    this.#host = host;
    this.#leader = leader;
    this.#nextLink = nextLink;
    this.#phase = established ? 'serving' : 'connecting';
    this.#link = established ?? '';
    this.#heardMs = host.nowMs();
    this.#syncedZxid = host.journal.lastZxid();
    if (established) host.serve(host.journal.currentEpoch);
    else this.#connect();
  }

  receive(from: string, message: Linked): void {
    const host = this.#host;
    // Left over from a closed connection.
    if (from !== this.#leader || message.link !== this.#link) return;
    const nowMs = (this.#heardMs = host.nowMs());
    switch (message.type) {
      case 'refused':
        if (this.#attempts >= maxAttempts) return host.leave('leaderAbsent');
        this.#retryMs = later(nowMs, retryAfterMs);
        return;
      case 'hangUp':
        return host.leave('leaderGone');
      case 'leaderInfo':
        return this.#acceptEpoch(message.epoch);
      case 'sync':
        return this.#sync(message);
      case 'newLeader':
        return host.journal.write(nowMs, { epoch: message.epoch });
      case 'upToDate':
        host.applyUpTo(message.zxid);
        this.#phase = 'serving';
        return host.serve(host.journal.currentEpoch);
      case 'proposal': {
        const { header, txn, asker } = message;
        return host.journal.write(nowMs, { proposal: { header, txn, ...(asker && { asker }) } });
      }
      case 'commit':
        return host.applyUpTo(message.zxid);
      case 'flushed':
        return host.flushed(message.ticket);
      case 'validated':
        return host.validated(message.ticket, message.valid);
      case 'ping': {
        const touched = [...this.#touched].map(([session, timeoutMs]) => ({ session, timeoutMs }));
        this.#touched.clear();
        return this.#send({ type: 'pong', touched });
      }
      default:
    }
  }

  written(item: JournalItem): void {
    if ('epoch' in item) {
      // The write may have been for a previous leader.
      if (item.epoch === this.#host.journal.acceptedEpoch) this.#send({ type: 'ackLeader' });
      return;
    }
    const { zxid } = item.proposal.header;
    this.#host.record({ kind: 'ensemble', change: 'logged', zxid });
    if (zxid > this.#syncedZxid) this.#send({ type: 'ack', zxid });
  }

  nextDeadlineMs(): number {
    return Math.min(this.#retryMs ?? Infinity, this.#timeoutAtMs());
  }

  wake(): void {
    const nowMs = this.#host.nowMs();
    if (this.#timeoutAtMs() <= nowMs) this.#host.leave(this.#phase === 'serving' ? 'leaderSilent' : 'leaderAbsent');
    else if (this.#retryMs !== undefined && this.#retryMs <= nowMs) this.#connect();
  }

  touch(session: string, timeoutMs: number): void {
    this.#touched.set(session, timeoutMs);
    this.#host.record({ kind: 'ensemble', change: 'noted', session });
  }

  end = () => this.#send({ type: 'hangUp' });
  submit = (submission: Submission) => this.#send({ type: 'submit', ...submission });
  flush = (ticket: number) => this.#send({ type: 'flush', ticket });
  validate = (ticket: number, session: string, timeoutMs: number) =>
    this.#send({ type: 'validate', ticket, session, timeoutMs });
  isBusy = () => this.#phase !== 'serving';

  // Only the leader tracks sessions.
  expire = () => {};
  check = () => undefined;
  leases = () => [];

  #connect(): void {
    this.#retryMs = undefined;
    this.#attempts++;
    this.#link = this.#nextLink();
    this.#send({ type: 'followerInfo', acceptedEpoch: this.#host.journal.acceptedEpoch });
  }

  #acceptEpoch(epoch: number): void {
    const { journal, record, leave } = this.#host;
    if (epoch < journal.acceptedEpoch) return leave('outdated');
    this.#phase = 'joining';
    const counts = epoch > journal.acceptedEpoch;
    journal.acceptedEpoch = epoch;
    if (counts) record({ kind: 'ensemble', change: 'epochAccepted', epoch });
    this.#send({ type: 'ackEpoch', epoch: journal.currentEpoch, zxid: journal.lastZxid(), counts });
  }

  #sync({ keep, proposals }: Extract<ToFollower, { type: 'sync' }>): void {
    const { name, journal, appliedZxid, nowMs } = this.#host;
    if (keep < appliedZxid()) throw new Error(`${name} was told to discard committed transactions after zxid ${keep}`);
    journal.truncate(keep);
    this.#syncedZxid = proposals.at(-1)?.header.zxid ?? keep;
    for (const proposal of proposals) journal.write(nowMs(), { proposal });
  }

  /** When it gives up on a silent leader. */
  #timeoutAtMs(): number {
    const { syncLimit, initLimit, tickTimeMs } = this.#host;
    return later(this.#heardMs, (this.#phase === 'serving' ? syncLimit : initLimit) * tickTimeMs);
  }

  #send(message: LinkMessage): void {
    this.#host.sendToPeer(this.#leader, Object.assign({}, message, { link: this.#link }));
  }
}
