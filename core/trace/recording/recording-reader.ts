/** Reads the lines of one process, in their order, and hands each to the reader of its machine. */

import type { Typed } from '../record.ts';
import { Calls } from './calls.ts';
import { CompanionReader } from './companion-reader.ts';
import { restingStateOf } from './entry.ts';
import type { CallLine, GapLine, Line, MachineLine, ProcessLine, RequestLine, StepLine } from './line.ts';
import { LockReader } from './lock-reader.ts';
import { briefThread, type MachineReader, type Scribe } from './machine-reader.ts';
import { PolicyReader } from './policy-reader.ts';
import type { ProcessLife } from './process-life.ts';
import { SessionReader } from './session-reader.ts';

/**
 * Beyond these numbers, the machines that have been at rest for longest are forgotten. A burst of calls declares thousands of
 * policies. A file has room for fewer than this, so none is forgotten that may take a step without being declared again.
 */
const mostAtRest = { policies: 15_000, others: 1000 };

export class RecordingReader {
  readonly life: ProcessLife;
  readonly #scribe: Scribe;
  readonly #calls: Calls;
  readonly #machines = new Map<number | undefined, MachineReader>();
  #forgetsAt = 2 * mostAtRest.others;
  /**
   * After a gap: the machines that haven't been declared again yet. Those that won't be have come to rest in the gap. That doesn't
   * hold after a damaged line, because the process knows nothing of the damage and restates nothing.
   */
  #gap: { toMs: number; isRestated: boolean; missing: Set<MachineReader> } | undefined;

  constructor(scribe: Scribe) {
    this.life = scribe.process;
    this.#scribe = scribe;
    this.#calls = new Calls(scribe);
  }

  read(line: Line): void {
    if (line.kind === 'gap') return this.#skip(line);
    this.life.wrote(line.at);
    if (line.kind !== 'machine' && line.kind !== 'process') this.#closeGap();
    switch (line.kind) {
      case 'process':
        return this.#beginFile(line);
      case 'machine':
        return this.#declare(line);
      case 'step':
        return this.#step(line);
      case 'stop':
        return this.#stop(line.id, line.at);
      case 'try':
        return this.#calls.tried(line);
      case 'abandoned':
        return this.#calls.abandoned(line);
      case 'request':
        return this.#request(line);
      case 'exit':
        this.life.end = { type: 'exit', atMs: line.at };
        return;
      case 'call':
        return this.#call(line);
      case 'beat':
        return;
    }
  }

