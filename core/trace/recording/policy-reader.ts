/** Reads the steps of a retry, a breaker or another policy. */

import { textOf } from '../fields.ts';
import type { Typed } from '../record.ts';
import { outcomeIn } from './call-outcome.ts';
import type { Calls, CallThread } from './calls.ts';
import { topStateOf, type MachinePlace } from './entry.ts';
import type { MachineLine } from './line.ts';
import { briefThread, type MachineReader, type MachineStep, type Scribe } from './machine-reader.ts';

export class PolicyReader implements MachineReader {
  readonly declared: MachineLine;
  state: string | null = null;
  readonly #scribe: Scribe;
  readonly #calls: Calls;
  readonly #kind: Omit<MachinePlace, 'index' | 'process'>;
  /** A policy such as a breaker has one machine for all the calls of its stack, and that machine keeps its address. */
  readonly #shared: MachinePlace | undefined;
  #place: MachinePlace | undefined;
  #call: CallThread | undefined;

  constructor(scribe: Scribe, calls: Calls, declared: MachineLine) {
    const { machine, stack, policy, address } = declared;
    const { name: _ownAddress, ...input } = declared.input;
    const isShared = address?.includes('/') !== true;
    this.declared = declared;
    this.#scribe = scribe;
    this.#calls = calls;
    const key = JSON.stringify([machine, isShared ? stack : 0, policy, hashOf(JSON.stringify(input))]);
    this.#kind = { machine, input, name: undefined, key };
    this.#shared = isShared ? { ...this.#kind, process: scribe.process, index: 0 } : undefined;
  }

  get isShared(): boolean {
    return this.#shared !== undefined;
  }

  get isAtRest(): boolean {
    return this.#shared ? this.declared.machine !== 'breaker' || this.state === 'closed' : !this.#place;
  }

  step(line: MachineStep): void {
    const { at, to } = line;
    const event = this.#withUniqueId(line.event);
    const effects = line.effects.map((effect) => this.#withUniqueId(effect));
    const call = textOf(event, 'call');
    const thread = call === undefined ? this.#call : this.#calls.threadOf(call, event.type === 'call');
    if (this.#shared) this.#shared.name ??= thread?.name;
    const place = this.#shared ?? (this.#place ??= this.#scribe.take({ ...this.#kind, name: thread?.name }));
    const cause = thread && (this.#calls.answer(thread, at, event) ?? thread.causes.get(keyOf(event)));
    thread?.causes.delete(keyOf(event));
    if (event.type === 'call' && thread?.within !== undefined) event['within'] = thread.within;
    const step = { at, event, from: line.from, to, effects, set: line.set, cancelled: line.cancelled };
    const entry = this.#scribe.writeStep(thread ?? briefThread(this.#scribe.histories.calls), place, step, cause?.id);
    for (const message of [event, ...effects]) {
      const about = textOf(message, 'call');
      if (about === undefined) continue;
      const own = this.#calls.threadOf(about, false);
      const outcome = outcomeIn(message, event);
      if (outcome) this.#calls.count(own, about, outcome, place);
      if (message === event) continue;
      own.causes.set(keyOf(message), entry);
      if (message.type === 'settled') this.#calls.finish(about);
    }
    if (event.type === 'cancel' && call !== undefined) this.#calls.finish(call);
    this.state = to;
    if (topStateOf(to) === 'idle') this.abandon();
    else if (!this.#shared) this.#call = thread;
  }

  abandon(): void {
    if (this.#place) this.#scribe.vacate(this.#place);
    this.#place = undefined;
    this.#call = undefined;
  }

  #withUniqueId(message: Typed): Typed {
    const call = textOf(message, 'call');
    return call === undefined ? message : { ...message, call: this.#calls.idOf(this.declared.stack, call) };
  }
}

/** Keeps a machine's key short, since it is looked up at every call. Source: the 32-bit FNV-1a hash. */
function hashOf(text: string): number {
  let hash = 0x81_1c_9d_c5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x1_00_01_93);
  return hash >>> 0;
}

function keyOf(message: Typed): string {
  return `${message.type} ${textOf(message, 'call')}`;
}
