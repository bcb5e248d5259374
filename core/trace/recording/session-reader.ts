/** Reads a session's steps: its messages, and what they prove about its lease and about the locks' znodes. */

import { fieldOf, numberOf, textOf } from '../fields.ts';
import type { Typed } from '../record.ts';
import { sequenceOf } from './contenders.ts';
import { topStateOf, type Entry, type MachinePlace } from './entry.ts';
import { LeaseEvidence } from './lease-evidence.ts';
import type { MachineLine } from './line.ts';
import { parentOf } from './seen-locks.ts';
import { beginThread, briefThread, withChroot } from './machine-reader.ts';
import type { MachineReader, MachineStep, Scribe, Thread } from './machine-reader.ts';

interface SentRequest {
  request: unknown;
  sentMs: number;
  /** Whether its reply is left out. */
  isHidden: boolean;
}

const pingXid = -2;
const ping = { type: 'request', xid: pingXid, request: { op: 'ping' } };
const mostCauses = 100;

export class SessionReader implements MachineReader {
  readonly declared: MachineLine;
  readonly place: MachinePlace;
  readonly chroot: string;
  state: string | null = null;
  /** Whether another machine keeps its session open. */
  isContinued = false;
  /** The turn that is under way at each lock, which the requests about that lock belong to. */
  readonly turns = new Map<string, Thread>();
  readonly #scribe: Scribe;
  readonly #life: Thread;
  readonly #pending = new Map<number | undefined, SentRequest>();
  /** The latest steps that emitted something for the session or its locks, by the effect's type and id. */
  readonly #causes = new Map<string, number>();
  #lease: LeaseEvidence | undefined;
  #handshakeMs: number | undefined;