  /** Ends the episodes that were under way when the process ended. */
  close(): void {
    const { atMs } = this.life.end!;
    for (const machine of this.#machines.values()) machine.abandon(atMs);
    this.#calls.finishAll(atMs);
  }

  /** A file declares every machine that it mentions, so those at rest can be forgotten, unless all the calls of a stack share them. */
  #beginFile({ pid, thread, isPrompt }: ProcessLine): void {
    Object.assign(this.life, { pid, thread, isPrompt });
    if (this.#gap) this.#gap.isRestated = true;
    for (const [id, machine] of this.#machines)
      if (machine.isAtRest && !(machine instanceof PolicyReader && machine.isShared)) this.#machines.delete(id);
  }

  #step(line: StepLine): void {
    const machine = this.#machines.get(line.id);
    if (!machine) return this.life.dropped(line.at, line.at);
    machine.step(line);
    if (machine instanceof LockReader) this.#calls.followLock(line);
    // The machines stay in the order of their last use.
    this.#machines.delete(line.id);
    this.#machines.set(line.id, machine);
  }

  #declare(line: MachineLine): void {
    const machine = this.#machines.get(line.id) ?? this.#readerFor(line);
    this.#machines.set(line.id, machine);
    const wasMissing = this.#gap?.missing.delete(machine) === true;
    const { state, granted, znode } = line;
    if (this.#machines.size > this.#forgetsAt) this.#forgetOldest();
    if (state === undefined || (machine.state !== null && !this.#gap)) return;
    const effects: Typed[] = [];
    if (granted && state.startsWith('connected')) effects.push({ type: 'connected', ...granted });
    if (znode !== undefined && state.startsWith('held')) effects.push({ type: 'held', path: znode });
    const isNews = machine.state === null ? state !== restingStateOf(line.machine) : state !== machine.state;
    if (isNews || (wasMissing && effects.length > 0))
      this.#restate(machine, this.#gap?.toMs ?? line.at, state, effects);
  }

  #readerFor(line: MachineLine): MachineReader {
    const continued = this.#machines.get(line.continues);
    if (continued instanceof SessionReader) continued.isContinued = true;
    if (line.machine === 'session') return new SessionReader(this.#scribe, line);
    if (line.stack !== undefined) return new PolicyReader(this.#scribe, this.#calls, line);
    const lock = this.#lockAt(line.lock);
    const found = this.#machines.get(line.session ?? lock?.declared.session);
    const session = found instanceof SessionReader ? found : undefined;
    if (line.machine === 'lock') return new LockReader(this.#scribe, line, session);
    return new CompanionReader(this.#scribe, line, session, lock);
  }

  #lockAt(id: number | undefined): LockReader | undefined {
    const machine = this.#machines.get(id);
    return machine instanceof LockReader ? machine : undefined;
  }

  #stop(id: number, at: number): void {
    const machine = this.#machines.get(id);
    // A closed session is remembered, because a lock may still be declared with it.
    if (machine instanceof SessionReader) return machine.stop(at);
    if (machine instanceof PolicyReader) this.#calls.finishAll(at, machine.declared.stack);
    if (machine?.isAtRest === false)
      machine.step({ at, event: { type: 'stop' }, from: machine.state, to: 'idle', effects: [] });
    this.#machines.delete(id);
    this.#calls.forgetLock(id);
  }

  #call(line: CallLine): void {
    this.#calls.called(line).name = this.#lockAt(line.lock)?.place?.name;
  }

  #request({ at, port, lock, within }: RequestLine): void {
    const { histories, process } = this.#scribe;
    const lockPlace = this.#lockAt(lock)?.place;
    const message = { type: 'http', port, ...(within && { call: this.#calls.idOf(within.stack, within.call) }) };
    const place = lockPlace ?? { process, name: undefined, machine: '', input: {}, key: '', index: 0 };
    this.#scribe.write(briefThread(histories.requests), at, place, { kind: 'send', to: 'http', message });
  }

  #skip({ fromMs, at: toMs, dropped }: GapLine): void {
    this.life.dropped(fromMs, toMs);
    this.#calls.finishAll(fromMs);
    this.#gap = {
      toMs,
      isRestated: dropped > 0,
      missing: new Set([...this.#machines.values()].filter(({ isAtRest }) => !isAtRest)),
    };
  }

  #closeGap(): void {
    if (!this.#gap) return;
    for (const machine of this.#gap.isRestated ? this.#gap.missing : [])
      this.#restate(machine, this.#gap.toMs, restingStateOf(machine.declared.machine), []);
    this.#gap = undefined;
  }

  /** Stands in for the steps that weren't recorded. */
  #restate(machine: MachineReader, at: number, to: string, effects: Typed[]): void {
    machine.step({ at, event: { type: 'unrecorded' }, from: machine.state, to, effects });
  }

  #forgetOldest(): void {
    const atRest = [...this.#machines].filter(([, { isAtRest }]) => isAtRest);
    const policies = atRest.filter(([, machine]) => machine instanceof PolicyReader);
    const others = atRest.filter(([, machine]) => !(machine instanceof PolicyReader));
    for (const [id] of [...policies.slice(0, -mostAtRest.policies), ...others.slice(0, -mostAtRest.others)])
      this.#machines.delete(id);
    this.#forgetsAt = this.#machines.size + Math.max(mostAtRest.others, this.#machines.size / 4);
  }
}
