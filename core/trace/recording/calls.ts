/** The calls of one process. A call's episode has the steps of every policy that handles it, and the messages of its tries. */

import { textOf } from '../fields.ts';
import type { Typed } from '../record.ts';
import type { CallEnding } from './call-outcome.ts';
import { periodOf, service, topStateOf, type Entry, type MachinePlace } from './entry.ts';
import type { AbandonedLine, CallLine, Scope, StepLine, TryLine } from './line.ts';
import type { Scribe, Thread } from './machine-reader.ts';
import { participantAt } from './roster.ts';

export interface CallThread extends Thread {
  /** The latest step that emitted a message about the call, by the message's type and call. */
  causes: Map<string, Entry>;
  /** The tries that are running, with their arrivals at the service. */
  tries: Map<string, Entry>;
  /** The participant whose lock it was made under, which matters if the process has sessions with several names. */
  name?: string | undefined;
  /** The try of another stack whose function has made this call. */
  within?: string | undefined;
  hasFailedTry: boolean;
  isCounted: boolean;
}

/** A call is remembered for a moment after its end, while its outcome or cancellation passes through the other policies. */
const mostFinished = 50;
const mostNamed = 50;
const mostParts = 10;

function rootOf(call: string): string {
  const dot = call.indexOf('.');
  return dot < 0 ? call : call.slice(0, dot);
}

export class Calls {
  readonly #scribe: Scribe;
  readonly #running = new Map<string, CallThread>();
  readonly #finished = new Map<string, CallThread>();
  /** By the id of a lock's machine, the try that has asked for its current turn. */
  readonly #askers = new Map<number, string>();

  constructor(scribe: Scribe) {
    this.#scribe = scribe;
  }

  /** Every stack numbers its calls from 1, so the id in a trace also names the process and the stack. */
  idOf(stack: number | undefined, call: string): string {
    return `${this.#scribe.process.number}-${stack ?? 0}-${call}`;
  }

  /** @param isStart whether the message may begin a call. Any other message about an unknown call is a straggler. */
  threadOf(call: string, isStart: boolean): CallThread {
    const root = rootOf(call);
    const known = this.#running.get(root) ?? this.#finished.get(root);
    if (known) return known;
    const history = this.#scribe.histories.calls;
    const thread: CallThread = {
      history,
      episode: history.begin(),
      causes: new Map(),
      tries: new Map(),
      hasFailedTry: false,
      isCounted: !isStart,
    };
    this.#running.set(root, thread);
    if (isStart) this.#scribe.histories.callTally.begun++;
    else this.finish(root);
    return thread;
  }

  /** Counts a call at the message that ends it, so that the count doesn't depend on what is kept. */
  count(thread: CallThread, call: string, { outcome }: CallEnding, place: MachinePlace): void {
    if (thread.isCounted) return;
    if (call !== rootOf(call)) return void (thread.hasFailedTry ||= outcome !== 'ok');
    thread.isCounted = true;
    const { callTally: tally, failedCalls } = this.#scribe.histories;
    if (thread.within !== undefined) {
      // It is part of the call whose try has made it, unless it goes on without that try.
      if (this.#isRunning(thread.within) || outcome === 'cancelled' || outcome === 'timedOut') return;
      tally.begun++;
    }
    if (outcome === 'cancelled') tally.cancelled++;
    else if (outcome === 'ok') {
      tally.succeeded++;
      if (thread.hasFailedTry) tally.retried++;
    } else {
      tally.failed++;
      const who = participantAt(place);
      if (tally.failedIn.length < mostNamed && !tally.failedIn.includes(who)) tally.failedIn.push(who);
      failedCalls.add({ ...periodOf(thread.episode), id: call, place: who, call: thread.episode });
    }
  }

  /** @returns the id of a scope's try, unless that has ended, as it may have for a timer that the try had started. */
  #runningTry(within: Scope['within']): string | undefined {
    const call = within && this.idOf(within.stack, within.call);
    return call && this.#isRunning(call) ? call : undefined;
  }

