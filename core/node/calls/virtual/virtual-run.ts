/** One run: the code and the simulation take turns on the sandbox's clock. */
import { callOfTry } from '../../../facts/overload.ts';
import { CallsRun, type CallsEvent, type CallsPlan } from '../../../language/own-code/calls-run.ts';
import { withOwnCode } from '../../../language/own-code/play-calls.ts';
import { formatDuration } from '../../../text/duration.ts';
import type { Trace } from '../../../trace/record.ts';
import { asksForStream, httpAnswer, idempotencyKeyOf, noStreams } from '../http-answer.ts';
import { httpPatches } from './fake-http.ts';
import { randomPatches } from './fake-random.ts';
import { timePatches } from './fake-time.ts';
import { guardPatches } from './guards.ts';
import { OpenCalls } from './open-calls.ts';
import type { CreateCaller, TryCallsOptions } from './options.ts';
import { epochMs, CodeSandbox, serviceUrl, type CodeAction, type SentRequest } from './sandbox.ts';
import { applyPatches, within } from './scope.ts';
import { describeThrown, findBug } from './thrown.ts';

/** A call with this many requests retries for ever, and the run is cut short. */
const maxRequestsPerCall = 1000;
const maxTurns = 200_000;
/** Code that stays busy for this many turns has used a millisecond. */
const turnsPerMs = 20;

export class VirtualRun {
  readonly sandbox: CodeSandbox;
  readonly #run: CallsRun;
  readonly #endMs: number;
  readonly #options: TryCallsOptions;
  readonly #calls = new OpenCalls();
  readonly #requests = new Map<string, SentRequest>();
  readonly #ids = new Map<SentRequest, string>();
  readonly #keys = new Map<string | undefined, string>();
  #makeCall: Awaited<ReturnType<CreateCaller>> | undefined;
  #lastRequestMs = 0;
  #firstError: string | undefined;
  /** What the clock showed when setup ended. */
  #startMs = epochMs;

  constructor(plan: CallsPlan, options: TryCallsOptions) {
    this.sandbox = new CodeSandbox(plan.header.seed);
    this.sandbox.patches.push(...timePatches(), ...randomPatches(), ...httpPatches(), ...guardPatches(this.sandbox));
    this.#run = new CallsRun(plan);
    this.#endMs = plan.scenario.endMs;
    this.#options = options;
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
    const trace = this.#run.end(this.#isBusy());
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
    return actions.length > 0;
  }

  #apply(action: CodeAction): void {
    if (action.type === 'finish') return this.#run.finish(action.call, action.error);
    if (action.type === 'request') return this.#send(action.request);
    const id = this.#ids.get(action.request) ?? '';
    if (this.#close(id)) this.#run.abort(id);
  }

  #send(request: SentRequest): void {
    const { method, url, header, body } = request;
    if (asksForStream(url.href, header('accept'), body)) return this.sandbox.fail(`your code ${noStreams}`);
    const key = idempotencyKeyOf(header);
    const call = this.#calls.assign(request.call ?? '');
    if (!call)
      return this.sandbox.fail(
        'your setup makes a request; return a function that makes it: ({ url }) => () => fetch(url)',
      );
    // Keys often come from a counter or a pool of random bytes that outlives the run. Only their equality matters.
    if (key && !this.#keys.has(key)) this.#keys.set(key, `#${this.#keys.size + 1}`);
    const id = this.#run.request(call, { method, path: url.pathname, key: this.#keys.get(key) });
    this.#requests.set(id, request);
    this.#ids.set(request, id);
    this.#lastRequestMs = this.#run.nowMs;
  }

  #close(id: string): SentRequest | undefined {
    const request = this.#requests.get(id);
    if (this.#requests.delete(id)) this.#calls.release(callOfTry(id));
    return request;
  }

  #deliver(event: CallsEvent): void {
    const { answer, lostAs } = this.#options;
    if (event.type === 'started') within({ sandbox: this.sandbox, call: event.call }, () => void this.#call(event));
    else if (event.type === 'answered') this.#close(event.request)?.answer(httpAnswer(event.outcome, answer));
    else if (lostAs === 'reset') {
      this.#run.abort(event.request, true);
      this.#close(event.request)?.reset(Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' }));
    }
  }

  async #call({ call, caller }: { call: string; caller: string }): Promise<void> {
    const { sandbox } = this;
    this.#calls.start(call);
    try {
      // Each HTTP library has its own class of response.
      const { statusCode, status = statusCode } = Object(await this.#makeCall!({ caller })) as Record<string, unknown>;
      const failure = (status === 429 || status === 503) && { error: `status ${status}` };
      sandbox.actions.push({ type: 'finish', call, ...failure });
    } catch (thrown) {
      const [error, bug] = [describeThrown(thrown), findBug(thrown)];
      const hint =
        bug instanceof TypeError && this.#ids.size > 0 ? '; if it needs a certain body, set the option answer' : '';
      if (bug) sandbox.fail(`your code throws ${describeThrown(bug)}${hint}`);
      this.#firstError ??= error;
      sandbox.actions.push({ type: 'finish', call, error });
    }
  }

  #isFull(): boolean {
    return this.#run.isFull || this.#calls.mostRequests >= maxRequestsPerCall;
  }

  /** Whether more requests may come. Chores such as a heartbeat go on for ever, so they count only while requests do. */
  #isBusy(): boolean {
    const isSending = this.#lastRequestMs > this.#run.nowMs / 2;
    return (
      this.#requests.size > 0 ||
      [...this.sandbox.timers.values()].some(({ timer, isChore }) => timer.hasRef() && (isSending || !isChore))
    );
  }

  #whyUntested(): string | undefined {
    if (!this.#makeCall) return 'your setup never settles';
    if (this.#calls.size > 0 && !this.#isFull() && !this.#isBusy())
      return 'your code never settles: a call waits for something that is neither a timer nor a request of this run';
    if (this.#ids.size === 0)
      return `your code makes no request${this.#firstError ? `, and throws ${this.#firstError}` : ' to the url'}`;
    return undefined;
  }
}
