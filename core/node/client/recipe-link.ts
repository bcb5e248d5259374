/**
 * Stands between a recipe's machine and a real session, and adds what takes a clock.
 *
 * The machines know how to recover from a lost request without leaving a znode behind. So to retry after any other error,
 * the link waits, and then reports a ConnectionLoss. They also know how to doubt a lock and verify it, so the link reports
 * the end of the session's lease as a disconnection.
 */

import type { Replied } from '../../machines/session/events.ts';
import type { Typed } from '../../trace/record.ts';
import { errors, type ErrorName } from '../../zk/errors.ts';
import type { LeaseMonitor } from './lease-monitor.ts';
import type { RecipeRules, RequestRule } from './recipe-rules.ts';
import { isTemporary, isWorthRetrying, maxRetries, retryDelayMs } from './retry-rules.ts';
import { withReason } from './zookeeper-error.ts';

export interface LinkedRecipe {
  rules: RecipeRules;
  /** What it holds, as a warning names it: `the lock on /jobs`. */
  name: string;
  /** Undefined for a session that isn't on our sockets. */
  lease(): LeaseMonitor | undefined;
  isConnected(): boolean;
  sessionId(): string;
  /** Sends an event to the machine. */
  deliver(event: Typed): void;
  /** Called after a warning that a request keeps failing in this state. The link goes on retrying. */
  onStuck(state: string): void;
}

/** A request that keeps failing. */
interface Failing {
  failures: number;
  postponements: number;
  hasWarned: boolean;
  retry?: NodeJS.Timeout;
}

/** What the session itself answers when it has no connection. The machines handle these. */
const sessionErrors: readonly ErrorName[] = [
  'ConnectionLoss',
  'SessionExpired',
  // For a request so large that it keeps breaking connections.
  'MarshallingError',
  'AuthFailed',
  'SessionClosedRequireSaslAuth',
];

/** How a grant waits for the lease: a little longer each time, and with a warning after about five seconds. */
const postponing = { stepMs: 50, maxMs: 500, warnAt: 15 };

export class RecipeLink {
  readonly #recipe: LinkedRecipe;
  /** By request id. Created lazily, because most locks never meet an error. */
  #failing: Map<string, Failing> | undefined;
  #state = '';
  #hasHeld = false;
  #mayOwnZnode = false;
  #preparationError: ErrorName | undefined;

  constructor(recipe: LinkedRecipe) {
    this.#recipe = recipe;
  }

