/** One run: the code and the simulation take turns on the sandbox's clock. */
import { constants } from 'node:os';
import { callOfTry } from '../../../analysis/facts/overload.ts';
import { httpStatusOf, type ConnectionError } from '../../../analysis/facts/requests.ts';
import {
  CallsRun,
  type CallsEvent,
  type CallsPlan,
  type CodeState,
} from '../../../authoring/language/own-code/calls-run.ts';
import { withOwnCode } from '../../../authoring/language/own-code/play-calls.ts';
import type { Outcome } from '../../../machines/calls/layer.ts';
import { formatDuration } from '../../../text/duration.ts';
import type { Trace } from '../../../trace/record.ts';
import { asksForStream, HttpAnswer, idempotencyKeyOf, noChunks, type SuccessBody } from '../http-answer.ts';
import { RequestLog, type ListedRequest, type ServiceRequest } from '../request-log.ts';
import { SentBodies, signatureOf } from '../sent-bodies.ts';
import { SuccessBodies } from '../success-bodies.ts';
import { clockPatches } from './fake-clocks.ts';
import { fetchPatches } from './fake-fetch.ts';
import { httpPatches } from './fake-http.ts';
import { randomPatches } from './fake-random.ts';
import { timerPatches } from './fake-timers.ts';
import { guardPatches } from './guards.ts';
import { OpenCalls } from './open-calls.ts';
import type { SentRequests } from './queued-charges.ts';
import { resetsConnection, type CreateCaller, type TryCallsOptions } from './options.ts';
import { returnedFailure } from './returned.ts';
import { CodeSandbox, serviceUrl, type CodeAction, type SentRequest } from './sandbox.ts';
import { savedClockPatches } from './saved-clocks.ts';
import { applyPatches, within, type ClockReading } from './scope.ts';
import { adviceOn, describeThrown, findBug } from './thrown.ts';

/** A call with this many requests retries for ever, and the run is cut short. */
const maxRequestsPerCall = 1000;
const maxTurns = 200_000;
/** Code that stays busy for this many turns has used a millisecond. */
const turnsPerMs = 20;

interface PendingRequest extends SentRequest {
  answer: HttpAnswer;
  signature: string;
  hasConnected: boolean;
  /** Unset while it is under way, and if the code aborts it first. */
  fate?: 'answered' | 'lost' | 'disconnected';
}

const isInterrupted = ({ fate }: PendingRequest): boolean => fate === 'lost' || fate === 'disconnected';

/** With the fields that Node gives it. */
function socketError(error: ConnectionError): Error {
  const { ECONNREFUSED, ECONNRESET } = constants.errno;
  const { host, hostname: address, port } = serviceUrl;
  if (error === 'reset')
    return Object.assign(new Error('read ECONNRESET'), { errno: -ECONNRESET, code: 'ECONNRESET', syscall: 'read' });
  const fields = { errno: -ECONNREFUSED, code: 'ECONNREFUSED', syscall: 'connect', address, port: Number(port) };
  return Object.assign(new Error(`connect ECONNREFUSED ${host}`), fields);
}

export class VirtualRun {
  readonly sandbox: CodeSandbox;
  readonly #run: CallsRun;
  readonly #endMs: number;
  readonly #options: TryCallsOptions;
  readonly #calls = new OpenCalls();
  readonly #requests = new Map<string, PendingRequest>();
  /** The latest request of each open call. */
  readonly #latest = new Map<string, PendingRequest | undefined>();
  /** Requests to reset once the code has seen the first part of their reply. */
  readonly #cuts: string[] = [];
  readonly #bodies = new SentBodies();
  readonly #log = new RequestLog();
  readonly #successBodies: SuccessBodies;
  readonly #successes: SuccessBody[] = [];
  /** The statuses that the service has sent. */
  readonly #statuses = new Set<number>();
  /** The calls whose latest request got a 200. */
  readonly #answered = new Set<string>();
  /** The error of each such call that has ended, if it had one. */
  readonly #endings: (string | undefined)[] = [];
  readonly #ids = new Map<SentRequest, string>();
  readonly #keys = new Map<string | undefined, string>();
  #makeCall: Awaited<ReturnType<CreateCaller>> | undefined;
  #lastRequestMs = 0;
  #firstError: string | undefined;
  /** What the clock showed when setup ended. */
  #startMs: number;