  #isRunning(attempt: string): boolean {
    return this.#running.get(rootOf(attempt))?.tries.has(attempt) === true;
  }

  called({ stack, call, within }: CallLine): CallThread {
    const thread = this.threadOf(this.idOf(stack, call), true);
    thread.within = this.#runningTry(within);
    if (thread.within === undefined) return thread;
    this.#scribe.histories.callTally.begun--;
    const { episode } = this.threadOf(thread.within, false);
    episode.parts = [...(episode.parts ?? []), thread.episode].slice(-mostParts);
    return thread;
  }

  /**
   * A try that takes a lock tells the `gate` each state that the lock enters. That is kept with the call, because a trace may
   * have the call without that turn, or be about another lock.
   */
  followLock({ at, id, event, from, to, within }: StepLine): void {
    const call = event.type === 'acquire' ? this.#runningTry(within) : this.#askers.get(id);
    const state = topStateOf(to);
    if (call === undefined || !this.#isRunning(call)) return this.forgetLock(id);
    this.#askers.set(id, call);
    if (state === 'queued' || state === topStateOf(from ?? '')) return;
    const thread = this.#running.get(rootOf(call))!;
    this.#scribe.write(thread, at, thread.tries.get(call)!.place!, {
      kind: 'send',
      to: 'gate',
      message: { type: state, call },
    });
    if (['idle', 'lost', 'failed'].includes(state)) this.forgetLock(id);
  }

  forgetLock(id: number): void {
    this.#askers.delete(id);
  }

  /** Ends a call. The id of a try ends nothing. */
  finish(call: string): void {
    const thread = this.#running.get(call);
    if (!thread) return;
    thread.history.end(thread.episode);
    this.#running.delete(call);
    this.#finished.set(call, thread);
    if (this.#finished.size > mostFinished) this.#finished.delete(this.#finished.keys().next().value!);
  }

  /** Ends every call, or those of one stack, because their ends will never be read. */
  finishAll(atMs: number, stack?: number): void {
    for (const [call, { episode }] of this.#running) {
      if (stack !== undefined && !call.startsWith(this.idOf(stack, ''))) continue;
      episode.endMs = atMs;
      this.finish(call);
    }
  }

  tried({ at, stack, call: own }: TryLine): void {
    const call = this.idOf(stack, own);
    const thread = this.threadOf(call, false);
    const step = thread.causes.get(`call ${call}`);
    if (step) thread.tries.set(call, this.#send(thread, at, step.place!, { type: 'call', call }, step.id));
  }

  abandoned({ at, stack, call: own, why }: AbandonedLine): void {
    const call = this.idOf(stack, own);
    const thread = this.threadOf(call, false);
    const place = thread.tries.get(call)?.place;
    if (place) this.#send(thread, at, place, { type: 'cancel', call, why }, thread.causes.get(`cancel ${call}`)?.id);
    thread.tries.delete(call);
    thread.causes.delete(`call ${call}`);
    thread.causes.delete(`cancel ${call}`);
  }

  /** Writes the service's answer, if a `settled` event is the outcome of a try. @returns its arrival. */
  answer(thread: CallThread, atMs: number, event: Typed): Entry | undefined {
    const call = textOf(event, 'call') ?? '';
    const asked = event.type === 'settled' ? thread.tries.get(call) : undefined;
    if (!asked) return undefined;
    thread.tries.delete(call);
    thread.causes.delete(`call ${call}`);
    const error = textOf(event['outcome'], 'error');
    const isSuccess = textOf(event['outcome'], 'type') === 'succeeded';
    const message = { type: isSuccess ? 'answered' : 'refused', call, ...(error !== undefined && { error }) };
    const sent = this.#scribe.write(thread, atMs, asked.place!, { kind: 'send', to: '', message }, asked.id);
    sent.isService = true;
    return this.#scribe.write(thread, atMs, asked.place!, { kind: 'arrive', from: service }, sent.id);
  }

  /** @returns the message's arrival. */
  #send(thread: Thread, atMs: number, place: MachinePlace, message: Typed, cause: number | undefined): Entry {
    const sent = this.#scribe.write(thread, atMs, place, { kind: 'send', to: service, message }, cause);
    const arrival = this.#scribe.write(thread, atMs, place, { kind: 'arrive', from: '' }, sent.id);
    arrival.isService = true;
    return arrival;
  }
}
