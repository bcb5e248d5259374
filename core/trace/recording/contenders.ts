/**
 * The znodes in one lock's line, from what the observer and the clients saw.
 *
 * Everybody hears of a change after it has happened, so a change is dated by the first to know of it. The observer hears of
 * changes in the server's order, so a change is also no later than any that it heard of afterwards.
 */

import type { ZnodeRecord } from '../record.ts';
import type { Entry, RecordedEpisode } from './entry.ts';
import type { Histories } from './histories.ts';
import { promptlyMs, type LeaseEvidence } from './lease-evidence.ts';
import { unlisted } from './line.ts';
import type { ZnodeObservation } from './observation.ts';
import type { HostPeriod } from './host-period.ts';
import type { BoundedHistory } from './bounded-history.ts';

interface Change {
  entry: Entry;
  /** When the observer heard of it. */
  heardMs?: number;
  /** Whether its owner's request and the reply to it were close enough together to date it. */
  isDated?: boolean;
}

interface Contender {
  path: string;
  episode: RecordedEpisode;
  created: Change;
  deleted?: Change;
  /** Whether the observer has reported it. */
  isObserved?: boolean;
  owner?: string | undefined;
  zxid?: number | undefined;
  lease?: LeaseEvidence | undefined;
  /** When its owner first asked to delete it, and whether the server did. */
  release?: { askedMs: number; isDone?: boolean };
}

/** Znodes are remembered for a while after they were trimmed, so that late news of one isn't taken for a new znode. */
const mostRemembered = 600;
/** Puts a change before the step at which a client learned of it. */
const justBeforeMs = 0.001;
/** This is less than the shortest stall of the observer. */
const datedWithinMs = 500;

export const sequenceOf = (path: string): number => Number(/\d{10}$/.exec(path)?.[0]);

export class Contenders {
  readonly #path: string;
  readonly #history: BoundedHistory;
  readonly #histories: Histories;
  /** Oldest first. A path can recur, because the sequence restarts when the parent is created again. */
  #all: Contender[] = [];
  /** The latest deletion among the znodes that aren't remembered. */
  #forgottenMs: number;

  constructor(path: string, history: BoundedHistory, histories: Histories, forgottenMs = -Infinity) {
    this.#path = path;
    this.#history = history;
    this.#histories = histories;
    this.#forgottenMs = forgottenMs;
  }