  constructor(scribe: Scribe, declared: MachineLine) {
    const { machine, input } = declared;
    const name = declared.name === undefined ? undefined : scribe.histories.roster.enrol(scribe.process, declared.name);
    this.declared = declared;
    this.chroot = (textOf(input, 'chroot') ?? '').replace(/\/$/, '');
    this.#scribe = scribe;
    this.#life = beginThread(scribe.histories.sessions);
    this.place = scribe.take({ machine, input, name, key: machine, session: this.#life.episode });
  }

  get isAtRest(): boolean {
    return this.#life.episode.isOver;
  }

  /** The sessions of different locks get different places, so that each picture needs as few addresses as possible. */
  serve(lock: string): void {
    if (this.place.firstLock !== undefined || this.isAtRest) return;
    this.#scribe.vacate(this.place);
    Object.assign(this.place, this.#scribe.take({ ...this.place, key: `session ${lock}`, firstLock: lock }));
  }

  causeOf(event: Typed): number | undefined {
    const cause = this.#causes.get(keyOf(event));
    this.#causes.delete(keyOf(event));
    return cause;
  }

  emitted(effects: readonly Typed[], { id }: Entry): void {
    for (const effect of effects) this.#causes.set(keyOf(effect), id);
    for (const key of this.#causes.keys()) if (this.#causes.size > mostCauses) this.#causes.delete(key);
  }

  step(line: MachineStep): void {
    const step = withChroot(line, this.chroot);
    const { at, event, to } = step;
    const message = event.type === 'received' ? (event['message'] as Typed | undefined) : undefined;
    const answered = message && this.#receive(message, at);
    const isOwn = event.type === 'submit' && event['id'] === 'session/own';
    const isProbe = isOwn && textOf(event['request'], 'op') === 'multi';
    // The request that announces a client's name is no part of the story.
    const isAnnouncement = event.type === 'submit' && event['id'] === 'name';
    const isChange = this.state === null || topStateOf(this.state) !== topStateOf(to);
    if (isChange && this.state?.startsWith('connected')) this.#lease?.disconnected(at);
    if (isChange && !/^(connected|closing)/.test(to)) this.#pending.clear();
    for (const effect of step.effects) this.#note(effect, at, isProbe || isAnnouncement);
    this.state = to;
    if (!isChange && (isAnnouncement || answered?.isHidden)) return;

    const subject = answered?.request ?? event['request'] ?? message;
    const isRoutine = !isChange && (to.startsWith('connected') || event.type === 'submit');
    // A probe of the lease does the job of a ping, and is told as one.
    const told = isProbe ? asPing(step) : step;
    this.#write(isRoutine ? this.#threadFor(isProbe ? undefined : subject) : this.#life, told);
    if (to === 'closed') this.abandon(at);
  }

  /** A session that is stopped while it is connected asks the server to close it. */
  stop(atMs: number): void {
    if (this.#lease && !this.isContinued && this.state?.startsWith('connected')) {
      this.#lease.closeAskedMs ??= atMs;
      this.#lease.sent(atMs);
    }
    if (this.isAtRest) return;
    this.step({ at: atMs, event: { type: 'close' }, from: this.state, to: 'closed', effects: [{ type: 'closed' }] });
  }

  abandon(atMs: number): void {
    if (this.isAtRest) return;
    this.#scribe.vacate(this.place);
    this.#life.episode.endMs = atMs;
    this.#life.history.end(this.#life.episode);
  }

  /** The step's event and effects have the messages, so they get no records of their own, which would double a turn's size. */
  #write(thread: Thread, step: MachineStep): void {
    const entry = this.#scribe.writeStep(thread, this.place, step, this.causeOf(step.event));
    this.emitted(step.effects, entry);
    if (this.#lease && step.effects.some(({ type }) => type === 'connected')) this.#lease.connected ??= entry;
  }

  #threadFor(subject: unknown): Thread {
    const path = textOf(subject, 'path') ?? '';
    const turn = this.turns.get(path) ?? this.turns.get(parentOf(path));
    const lock = this.#scribe.locks.get(path) ?? this.#scribe.locks.get(parentOf(path));
    return turn ?? briefThread(lock?.history ?? this.#scribe.histories.messages);
  }

  #note(effect: Typed, atMs: number, isHidden: boolean): void {
    if (effect.type === 'connected') return this.#connect(effect, atMs);
    if (effect.type === 'expired') {
      if (this.#lease && effect['by'] === 'ensemble') this.#lease.toldMs = atMs;
      this.#lease = undefined;
    }
    if (effect.type !== 'send') return;
    const { message } = effect;
    this.#lease?.sent(atMs);
    if (this.#lease) this.#scribe.histories.remember(this.#lease);
    if (textOf(message, 'type') === 'connect') return void (this.#handshakeMs = atMs);
    const xid = numberOf(message, 'xid');
    const request = fieldOf(message, 'request');
    // Pings share one xid, and the oldest is answered first.
    if (!this.#pending.has(xid)) this.#pending.set(xid, { request, sentMs: atMs, isHidden });
    const op = textOf(request, 'op');
    const path = textOf(request, 'path') ?? '';
    if (op === 'closeSession' && this.#lease) this.#lease.closeAskedMs ??= atMs;
    if (op === 'delete') this.#scribe.locks.get(parentOf(path))?.contenders.askedToDelete(path, atMs);
  }

  #connect(effect: Typed, atMs: number): void {
    const { histories, process } = this.#scribe;
    const sessionId = textOf(effect, 'sessionId') ?? '';
    const askedMs = this.#handshakeMs ?? atMs;
    const continued = this.declared.continues === undefined ? undefined : histories.leaseOf(sessionId);
    if (continued) continued.closeAskedMs = undefined;
    if (this.#lease?.sessionId !== sessionId)
      this.#lease =
        continued ?? new LeaseEvidence(sessionId, numberOf(effect, 'timeoutMs') ?? Infinity, process, askedMs);
    this.#lease.answered(askedMs);
    histories.remember(this.#lease);
  }

  /** @returns the request that a reply answers. */
  #receive(message: Typed, atMs: number): SentRequest | undefined {
    const { locks } = this.#scribe;
    const gone = message['event'] === 'NodeDeleted' ? textOf(message, 'path') : undefined;
    if (gone !== undefined) locks.get(parentOf(gone))?.contenders.gone(gone, atMs);
    const xid = numberOf(message, 'xid');
    const sent = message.type === 'reply' ? this.#pending.get(xid) : undefined;
    // Each probe is preceded by a ping that isn't recorded. Answers come in order, so one that overtakes an older request is that ping's.
    if (!sent || (xid === pingXid && this.#pending.keys().next().value !== xid)) return undefined;
    this.#pending.delete(xid);
    const error = textOf(message, 'error');
    if (error !== 'SessionExpired') this.#lease?.answered(sent.sentMs);
    else if (this.#lease) this.#lease.toldMs ??= atMs;

    const asked = { fromMs: sent.sentMs, toMs: atMs };
    const op = textOf(sent.request, 'op') ?? '';
    const path = textOf(message['body'], 'path') ?? textOf(sent.request, 'path') ?? '';
    const children = fieldOf(message['body'], 'children');
    if (Array.isArray(children)) locks.get(path)?.contenders.listed(children.map(String), asked, false);
    const contenders = sequenceOf(path) >= 0 ? locks.get(parentOf(path))?.contenders : undefined;
    if (op === 'delete' && (error ?? 'NoNode') === 'NoNode') contenders?.gone(path, atMs, error === undefined);
    else if (error === 'NoNode') contenders?.gone(path, atMs);
    else if (op.startsWith('create') && error === undefined)
      contenders?.created(path, asked, this.#lease, numberOf(message, 'zxid'));
    return sent;
  }
}

function keyOf(message: Typed): string {
  return `${message.type} ${textOf(message, 'id') ?? ''}`;
}

function asPing(step: MachineStep): MachineStep {
  const effects = step.effects.map((effect) => (effect.type === 'send' ? { ...effect, message: ping } : effect));
  return { ...step, event: { ...step.event, request: ping.request }, effects };
}