  /** @param state the machine's top-level state. */
  entered(state: string): void {
    if (state === this.#state) return;
    const { states } = this.#recipe.rules;
    const role = states[state]?.role;
    const hasNewRole = role !== states[this.#state]?.role;
    this.#state = state;
    this.#hasHeld ||= role === 'holder';
    if (hasNewRole) this.#recipe.lease()?.setRole(this, role);
  }

  /** Makes a held lock doubtful, synchronously, if the session's lease has ended. */
  checkLease(): void {
    if (this.#state !== 'held' || this.#recipe.lease()?.isValid() !== false) return;
    this.#recipe.deliver({ type: 'suspended' });
    this.#prompt('connected');
  }

  /** Makes the machine watch its znode again. */
  renewWatches(): void {
    this.#prompt(this.#recipe.rules.requests['attend']!.repeatedBy!);
  }

  /** Its caller has had the last answer. Unlike a lock, a registrar that has failed doesn't clean up or stop by itself. */
  abandoned(): void {
    const isUnfinished =
      this.#state === this.#recipe.rules.starting || (this.#state === 'refused' && this.#mayOwnZnode);
    if (isUnfinished) this.#recipe.deliver({ type: 'withdraw' });
  }

  replied(reply: Replied): void {
    const rule = this.#recipe.rules.requests[purposeOf(reply.id)]!;
    if (rule.creates && (reply.error === null || !errors[reply.error].definite)) this.#mayOwnZnode = true;
    const error = this.#unhandledError(reply, rule);
    if (error !== undefined && rule.prepares) this.#preparationError = error;
    else if (error !== undefined) this.#failed(reply.id, rule, error);
    else if (rule.grants && reply.error === null && !this.#canGrant()) this.#postpone(reply.id, rule);
    else this.#pass(reply);
  }

  #canGrant(): boolean {
    return !this.#recipe.rules.states[this.#state]?.role || this.#recipe.lease()?.canGrant() !== false;
  }

  #postpone(id: string, rule: RequestRule): void {
    const count = ++this.#failingOf(id).postponements;
    if (count === postponing.warnAt)
      process.emitWarning(
        `can’t hold ${this.#recipe.name} yet: no quorum confirms the session in time. If ZooKeeper is only slow, raise timeoutMs or set probeQuorum: false`,
      );
    this.#retry(id, rule, Math.min(postponing.maxMs, count * postponing.stepMs));
  }

  #unhandledError({ error }: Replied, rule: RequestRule): ErrorName | undefined {
    const earlier = this.#preparationError;
    if (rule.dependsOnPreparation) this.#preparationError = undefined;
    if (error !== null && sessionErrors.includes(error) && !this.#recipe.isConnected()) return undefined;
    if (earlier !== undefined && rule.dependsOnPreparation?.(error)) return earlier;
    return error === null || rule.expects.includes(error) ? undefined : error;
  }

  #failed(id: string, rule: RequestRule, error: ErrorName): void {
    const failing = this.#failingOf(id);
    if (!isWorthRetrying(error, ++failing.failures)) {
      const problem = this.#problemOf(id);
      const givesUp = this.#state === this.#recipe.rules.starting && !isTemporary(error);
      if (problem === undefined || (givesUp && failing.failures > maxRetries))
        return this.#pass({ type: 'replied', id, error, body: null });
      // The refusal may come from a race, such as a parent that was deleted right after it had been created.
      if (givesUp) return this.#retry(id, rule, retryDelayMs(failing.failures));
      if (!failing.hasWarned) this.#warn(problem, error);
      failing.hasWarned = true;
      // Node emits a warning on the next tick, and a program may exit as soon as its call has resolved.
      process.nextTick(this.#recipe.onStuck, this.#state);
    }
    this.#retry(id, rule, retryDelayMs(failing.failures));
  }

  /** @returns undefined if the machine can be given the error: it will tell its caller, or nothing depends on it. */
  #problemOf(id: string): string | undefined {
    const { states, starting } = this.#recipe.rules;
    if (!this.#hasHeld && (!this.#mayOwnZnode || this.#state === starting)) return undefined;
    const mustSucceed = states[this.#state]?.mustSucceed;
    return mustSucceed?.requests.includes(purposeOf(id)) ? mustSucceed.problem : undefined;
  }

  #warn(problem: string, error: ErrorName): void {
    const what = withReason(`${problem} ${this.#recipe.name}`, error);
    process.emitWarning(`${what}. The client keeps trying while its session lasts`);
  }

  #retry(id: string, { repeatedBy }: RequestRule, afterMs: number): void {
    const failing = this.#failingOf(id);
    clearTimeout(failing.retry);
    failing.retry = setTimeout(() => {
      this.#recipe.deliver({ type: 'replied', id, error: 'ConnectionLoss', body: null });
      if (repeatedBy) this.#prompt(repeatedBy);
    }, afterMs);
  }

  /** Without a connection, the next one will prompt the machine. */
  #prompt(type: string): void {
    if (this.#recipe.isConnected()) this.#recipe.deliver({ type, sessionId: this.#recipe.sessionId() });
  }

  #pass(reply: Replied): void {
    clearTimeout(this.#failing?.get(reply.id)?.retry);
    this.#failing?.delete(reply.id);
    this.#recipe.deliver(reply);
  }

  #failingOf(id: string): Failing {
    this.#failing ??= new Map();
    if (!this.#failing.has(id)) this.#failing.set(id, { failures: 0, postponements: 0, hasWarned: false });
    return this.#failing.get(id)!;
  }
}

/** @returns `leave` for `write/leave`. */
function purposeOf(id: string): string {
  return id.slice(id.indexOf('/') + 1);
}
