import { isDeepStrictEqual } from 'node:util';
import { ownRequestsOf } from '../../../analysis/facts/requests.ts';
import { recordsOfKind, type Interval } from '../../../analysis/facts/steps.ts';
import type { CallsEvent, CallsRun } from '../../../authoring/language/own-code/calls-run.ts';
import { verdictOfCalls } from '../../../authoring/language/own-code/calls-verdict.ts';
import { CallsTextError, parseCalls } from '../../../authoring/language/own-code/parse-calls.ts';
import { judgeCalls, openCalls, withOwnCode } from '../../../authoring/language/own-code/play-calls.ts';
import type { RequestFacts } from '../../../authoring/language/own-code/seen-steps.ts';
import { parseFaultSentence } from '../../../authoring/language/parse/faults.ts';
import { hasFault } from '../../../authoring/language/parse/script.ts';
import { tokenize } from '../../../authoring/language/parse/tokens.ts';
import { limits } from '../../../authoring/language/parse/limits.ts';
import { idOfName } from '../../../authoring/language/parse/quotes.ts';
import type { TextRun } from '../../../authoring/language/run.ts';
import { UsageError } from '../../../text/usage-error.ts';
import type { Gap } from '../../../text/verdict.ts';
import { excerpt } from '../../../text/excerpt.ts';
import { formatValue } from '../../wire/argument-error.ts';
import { maxNameLength } from '../../wire/client-name.ts';
import { textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { SendRecord, Trace } from '../../../trace/record.ts';
import type { HttpAnswer } from '../http-answer.ts';
import { RequestLog, type ListedRequest, type ServiceRequest } from '../request-log.ts';
import { SentBodies } from '../sent-bodies.ts';
import {
  callEndsOf,
  earliestEndMs,
  examplesFor,
  misplacedLimit,
  readFaults,
  secondLimit,
  withDelay,
  withFaults,
  type AddedFault,
} from './added-faults.ts';
import {
  blindSpots,
  callerStillWaits,
  countsAttempts,
  mistakenOrders,
  requestUnanswered,
  type ServedCall,
} from './blind-spots.ts';

export interface ServedAttempt {
  method: string;
  path: string;
  key?: string | undefined;
  /** What the header `Zootrope-Client` says: a caller of the text, or any other name, such as a replica's. */
  sender?: string | undefined;
  /** The same for all tries of a call. */
  label?: string | undefined;
}

export interface ServedRequest extends ServedAttempt {
  logged: ServiceRequest;
  answer: HttpAnswer;
  signature: string;
  hasBody: boolean;
  /** Resets the connection. Without it, a lost message is silent. */
  reset?: (() => void) | undefined;
}

interface PortReport {
  /** Whether every attempt of the known callers that a kill refused was passed to `missed`. */
  seesRefusals?: boolean;
  /** Whether the port has been closed, when a caller could have tried it without becoming known. */
  wasClosed?: boolean;
  /** Why it stayed closed after a kill. */
  failure?: Gap | undefined;
}

interface WaitingRequest {
  id: string;
  isLost: boolean;
  /** Whether its answer has begun, as that of a stream has. */
  hasStatus: boolean;
}

/** When the callers of a text start, and its faults that have no time. */
export const firstRequestMs = 200;

const noSuccess = 'no success seen';
const overLimit = `a run lasts at most ${limits.runMs / 60_000} min, ${limits.tries} requests and ${limits.records} steps; start a new service`;

/** A text's run, fed with requests and faults as they come. It has no clock: call `advanceTo` before each input. */
export class ServedRun {
  readonly log = new RequestLog();
  /** The senders that requests have named, by the requests' ids. */
  readonly facts = new Map<string, RequestFacts>();
  /** Whether the verdict may depend on the attempts that a kill refuses. */
  readonly countsAttempts: boolean;
  readonly #text: string;
  readonly #seed: number;
  readonly #onKill: (() => void) | undefined;
  readonly #calls: ServedCall[] = [];
  readonly #open = new Map<string, { call: ServedCall; request: ServedRequest; isLost?: boolean }>();
  readonly #bodies = new SentBodies();
  /** Stays at the last thing that happened, so that the time when a test asks for the verdict is no part of it. */
  #run: CallsRun;
  #nowMs = firstRequestMs;
  #faults: readonly AddedFault[] = [];
  #hasStarted = false;
  #requests = 0;
  /** The id of the latest request of each caller to each target. */
  readonly #latestRequests = new Map<string, string>();
  /** The requests that were waiting when the test ended, although its teardown may have closed them since. */
  #waitingAtEnd: readonly WaitingRequest[] = [];
  #hasGuessedCaller = false;
  #flaw: Gap | undefined;

  /** @param onKill resets every connection. @throws {CallsTextError} */
  constructor(text: string, seed: number, onKill?: () => void) {
    this.#onKill = onKill;
    this.#text = text;
    this.#seed = seed;
    this.#run = openCalls(text, seed);
    this.countsAttempts = countsAttempts(parseCalls(text, { onDemand: true }).script);
  }

  get nextMs(): number {
    const changes = this.#outages.flatMap(({ fromMs, toMs }) => [fromMs, toMs]);
    return Math.min(this.#run.nextMs, ...changes.filter((atMs) => atMs > this.#nowMs && atMs <= limits.runMs));
  }

  /** How much longer the current kill lasts: 0 if the service is up, and Infinity if it has to be healed. */
  get downForMs(): number {
    const begun = this.#outages.filter(({ fromMs }) => fromMs <= this.#nowMs);
    return Math.max(0, ...begun.map(({ toMs }) => toMs - this.#nowMs));
  }

  get arrived(): ListedRequest[] {
    return this.log.list(this.#run);
  }

  /** The current time, if a request is still open. */
  get openAtMs(): number | undefined {
    return this.#open.size > 0 ? Math.floor(this.#nowMs) : undefined;
  }

  /** @returns a sentence if the code may not have finished, so that a verdict now doesn't cover all that it does. */
  whyUnfinished(isClosed: boolean): string | undefined {
    if (this.#waiting().length > 0) return 'A request still had no answer, so what your code does next is not shown.';
    return !isClosed && this.#calls.some(({ hasSucceeded }) => !hasSucceeded)
      ? 'A call has had no success, so a retry that is still to come is not shown.'
      : undefined;
  }

  /** Whether a caller has stopped waiting for an answer, and has had no success since. It may be backing off. */
  get mayRetry(): boolean {
    const isUnsettled = this.#calls.some(({ hasMissedAnswer, hasSucceeded }) => hasMissedAnswer && !hasSucceeded);
    return isUnsettled && this.#unfinishedWait(false) === undefined;
  }

  noteTestEnd(): void {
    this.#waitingAtEnd = this.#waiting();
  }

  advanceTo(nowMs: number): void {
    this.#hasStarted = true;
    const untilMs = Math.min(limits.runMs, Math.max(this.#nowMs, nowMs));
    while (this.nextMs <= untilMs) {
      const { nextMs } = this;
      const isKill = nextMs > this.#nowMs && this.#outages.some(({ fromMs }) => fromMs === nextMs);
      this.#nowMs = Math.max(this.#nowMs, nextMs);
      this.#deliver(this.#run.advanceTo(nextMs));
      if (isKill) this.#kill();
    }
    this.#nowMs = untilMs;
  }

  /** @returns a function to call if the connection closes. @throws {UsageError} */
  request(request: ServedRequest, onAdmitted?: (id: string) => void): () => void {
    const { answer, signature, hasBody, label, key } = request;
    const call = this.#admit(request);
    const identifiesCall = label !== undefined || key !== undefined;
    const id = this.#run.request(call.id, {
      ...request,
      chunks: answer.chunks?.length,
      splitsReply: answer.splitsReply,
      hasLostBody: identifiesCall && this.#bodies.sent(call.id, signature, hasBody, this.#nowMs),
    });
    this.log.add(id, request.logged, answer);
    this.#noteSender(id, request);
    onAdmitted?.(id);
    this.#open.set(id, { call, request });
    this.#latestRequests.set(JSON.stringify([call.caller, label, request.method, request.path]), id);
    this.#catchUp();
    return () => {
      if (!this.#open.delete(id)) return;
      call.hasMissedAnswer = true;
      this.#catchUp();
      this.#run.abort(id);
    };
  }

  /** Records an attempt that failed because the service was down. @throws {UsageError} */
  missed(attempt: ServedAttempt): void {
    const call = this.#admit(attempt);
    const id = this.#run.request(call.id, { ...attempt, isRefused: true });
    this.#noteSender(id, attempt);
    this.#run.abort(id, 'refused');
  }

  /** A request that isn't in the run could have changed the verdict. */
  noteRefusal(why: string): void {
    const says = `A request was refused: ${why.replace(/[^.?]$/, '$&.')}`;
    this.#flaw ??= { code: 'request-refused', says, advice: 'Send only requests that the service can take.' };
  }

  /** @returns a function that heals them, and says how many milliseconds that will take. @throws {UsageError} */
  addFaults(text: unknown): () => number {
    const ends = callEndsOf(this.#text);
    const added = readFaults(text, this.#nextInstant(), ends);
    const limit = added.find(({ isLimit }) => isLimit);
    if (limit && this.#requests > 0) throw misplacedLimit(limit.what, 'the service has had a request already');
    try {
      this.#rewrite([...this.#faults, ...added]);
    } catch (error) {
      if (!(error instanceof CallsTextError)) throw error;
      if (limit && error.code === 'duplicate') throw secondLimit(limit.what);
      // A list of faults without their sentences wouldn't help here.
      const isUnsupported = error.code === 'invalid-fault';
      const reason = isUnsupported ? `that can’t happen here; try ${examplesFor(String(text), ends)}` : error.reason;
      throw new UsageError(`${formatValue(text)}: ${reason}`);
    }
    return () => Math.max(0, ...added.splice(0).map((fault) => this.#heal(fault)));
  }

  /** Judges a copy of the run, in which the service finishes its work and no more requests come. @param offsetMs see `Settings`. */
  judge(
    isClosed: boolean,
    { seesRefusals = true, wasClosed = false, failure }: PortReport = {},
    offsetMs?: number,
  ): TextRun {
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
    const unseen = seesRefusals && !wasClosed ? [] : this.#outages.filter(({ fromMs }) => fromMs <= this.#nowMs);
    const trace = withOwnCode(
      run.end(),
      unseen.length > 0 && !seesRefusals ? { unseenOutagesMs: unseen.map(({ fromMs }) => fromMs) } : {},
    );
    if (failure) return judgeCalls(withOwnCode(trace, { untested: [failure] }), false, offsetMs);
    const played = judgeCalls(trace, false, offsetMs);
    const guessedCallers = this.#hasGuessedCaller ? run.callers : [];
    const [first] = ownRequestsOf(trace).values();
    const isStartUnseen = unseen.some(({ fromMs }) => fromMs <= firstRequestMs) && !first?.sent.event['isRefused'];
    const observed = {
      calls: this.#calls.map((call) => (awaited.has(call) ? { ...call, wantsMore: false } : call)),
      guessedCallers,
      isClosed,
      unseen,
      isStartUnseen,
      flaw: this.#flaw,
      areAlike: (first: string, second: string) => this.log.areAlike(first, second),
    };
    const untested = blindSpots(played, observed);
    const withGaps = (gaps: Gap[]): TextRun =>
      gaps.length === 0 ? played : judgeCalls(withOwnCode(trace, { untested: gaps }), false, offsetMs);
    const judged = withGaps(untested);
    const doubt =
      this.#unfinishedWait(hasFault(played.script), requestsWithLossIn(trace)) ??
      mistakenOrders(played, observed, run.callers.length);
    return doubt && verdictOfCalls(judged).status !== 'broken' ? withGaps([doubt, ...untested]) : judged;
  }

  /** A caller whose connection was reset has its answer. */
  #waiting(): WaitingRequest[] {
    return [...this.#open].flatMap(([id, { isLost = false, request }]) =>
      isLost && request.reset ? [] : { id, isLost, hasStatus: request.answer.status !== undefined },
    );
  }

  /**
   * @returns a gap if a fault keeps a caller waiting that has neither hung up nor sent its request again.
   *
   * @param doomed the requests whose answer will be lost once the service has done its work.
   */
  #unfinishedWait(isFaulty: boolean, doomed: ReadonlySet<string> = new Set()): Gap | undefined {
    const latest = new Set(this.#latestRequests.values());
    const waiting = [...this.#waitingAtEnd, ...this.#waiting()].filter(({ id }) => latest.has(id));
    if (waiting.some(({ id, isLost }) => isLost || doomed.has(id))) return callerStillWaits;
    return isFaulty && waiting.some(({ hasStatus }) => !hasStatus) ? requestUnanswered : undefined;
  }

  /** In whole milliseconds, as the text has them. The simulator kills a process a microsecond later. */
  get #outages(): Interval[] {
    return this.#run.downtimes.map(({ fromMs, toMs }) => ({ fromMs: Math.floor(fromMs), toMs: Math.floor(toMs) }));
  }

  #admit(attempt: ServedAttempt): ServedCall {
    if (this.#nowMs >= limits.runMs || this.#requests >= limits.tries || this.#run.isFull)
      throw new UsageError(overLimit);
    this.#hasStarted = true;
    this.#catchUp();
    const call = this.#callOf(attempt);
    call.wantsMore = call.hasSucceeded;
    call.requests++;
    this.#requests++;
    return call;
  }

  /** The run credits a request without a name to the text's first caller, which is a guess if there are several. */
  #noteSender(id: string, { sender }: ServedAttempt): void {
    if (sender !== undefined) this.facts.set(id, { sender: excerpt(sender, maxNameLength) });
    else if (this.#run.callers.length > 1) this.facts.set(id, { caller: 'Somebody' });
  }

  #kill(): void {
    for (const id of this.#open.keys()) this.#run.abort(id, 'reset');
    this.#open.clear();
    this.#onKill?.();
  }

  /** A request without a label is taken for the retry of one that failed. `blindSpots` says if a verdict can't rest on that guess. */
  #callOf({ sender, label }: ServedAttempt): ServedCall {
    const { callers } = this.#run;
    const named = callers.find((caller) => sender !== undefined && caller === idOfName(sender));
    const caller = named ?? callers[0]!;
    this.#hasGuessedCaller ||= named === undefined && callers.length > 1;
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
      // `#kill` resets the real connections.
      if (event.type === 'started' || event.type === 'disconnected' || !this.#open.has(event.request)) continue;
      const open = this.#open.get(event.request)!;
      if (event.type === 'streamed') {
        open.request.answer.streamUpTo(event.chunks);
        continue;
      }
      if (event.type === 'lost') {
        open.isLost = true;
        open.call.hasMissedAnswer = true;
        if (event.partial) open.request.answer.writePart(event.partial);
        open.call.hasPartialSuccess ||= event.partial?.type === 'succeeded' && open.request.answer.splitsReply;
        if (open.request.reset) this.#run.abort(event.request, 'reset');
        open.request.reset?.();
        continue;
      }
      this.#open.delete(event.request);
      if (event.outcome.type === 'succeeded') this.#bodies.forget(open.call.id, open.request.signature);
      open.call.hasSucceeded ||= event.outcome.type === 'succeeded';
      open.call.wantsMore &&= event.outcome.type !== 'succeeded';
      if (open.call.hasSucceeded) this.#run.finish(open.call.id);
      open.request.answer.finish(event.outcome);
    }
  }

  #heal(fault: AddedFault): number {
    if (fault.isLimit)
      throw new UsageError(`${formatValue(fault.what)} lasts as long as the service, so it can’t be healed`);
    const atMs = this.#nextInstant();
    const others = this.#faults.filter((other) => other !== fault);
    const held = this.#heldBy(fault);
    if (held) {
      const shorter = withDelay(fault, Math.min(held.delayMs, atMs - held.sentMs));
      this.#rewrite(this.#faults.map((other) => (other === fault ? shorter : other)));
      return 0;
    }
    if (atMs <= fault.fromMs || (fault.duration === 'none' && this.#isSameWith(others))) {
      const says = `“${fault.what}” was healed before it happened.`;
      this.#flaw ??= { code: 'fault-never-comes', says, advice: 'Heal it only after a request has met it.' };
      this.#rewrite(others);
      return 0;
    }
    if (fault.duration === 'none' || fault.toMs <= atMs || atMs > limits.runMs) return 0;
    const toMs = Math.max(atMs, earliestEndMs(fault, withFaults(this.#text, this.#faults)));
    this.#rewrite(this.#faults.map((other) => (other === fault ? { ...fault, toMs } : other)));
    return toMs - atMs;
  }

  /** @returns undefined unless the fault is a delay, and its message has been sent. */
  #heldBy({ what, fromMs }: AddedFault): { sentMs: number; delayMs: number } | undefined {
    const { type, targets = [], forMs: delayMs, nth = 1 } = parseFaultSentence(tokenize(what)) ?? {};
    if (type !== 'delay') return undefined;
    // The service has another name in the trace, but is the only end that isn't a caller.
    const callersAt = (ends: readonly string[]): number[] => ends.map((end) => this.#run.callers.indexOf(end));
    const sent = recordsOfKind(this.#run.end(), 'send').filter(
      ({ actor, to, atMs }) =>
        atMs >= fromMs && isDeepStrictEqual(callersAt([actor, to].map(participantOf)), callersAt(targets)),
    )[nth - 1];
    return sent && { sentMs: sent.atMs, delayMs: delayMs! };
  }

  #isSameWith(faults: readonly AddedFault[]): boolean {
    const other = openCalls(withFaults(this.#text, faults), this.#seed, this.#run);
    return isDeepStrictEqual(other.end().records, this.#run.end().records);
  }

  /** The first whole millisecond at which the text can change without changing what has happened. */
  #nextInstant(): number {
    return this.#hasStarted ? Math.floor(this.#nowMs) + 1 : firstRequestMs;
  }

  #rewrite(faults: readonly AddedFault[]): void {
    this.#run = openCalls(withFaults(this.#text, faults), this.#seed, this.#run);
    this.#faults = faults;
    // The next request must come after the change, even within the same millisecond.
    if (this.#hasStarted) this.advanceTo(this.#nextInstant() + 0.01);
  }
}

/** @returns the ids of the requests that were lost, or whose replies were. */
function requestsWithLossIn(trace: Trace): Set<string> {
  const messages = recordsOfKind(trace, 'lost').map(({ cause }) => (trace.records[cause!] as SendRecord).message);
  return new Set(messages.flatMap((message) => textOf(message, 'call') ?? []));
}
