/** Reads a lock's steps. A turn lasts from asking for the lock until it is released, lost or refused. */

import { textOf } from '../fields.ts';
import { topStateOf, type MachinePlace } from './entry.ts';
import type { MachineLine } from './line.ts';
import type { SeenLock } from './seen-locks.ts';
import { beginThread, briefThread, withChroot } from './machine-reader.ts';
import type { MachineReader, MachineStep, Scribe, Thread } from './machine-reader.ts';
import type { SessionReader } from './session-reader.ts';

const isBetweenTurns = (state: string | null) => state === null || /^(idle|lost|failed)\b/.test(state);

export class LockReader implements MachineReader {
  readonly declared: MachineLine;
  readonly path: string;
  state: string | null = null;
  /** The place of its current or latest turn. */
  place: MachinePlace | undefined;
  readonly #scribe: Scribe;
  readonly #session: SessionReader | undefined;
  readonly #input: MachineLine['input'];
  #turn: (Thread & { lock: SeenLock }) | undefined;

  constructor(scribe: Scribe, declared: MachineLine, session: SessionReader | undefined) {
    this.declared = declared;
    this.#scribe = scribe;
    this.#session = session;
    this.#input = withChroot(declared.input, session?.chroot ?? '');
    this.path = textOf(this.#input, 'path') ?? '';
    session?.serve(this.path);
  }

  get isAtRest(): boolean {
    return this.#turn === undefined;
  }

  /** @returns where a step belongs that is taken for this lock now. */
  threadAt(atMs: number): Thread {
    return this.#turn ?? briefThread(this.#scribe.locks.use(this.path, atMs).history);
  }

  step(line: MachineStep): void {
    const step = this.#withoutFeint(withChroot(line, this.#session?.chroot ?? ''));
    if (!step) return;
    const { at, event, from, to, effects } = step;
    this.state = to;
    if (isBetweenTurns(to) && !this.#turn) {
      // A lock has no address before its first turn.
      if (this.place && from !== to) this.#writeBetweenTurns(step, this.place);
      return;
    }
    // A lock that joins a running session is only told of it.
    if (event.type === 'connected' && from === to && effects.length === 0) return;
    const turn = this.#turn ?? this.#begin(at);
    turn.lock.usedMs = Math.max(turn.lock.usedMs, at);
    if (/^(doubtful|lost)/.test(to) && topStateOf(to) !== topStateOf(from ?? '')) this.#markTrouble(turn.lock, at);
    const entry = this.#scribe.writeStep(turn, this.place!, step, this.#session?.causeOf(event));
    this.#session?.emitted(effects, entry);
    if (at <= turn.lock.judging.untilMs) turn.lock.judging.hasLateSteps = true;
    const held = effects.find(({ type }) => type === 'held');
    const znode = held && turn.lock.contenders.episodeAt(textOf(held, 'path') ?? '', at);
    if (znode) turn.episode.parts ??= [znode];
    if (to.startsWith('lost') && event.type !== 'closed')
      this.#scribe.histories.losses.add({ id: String(entry.id), place: this.path, fromMs: at, toMs: at });
    if (isBetweenTurns(to)) this.#end();
  }

  abandon(atMs: number): void {
    if (!this.#turn) return;
    this.#markTrouble(this.#turn.lock, atMs);
    this.#turn.episode.endMs = atMs;
    this.#end();
  }

  #markTrouble(lock: SeenLock, atMs: number): void {
    this.#scribe.histories.landmarks.add(atMs);
    lock.troubledMs = atMs;
  }

  #begin(atMs: number): Thread & { lock: SeenLock } {
    const lock = this.#scribe.locks.use(this.path, atMs);
    lock.turns++;
    lock.openTurns++;
    const { name, session } = this.#session?.place ?? {};
    const key = JSON.stringify(['lock', this.path, this.#input['permits'], this.#input['kind']]);
    this.place = this.#scribe.take({ machine: 'lock', input: this.#input, name, key, session });
    const turn = { ...beginThread(lock.history), lock };
    this.#turn = turn;
    this.#session?.turns.set(this.path, turn);

    return turn;
  }

  #end(): void {
    const turn = this.#turn!;
    turn.history.end(turn.episode);
    turn.lock.openTurns--;
    if (this.#session?.turns.get(this.path) === turn) this.#session.turns.delete(this.path);
    this.#scribe.vacate(this.place!);
    this.#turn = undefined;
  }

  /** Leaves the step out if another lock's turn has taken the address, because it would seem to end that turn. */
  #writeBetweenTurns(step: MachineStep, place: MachinePlace): void {
    if (!this.#scribe.isTaken(place)) this.#scribe.writeStep(this.threadAt(step.at), place, step);
  }

  /** `withLock` checks its znode by feigning a lost connection. That gives it no reason for doubt. */
  #withoutFeint(step: MachineStep): MachineStep | undefined {
    const from = this.state;
    if (!step.isCheck || !from?.startsWith('held')) return { ...step, from: step.from === null ? null : from };
    if (step.from?.startsWith('held') && step.to.startsWith('doubtful')) return undefined;

    return {
      ...step,
      event: step.event.type === 'connected' ? { type: 'check' } : step.event,
      from,
      to: step.to.startsWith('doubtful') ? from : step.to,
      effects: step.effects.filter(({ type }) => type !== 'held'),
    };
  }
}
