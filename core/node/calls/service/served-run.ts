import { isDeepStrictEqual } from 'node:util';
import type { CallsEvent, CallsRun } from '../../../language/own-code/calls-run.ts';
import { CallsTextError } from '../../../language/own-code/parse-calls.ts';
import { judgeCalls, openCalls, withOwnCode } from '../../../language/own-code/play-calls.ts';
import { limits } from '../../../language/parse/limits.ts';
import { idOfName } from '../../../language/parse/quotes.ts';
import type { TextRun } from '../../../language/run.ts';
import type { Outcome } from '../../../machines/calls/layer.ts';
import { suggestOrList } from '../../../text/did-you-mean.ts';
import { formatValue } from '../../client/arguments.ts';
import { UsageError } from '../../wire/usage-error.ts';
import { earliestEndMs, readFaults, withFaults, type AddedFault } from './added-faults.ts';
import { blindSpots, type ServedCall } from './blind-spots.ts';

export interface ServedRequest {
  method: string;
  path: string;
  key?: string | undefined;
  caller?: string | undefined;
  /** The same for all tries of a call. */
  label?: string | undefined;
  onAnswer(outcome: Outcome): void;
  /** Resets the connection. Without it, a lost message is silent. */
  reset?: (() => void) | undefined;
}

/** When the callers of a text start, and its faults that have no time. */
export const firstRequestMs = 200;

const noSuccess = 'no success seen';
const overLimit = `a run lasts at most ${limits.runMs / 60_000} min, ${limits.tries} requests and ${limits.records} steps; start a new service`;

/** A text's run, fed with requests and faults as they come. It has no clock: call `advanceTo` before each input. */
export class ServedRun {
  readonly #text: string;
  readonly #seed: number;
  readonly #calls: ServedCall[] = [];
  readonly #open = new Map<string, { call: ServedCall; request: ServedRequest; isLost?: boolean }>();
  /** Stays at the last thing that happened, so that the time when a test asks for the verdict is no part of it. */
  #run: CallsRun;
  #nowMs = firstRequestMs;
  #faults: readonly AddedFault[] = [];
  #requests = 0;
  #hasGuessedCaller = false;
  #flaw: string | undefined;

  /** @throws {CallsTextError} */
  constructor(text: string, seed: number) {
    this.#text = text;
    this.#seed = seed;
    this.#run = openCalls(text, seed);
  }

  get nextMs(): number {
    return this.#run.nextMs;
  }