  constructor(plan: CallsPlan, options: TryCallsOptions, origin: ClockReading) {
    this.sandbox = new CodeSandbox(plan.header.seed, origin, () => this.#run.isRefusing);
    this.#startMs = origin.dateMs;
    this.sandbox.patches.push(
      ...timerPatches(),
      ...savedClockPatches(),
      ...clockPatches(),
      ...randomPatches(),
      ...fetchPatches(),
      ...httpPatches(),
      ...guardPatches(this.sandbox),
    );
    this.#run = new CallsRun(plan);
    this.#endMs = plan.scenario.endMs;
    this.#options = options;
    this.#successBodies = new SuccessBodies(options);
  }

  get sent(): SentRequests {
    return { hasGuessedCall: this.#calls.hasGuessed, requestOf: (id) => this.#log.get(id) };
  }

  get arrived(): ListedRequest[] {
    return this.#log.list(this.#run);
  }

  /** Set if every call that got a 200 failed all the same, and not for an abort or a timeout. */
  get errorAfterSuccess(): string | undefined {
    return this.#endings.every((error) => error && !/^(Abort|Timeout)Error/.test(error)) ? this.#endings[0] : undefined;
  }

  async play(create: CreateCaller): Promise<Trace> {
    const { sandbox } = this;
    const restore = applyPatches(sandbox.patches);
    try {
      within({ sandbox }, () => void this.#setUp(create));
      await this.#loop();
    } finally {
      sandbox.close();
      restore();
    }
    const says = sandbox.failure ?? this.#whyUntested();
    const trace = this.#run.end(this.#stateOfCode());
    return says === undefined ? trace : withOwnCode(trace, { untested: [{ says: `${says}.` }] });
  }

  async #setUp(create: CreateCaller): Promise<void> {
    const { sandbox } = this;
    try {
      const makeCall = await create({ url: serviceUrl.origin });
      if (typeof makeCall === 'function') [this.#makeCall, this.#startMs] = [makeCall, sandbox.clock.now];
      else sandbox.fail('your setup must return the function that makes one call: ({ url }) => () => fetch(url)');
    } catch (error) {
      sandbox.fail(`your setup throws ${describeThrown(error)}`);
    }
  }

  async #loop(): Promise<void> {
    const { sandbox } = this;
    const { clock } = sandbox;
    for (let [turns, busyTurns] = [0, 0]; turns < maxTurns; turns++) {
      await sandbox.turn();
      if (sandbox.failure !== undefined) return;
      const nowMs = clock.now - this.#startMs;
      const isActive = this.#exchange(nowMs) || sandbox.work.hasImmediates();
      if (this.#isFull()) return;
      if (isActive && ++busyTurns < turnsPerMs) continue;
      if (nowMs >= this.#endMs) return;
      busyTurns = 0;
      const dueMs = Math.min(this.#endMs, this.#makeCall ? this.#run.nextMs : Infinity);
      const alarm = clock.setTimeout(() => {}, isActive ? 1 : Math.ceil(dueMs - nowMs));
      clock.next();
      clock.clearTimeout(alarm);
    }
    sandbox.fail(
      `your code keeps spinning: it ran ${maxTurns} timers or immediates in ${formatDuration(this.#run.nowMs)}`,
    );
  }

  /** Tells the simulation what the code did, and the code what happened. @returns whether the code has news. */
  #exchange(nowMs: number): boolean {
    const events = this.#makeCall ? this.#run.advanceTo(nowMs) : [];
    for (const event of events) this.#deliver(event);
    // The calls that just started should send their own requests before any is given to them.
    if (events.length > 0) return true;
    const actions = this.sandbox.actions.splice(0);
    for (const action of actions) {
      this.#calls.heardFrom((action.type === 'finish' ? action : action.request).call ?? '');
      if (action.type === 'finish') this.#calls.finish(action.call);
    }
    for (const action of actions) if (!this.#isFull()) this.#apply(action);
    return actions.length > 0 || this.#breakConnections();
  }

  /** Resets the replies that are cut, and the uploads that a kill interrupts. @returns whether there were any. */
  #breakConnections(): boolean {
    const ids = this.#cuts.splice(0);
    const { uploads } = this.sandbox;
    // A connection that was begun as the kill ends arrives after it.
    if (this.#run.isDown && this.#run.isRefusing) {
      const requests = [...uploads].map((soFar) => soFar()).filter(({ url }) => this.sandbox.allows(url));
      ids.push(...requests.flatMap((request) => this.#send(request, true) ?? []));
      uploads.clear();
    }
    for (const id of ids) this.#disconnect(id, 'reset');
    return ids.length > 0;
  }

  #apply(action: CodeAction): void {
    if (action.type === 'finish' && this.#answered.has(action.call)) this.#endings.push(action.error);
    if (action.type === 'finish') return this.#run.finish(action.call, action.error);
    if (action.type === 'request') return void this.#send(action.request);
    const id = this.#ids.get(action.request) ?? '';
    if (this.#close(id)) this.#run.abort(id, action.cause);
  }

  /** @returns its id, unless it spoils the run. */
  #send(request: SentRequest, isRefused = false): string | undefined {
    const { method, url, headers, body } = request;
    const header = (name: string) => headers[name];
    const isComplete = !isRefused && body !== undefined;
    const arriving = isComplete ? { method, url: url.pathname + url.search, headers, body } : undefined;
    const answer = this.#prepareAnswer(request, arriving);
    if (!answer) return undefined;
    const key = idempotencyKeyOf(header);
    const call = this.#calls.assign(request.call ?? '');
    if (!call) {
      this.sandbox.fail('your setup makes a request; return a function that makes it: ({ url }) => () => fetch(url)');
      return undefined;
    }
    // Keys often come from a counter or a pool of random bytes that outlives the run. Only their equality matters.
    if (key && !this.#keys.has(key)) this.#keys.set(key, `#${this.#keys.size + 1}`);
    const signature = signatureOf(method, url.href, header);
    const id = this.#run.request(call, {
      method,
      path: url.pathname,
      key: this.#keys.get(key),
      chunks: answer.chunks?.length,
      isRefused,
      splitsReply: answer.splitsReply,
      hasLostBody: body !== undefined && this.#bodies.sent(call, signature, body !== '', this.#run.nowMs),
    });
    const pending = { ...request, answer, signature, hasConnected: !this.#run.isRefusing };
    this.#requests.set(id, pending);
    if (arriving) this.#log.add(id, arriving, answer);
    if (this.#latest.has(call)) this.#latest.set(call, pending);
    this.#answered.delete(call);
    this.#ids.set(request, id);
    this.#lastRequestMs = this.#run.nowMs;
    return id;
  }

  /** @returns undefined if the service has no answer, which spoils the run. */
  #prepareAnswer({ url, headers, body, connection }: SentRequest, arriving?: ServiceRequest): HttpAnswer | undefined {
    const { sandbox } = this;
    const wantsStream = asksForStream(url.href, headers['accept'], body ?? '');
    try {
      if (wantsStream && !this.#options.chunks) throw new Error(`your code ${noChunks}`);
      // The test's functions see the same clock and random numbers as its code.
      const success = within({ sandbox }, () => this.#successBodies.for(arriving, wantsStream));
      this.#successes.push(success);
      return new HttpAnswer(connection, success, this.#options.lostAs);
    } catch (error) {
      sandbox.fail((error as Error).message);
      return undefined;
    }
  }

  #close(id: string): PendingRequest | undefined {
    const request = this.#requests.get(id);
    if (this.#requests.delete(id)) this.#calls.release(callOfTry(id));
    return request;
  }

  #deliver(event: CallsEvent): void {
    if (event.type === 'started') within({ sandbox: this.sandbox, call: event.call }, () => void this.#call(event));
    else if (event.type === 'answered') this.#answer(event.request, event.outcome);
    else if (event.type === 'streamed') this.#requests.get(event.request)?.answer.streamUpTo(event.chunks);
    else if (event.type === 'disconnected') this.#disconnect(event.request, event.error);
    else this.#lose(event.request, event.partial);
  }

  #lose(id: string, partial: Outcome | undefined): void {
    const request = this.#requests.get(id);
    if (!request) return;
    request.fate = 'lost';
    if (partial) {
      this.#statuses.add(httpStatusOf(partial));
      request.answer.writePart(partial);
    }
    if (!resetsConnection(this.#options.lostAs)) return;
    if (partial) this.#cuts.push(id);
    else this.#disconnect(id, 'reset');
  }

  #answer(id: string, outcome: Outcome): void {
    const request = this.#close(id);
    if (!request) return;
    request.fate = 'answered';
    this.#statuses.add(httpStatusOf(outcome));
    if (outcome.type === 'succeeded') {
      this.#answered.add(callOfTry(id));
      this.#bodies.forget(callOfTry(id), request.signature);
    }
    request.answer.finish(outcome);
  }

  #disconnect(id: string, error: ConnectionError): void {
    this.#run.abort(id, error);
    const request = this.#close(id);
    if (!request) return;
    request.fate = 'disconnected';
    // At the edge of a kill, we may have read a body that a real refusal would have left unread.
    if (error === 'refused' && request.hasConnected) this.#bodies.forget(callOfTry(id), request.signature);
    request.connection.destroy(socketError(error));
  }

  async #call({ call, caller }: { call: string; caller: string }): Promise<void> {
    const { sandbox } = this;
    this.#calls.start(call);
    this.#latest.set(call, undefined);
    try {
      const result = await this.#makeCall!({ caller });
      const error = returnedFailure(result, {
        bodies: this.#successes,
        statuses: this.#statuses,
        lastStatus: this.#lastStatusOf(call),
      });
      sandbox.actions.push({ type: 'finish', call, ...(error && { error }) });
    } catch (thrown) {
      const [error, bug] = [describeThrown(thrown), findBug(thrown)];
      const latest = this.#latest.get(call);
      // Half of a body makes a parser throw, which is a failed call like any other.
      const hasPartialReply = latest?.answer.status !== undefined && isInterrupted(latest);
      if (bug && !(hasPartialReply && (bug as Error).name !== 'ReferenceError'))
        sandbox.fail(`your code throws ${describeThrown(bug)}${adviceOn(bug as Error, this.#answered.has(call))}`);
      this.#firstError ??= error;
      sandbox.actions.push({ type: 'finish', call, error });
    }
    this.#latest.delete(call);
  }

  #lastStatusOf(call: string): number | undefined {
    if (this.#answered.has(call)) return 200;
    const latest = this.#latest.get(call);
    return latest && !isInterrupted(latest) ? latest.answer.status : undefined;
  }

  #isFull(): boolean {
    return this.#run.isFull || this.#calls.mostRequests >= maxRequestsPerCall;
  }

  /** Any timer, even an interval or an unreferenced one, could end a wait after the run. */
  #stateOfCode(): CodeState {
    const requests = [...this.#requests.values()];
    // A call that is stuck although it was answered may be waiting for something outside the run.
    const lacksAnswer =
      requests.length > 0 ||
      [...this.#latest].some(([call, latest]) => latest && latest.fate !== 'answered' && !this.#answered.has(call));
    const waitsInVain = this.#calls.size > 0 && lacksAnswer && requests.every(isInterrupted);
    if (waitsInVain && !this.#isFull() && this.sandbox.clock.countTimers() === 0) return 'hung';
    return this.#isBusy() ? 'busy' : 'idle';
  }

  /** Whether more requests may come. Chores such as a heartbeat go on for ever, so they count only while requests do. */
  #isBusy(): boolean {
    const isSending = this.#lastRequestMs > this.#run.nowMs / 2;
    // A call may return as soon as it has the headers, and leave a stalled body behind.
    const isAwaited = ({ fate, answer }: PendingRequest) =>
      this.#calls.size > 0 || fate !== 'lost' || answer.status === undefined;
    return (
      [...this.#requests.values()].some(isAwaited) ||
      [...this.sandbox.timers.values()].some(({ timer, isChore }) => timer.hasRef() && (isSending || !isChore))
    );
  }

  #whyUntested(): string | undefined {
    if (!this.#makeCall) return 'your setup never settles';
    if (this.#calls.size > 0 && !this.#isFull() && this.#stateOfCode() === 'idle')
      return 'your code never settles: a call waits for something that is neither a timer nor a request of this run';
    if (this.#ids.size === 0)
      return `your code makes no request${this.#firstError ? `, and throws ${this.#firstError}` : ' to the url'}`;
    return undefined;
  }
}