  observe({ at, znode: { change, path, owner, zxid } }: ZnodeObservation): void {
    const isNews = ({ created, deleted }: Contender) => {
      if (deleted && deleted.entry.atMs < this.#histories.observer.sinceMs) return false;
      if (change === 'present') return deleted?.heardMs === undefined || deleted.heardMs >= at;
      if (change === 'deleted') return deleted?.heardMs === undefined;
      return created.heardMs === undefined && (deleted?.heardMs ?? Infinity) >= at;
    };
    const contender = this.#all.find((each) => each.path === path && isNews(each)) ?? this.#add(path, at);
    contender.isObserved = true;
    contender.owner ??= owner;
    contender.zxid ??= zxid;
    contender.lease ??= this.#histories.leaseOf(contender.owner);
    if (change === 'deleted') this.#delete(contender, at);
    else this.#date(contender.created, at);
    if (change !== 'present') return this.#hear(contender, change, at);
    for (const other of this.#all)
      if (sequenceOf(other.path) > sequenceOf(path) && (other.deleted?.entry.atMs ?? Infinity) >= at)
        this.#date(contender.created, other.created.entry.atMs - justBeforeMs);
  }

  /** A client's request to create a znode, sent and answered at the ends of `asked`, has succeeded. */
  created(path: string, asked: HostPeriod, lease: LeaseEvidence | undefined, zxid: number | undefined): void {
    const known = this.#all.findLast(
      (each) => each.path === path && (each.deleted?.entry.atMs ?? Infinity) >= asked.fromMs,
    );
    if (!known && asked.fromMs <= this.#forgottenMs) return;
    const contender = known ?? this.#add(path, asked.toMs - justBeforeMs);
    contender.owner ??= lease?.sessionId;
    contender.lease ??= lease;
    contender.zxid ??= zxid;
    contender.created.isDated = asked.toMs - asked.fromMs < datedWithinMs;
    this.#date(contender.created, asked.toMs - justBeforeMs);
  }

  /** @param isCurrent false for a client's listing, which may come from a server that lags. */
  listed(children: readonly string[], asked: HostPeriod, isCurrent: boolean): void {
    const atMs = asked.toMs - justBeforeMs;
    const paths = new Set(children.map((name) => `${this.#path}/${name}`).filter((path) => sequenceOf(path) >= 0));
    const newest = isCurrent ? Infinity : [...paths].reduce((most, path) => Math.max(most, sequenceOf(path)), -1);
    // The recorder hides the names that aren't a lock's.
    const wouldBeListed = (path: string) =>
      sequenceOf(path) < newest && (!children.includes(unlisted) || /(lock__|-lock-)\d{10}$/.test(path));
    const latest = new Map<string, Contender>();
    for (const contender of this.#all) {
      const { path, created } = contender;
      if (paths.has(path)) latest.set(path, contender);
      else if (wouldBeListed(path) && created.entry.atMs <= asked.fromMs) this.#delete(contender, atMs);
    }
    // A znode is older than those behind it in the line.
    let createdByMs = atMs;
    for (const path of [...paths].sort((a, b) => sequenceOf(b) - sequenceOf(a))) {
      const contender = latest.get(path) ?? (asked.fromMs > this.#forgottenMs && this.#add(path, createdByMs));
      if (!contender || contender.deleted) continue;
      this.#date(contender.created, createdByMs);
      createdByMs = contender.created.entry.atMs - justBeforeMs;
    }
  }

  episodeAt(path: string, atMs: number): RecordedEpisode | undefined {
    return this.#at(path, atMs)?.episode;
  }

  askedToDelete(path: string, atMs: number): void {
    const contender = this.#at(path, atMs);
    if (contender) contender.release ??= { askedMs: atMs };
  }

  /** A client has learned that a znode is gone. @param isByRequest whether its own request deleted it, if it made one. */
  gone(path: string, atMs: number, isByRequest?: boolean): void {
    const contender = this.#at(path, atMs);
    if (!contender) return;
    if (contender.release && isByRequest !== undefined) contender.release.isDone ||= isByRequest;
    this.#delete(contender, atMs - justBeforeMs);
    if (isByRequest && contender.release) contender.deleted!.isDated = atMs - contender.release.askedMs < datedWithinMs;
  }

  /** Brings the entries up to date with the evidence. @returns the steps that tell whose sessions own the znodes among `shown`. */
  describe(shown: ReadonlySet<Entry>): Entry[] {
    return this.#all.flatMap((contender) => {
      const { path, owner = '', zxid = 0, created, deleted, lease } = contender;
      if (!shown.has(created.entry)) return [];
      created.entry.body = { kind: 'znode', change: 'created', path, zxid, owner };
      if (deleted)
        deleted.entry.body = { kind: 'znode', change: 'deleted', path, zxid: 0, owner, why: this.#whyGone(contender) };
      return lease?.connected ?? [];
    });
  }

  /** @returns the lives of the znodes that only clients have seen. The observer may lack permission, or watch another server. */
  unobserved(nowMs: number): HostPeriod[] {
    return this.#all
      .filter(
        ({ isObserved, episode, created }) => !isObserved && episode.isKept && created.entry.atMs < nowMs - promptlyMs,
      )
      .map(({ created, deleted }) => ({ fromMs: created.entry.atMs, toMs: deleted?.entry.atMs ?? Infinity }));
  }

  /** @returns whether the observer heard of a change in a period that no client has dated. */
  hasUndatedChange({ fromMs, toMs }: HostPeriod): boolean {
    for (const { heardMs = -Infinity, isDated } of this.#changes())
      if (!isDated && fromMs <= heardMs && heardMs <= toMs) return true;
    return false;
  }

  #whyGone({ deleted, release, lease }: Contender): NonNullable<ZnodeRecord['why']> {
    const { entry, heardMs } = deleted!;
    if (release?.isDone) return 'released';
    if (heardMs === undefined) return 'unknown';
    const went = { fromMs: Math.min(this.#histories.observer.earliestFor(heardMs), entry.atMs), toMs: entry.atMs };
    if (!release || release.askedMs > went.toMs || release.isDone === false) return lease?.explain(went) ?? 'unknown';
    const isPrompt = release.askedMs - went.fromMs < promptlyMs && went.toMs - release.askedMs < promptlyMs;
    return isPrompt && lease?.explain(went) !== 'expired' ? 'released' : 'unknown';
  }

  #at(path: string, atMs: number): Contender | undefined {
    return this.#all.findLast((each) => each.path === path && each.created.entry.atMs <= atMs);
  }

  #add(path: string, atMs: number): Contender {
    const entry = this.#entry('created', path, atMs);
    const contender: Contender = { path, episode: this.#history.begin(), created: { entry } };
    this.#all.push(contender);
    this.#history.add(contender.episode, entry);
    if (this.#all.length % 50 === 0) this.#forgetOldest();
    return contender;
  }

  #delete(contender: Contender, atMs: number): void {
    this.#date(contender.created, atMs);
    if (contender.deleted) return this.#date(contender.deleted, atMs);
    const { path, episode, release, lease } = contender;
    if (lease && !release && lease.closeAskedMs === undefined) this.#histories.landmarks.add(atMs);
    contender.deleted = { entry: this.#entry('deleted', path, atMs) };
    this.#history.add(episode, contender.deleted.entry);
    this.#history.end(episode);
  }

  #entry(change: 'created' | 'deleted', path: string, atMs: number): Entry {
    return { id: this.#histories.nextId(), atMs, body: { kind: 'znode', change, path, zxid: 0, owner: '' } };
  }

  #hear(contender: Contender, kind: 'created' | 'deleted', heardMs: number): void {
    const change = contender[kind]!;
    change.heardMs = heardMs;
    // Changes can get the same date, and then their ids order them. A client may have told of this one ahead of earlier ones.
    if (kind === 'created') change.entry.id = this.#histories.nextId();
    if (contender.deleted) contender.deleted.entry.id = this.#histories.nextId();
    for (const other of this.#changes())
      if ((other.heardMs ?? -Infinity) > heardMs) change.entry.atMs = Math.min(change.entry.atMs, other.entry.atMs);
    this.#dateEarlierOnes(change);
  }

  /** Notes that a change had happened by `atMs`. */
  #date(change: Change, atMs: number): void {
    if (atMs >= change.entry.atMs) return;
    change.entry.atMs = atMs;
    this.#dateEarlierOnes(change);
  }

  #dateEarlierOnes({ entry, heardMs }: Change): void {
    if (heardMs === undefined || heardMs === entry.atMs) return;
    for (const other of this.#changes())
      if ((other.heardMs ?? Infinity) < heardMs) other.entry.atMs = Math.min(other.entry.atMs, entry.atMs);
    for (const { created, deleted } of this.#all)
      if (deleted) created.entry.atMs = Math.min(created.entry.atMs, deleted.entry.atMs);
  }

  *#changes(): Generator<Change> {
    for (const { created, deleted } of this.#all) {
      yield created;
      if (deleted) yield deleted;
    }
  }

  #forgetOldest(): void {
    const trimmed = this.#all.filter(({ episode }) => episode.isOver && !episode.isKept);
    for (const contender of trimmed) contender.lease = undefined;
    const forgotten = new Set(trimmed.slice(0, -mostRemembered));
    for (const { deleted } of forgotten) this.#forgottenMs = Math.max(this.#forgottenMs, deleted!.entry.atMs);
    this.#all = this.#all.filter((contender) => !forgotten.has(contender));
  }
}