  advanceTo(nowMs: number): void {
    this.#nowMs = Math.min(limits.runMs, Math.max(this.#nowMs, nowMs));
    while (this.nextMs <= this.#nowMs) this.#deliver(this.#run.advanceTo(this.nextMs));
  }

  /** @returns a function to call if the connection closes. @throws {UsageError} */
  request(request: ServedRequest): () => void {
    if (this.#nowMs >= limits.runMs || this.#requests >= limits.tries || this.#run.isFull)
      throw new UsageError(overLimit);
    this.#catchUp();
    const call = this.#callOf(request);
    const id = this.#run.request(call.id, request);
    call.requests++;
    this.#requests++;
    this.#open.set(id, { call, request });
    this.#catchUp();
    return () => {
      if (!this.#open.delete(id)) return;
      this.#catchUp();
      this.#run.abort(id);
    };
  }

  /** A request that isn't in the run could have changed the verdict. */
  noteRefusal(why: string): void {
    this.#flaw ??= `A request was refused: ${why.replace(/[^.?]$/, '$&.')}`;
  }

  /** @returns a function that heals them, and says how many milliseconds that will take. @throws {UsageError} */
  addFaults(text: unknown): () => number {
    const added = readFaults(text, this.#nextInstant());
    try {
      this.#rewrite([...this.#faults, ...added]);
    } catch (error) {
      throw error instanceof CallsTextError ? new UsageError(`${formatValue(text)}: ${error.reason}`) : error;
    }
    return () => Math.max(0, ...added.splice(0).map((fault) => this.#heal(fault)));
  }

  /** Judges a copy of the run, in which the service finishes its work and no more requests come. */
  judge(isClosed: boolean): TextRun {
    const run = openCalls(withFaults(this.#text, this.#faults), this.#seed, this.#run);
    if (this.#open.size > 0) run.advanceTo(this.#nowMs);
    const waiting = new Map(isClosed ? [] : this.#open);
    if (isClosed) for (const id of this.#open.keys()) run.abort(id);
    const awaited = new Set([...waiting.values()].map(({ call }) => call));
    for (const call of this.#calls) if (!awaited.has(call)) run.finish(call.id, noSuccess);
    while (run.nextMs < Infinity)
      for (const event of run.advanceTo(run.nextMs))
        if (event.type === 'answered' && event.outcome.type === 'succeeded' && waiting.has(event.request))
          run.finish(waiting.get(event.request)!.call.id);
    for (const call of awaited) run.finish(call.id, noSuccess);
    const trace = run.end();
    const played = judgeCalls(trace);
    const guessedCallers = this.#hasGuessedCaller ? run.callers : [];
    const untested = blindSpots(played, { calls: this.#calls, guessedCallers, isClosed, flaw: this.#flaw });
    return untested.length === 0 ? played : judgeCalls(withOwnCode(trace, { untested }));
  }

  /** A request without a label is drawn as the retry of one that failed. No verdict rests on that guess. */
  #callOf({ caller: name, label }: ServedRequest): ServedCall {
    const { callers } = this.#run;
    const caller = name === undefined ? callers[0]! : idOfName(name);
    if (!callers.includes(caller))
      throw new UsageError(
        `the text has no caller ${formatValue(name)}; ${suggestOrList(caller, callers, 'its callers are')}`,
      );
    this.#hasGuessedCaller ||= name === undefined && callers.length > 1;
    const busy = new Set([...this.#open.values()].filter(({ isLost }) => !isLost).map(({ call }) => call));
    const continues = (call: ServedCall) => label !== undefined || !(call.hasSucceeded || busy.has(call));
    const known = this.#calls.find((call) => call.caller === caller && call.label === label && continues(call));
    if (known) return known;
    const call = { id: this.#run.start(caller), caller, label, requests: 0, hasSucceeded: false };
    this.#calls.push(call);
    return call;
  }

  #catchUp(): void {
    this.#deliver(this.#run.advanceTo(this.#nowMs));
  }

  #deliver(events: readonly CallsEvent[]): void {
    for (const event of events) {
      if (event.type === 'started' || !this.#open.has(event.request)) continue;
      const open = this.#open.get(event.request)!;
      if (event.type === 'lost') {
        open.isLost = true;
        if (open.request.reset) this.#run.abort(event.request, true);
        open.request.reset?.();
        continue;
      }
      this.#open.delete(event.request);
      open.call.hasSucceeded ||= event.outcome.type === 'succeeded';
      if (open.call.hasSucceeded) this.#run.finish(open.call.id);
      open.request.onAnswer(event.outcome);
    }
  }

  #heal(fault: AddedFault): number {
    const atMs = this.#nextInstant();
    const others = this.#faults.filter((other) => other !== fault);
    if (atMs <= fault.fromMs || (fault.duration === 'none' && this.#isSameWith(others))) {
      this.#flaw ??= `“${fault.what}” was healed before it happened.`;
      this.#rewrite(others);
      return 0;
    }
    if (fault.duration === 'none' || fault.toMs <= atMs || atMs > limits.runMs) return 0;
    const toMs = Math.max(atMs, earliestEndMs(fault, withFaults(this.#text, this.#faults)));
    this.#rewrite(this.#faults.map((other) => (other === fault ? { ...fault, toMs } : other)));
    return toMs - atMs;
  }

  #isSameWith(faults: readonly AddedFault[]): boolean {
    const other = openCalls(withFaults(this.#text, faults), this.#seed, this.#run);
    return isDeepStrictEqual(other.end().records, this.#run.end().records);
  }

  /** The first whole millisecond at which the text can change without changing what has happened. */
  #nextInstant(): number {
    return this.#requests === 0 ? firstRequestMs : Math.floor(this.#nowMs) + 1;
  }

  #rewrite(faults: readonly AddedFault[]): void {
    this.#run = openCalls(withFaults(this.#text, faults), this.#seed, this.#run);
    this.#faults = faults;
    // The next request must come after the change, even within the same millisecond.
    if (this.#requests > 0) this.advanceTo(this.#nextInstant() + 0.01);
  }
}
