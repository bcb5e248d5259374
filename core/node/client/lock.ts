/**
 * The client's locks: `zk.lock()`, `zk.readLock()` and `zk.semaphore()` all end in `acquireLock`.
 *
 * The protocol itself (queueing, watching the predecessor, doubt and loss) is the state machine in
 * core/machines/lock/lock.ts, which the lessons run too. This file runs that machine on a real session and wraps it in
 * a promise and a `Lock`.
 *
 * Functions whose signatures name the machine's types are left out of the published declarations, which must not depend
 * on xstate.
 */
import type { LockEffect, LockInput, WhyFailed } from '../../machines/lock/lock.ts';
import type { Intruder, Recipe } from '../../machines/lock/line.ts';
import type { ErrorName } from '../../zk/errors.ts';
import type { Acl } from '../../zk/messages.ts';
import { lockLost } from '../recorder/shared-recording.ts';
import { callerContext } from './caller-context.ts';
import { checkedController } from './checked-signal.ts';
import { holdingName } from './holding-name.ts';
import { whenAborted } from './when-aborted.ts';
import type { RecipeSession } from './session.ts';
import { ZooKeeperError } from './zookeeper-error.ts';

/**
 * The state of a {@link Lock}.
 *
 * - `held`: the client has no reason to doubt the lock.
 * - `doubtful`: another client may have the lock, because the session is suspended, or because an incompatible lock has
 *   appeared on the path. The lock is `held` again if a suspended session survives.
 * - `lost`: the session has ended, or somebody deleted the lock's znode.
 * - `released`: you have called `release()`.
 */
export type LockState = 'held' | 'doubtful' | 'lost' | 'released';

/**
 * A lock that you have acquired, or a permit of a semaphore.
 * @see docs/client/locks.md#stop-a-late-write
 */
export interface Lock extends AsyncDisposable {
  /**
   * The fencing token, which is greater than every earlier holder's. Tokens are transaction ids, so they skip numbers,
   * and start lower again if the ensemble loses its data.
   */
  readonly token: number;
  /** The current {@link LockState}. Reading it checks the clock, so it notices a freeze that has just ended. */
  readonly state: LockState;
  /**
   * Aborts when the lock stops being `held`, and stays aborted even if the lock becomes `held` again. Reading the
   * signal checks the clock too.
   */
  readonly signal: AbortSignal;
  /**
   * Releases the lock, and resolves when the ensemble has confirmed that or the session is over. If the ensemble
   * refuses, the client warns, resolves, and keeps trying. `await using` calls it for you.
   */
  release(): Promise<void>;
}

/** The options of `lock`, `readLock`, `semaphore` and `lead`. */
export interface LockOptions {
  /**
   * When it aborts, the client leaves the queue, and the call rejects with the signal's reason. A lock that is already
   * held stays held, but a leader's work is told to stop.
   */
  signal?: AbortSignal | undefined;
  /** The ACL of every znode that the call creates, including missing parents. By default, anyone may do anything. */
  acl?: Acl[] | undefined;
}

/** What {@link ZooKeeper.lead} passes to your function. */
export interface Term {
  /** A fencing token, which is greater than every earlier leader's. */
  token: number;
  /** Aborts as soon as another client may lead. Reading it checks the clock. */
  signal: AbortSignal;
}

/**
 * Runs a lock machine on the session until it has the lock, and then until the lock is released or lost. A lock that is
 * released at once is never watched: it would be gone before a reply could report its loss.
 *
 * @internal
 */
export function acquireLock(session: RecipeSession, input: LockInput, { signal }: LockOptions): Promise<Lock> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const asCaller = callerContext();
    let state: LockState = 'held';
    let isIntruded = false;
    let cancelWatch = () => {};
    /** The state it entered when it first stopped being `held`. */
    let ended: Exclude<LockState, 'held'> | undefined;
    /** Created lazily: few callers want the signal, and creating it takes longer than taking the lock. */
    let certain: AbortController | undefined;
    let released: Promise<void> | undefined;
    let confirm = () => {};
    const { deliver, unsubscribe, checkLease } = session.runRecipe(
      session,
      { kind: 'lock', input },
      { onStep: ({ effects }) => (effects as LockEffect[]).forEach(onEffect), onLeftBehind: () => confirm() },
    );
    const stopWaiting = whenAborted(signal, () => deliver('lock', { type: 'cancel' }));

    function onEffect(effect: LockEffect): void {
      switch (effect.type) {
        case 'held':
          stopWaiting();
          cancelWatch = session.defer(() => deliver('lock', { type: 'attend' }));
          state = isIntruded ? 'doubtful' : 'held';
          return resolve(new HeldLock(effect.token, release, currentState, signalOf));
        case 'doubted':
          return become('doubtful');
        case 'lost':
          unsubscribe();
          return become('lost');
        case 'released':
          unsubscribe();
          return confirm();
        case 'failed':
          stopWaiting();
          unsubscribe();
          return reject(effect.why === 'cancelled' ? (signal!.reason as Error) : lockError(session, effect, input));
        case 'intruded':
          if (isIntruded) return;
          isIntruded = true;
          process.emitWarning(lockError(session, { why: 'intruded', by: effect.by }, input).message);
          return become('doubtful');
        case 'puzzled':
          return warnOfUnknownLock(effect.name, input.path);
        case 'submit':
        case 'queued':
        case 'unwelcome':
      }
    }

    function become(next: Exclude<LockState, 'held'>): void {
      // In a sandbox, the machine's earlier steps can arrive after the release.
      if (state !== 'released') state = next;
      cancelWatch();
      end(next);
    }

    function end(next: Exclude<LockState, 'held'>): void {
      ended ??= next;
      if (!certain) return;
      const reason = new Error(`${holdingName(input)} is ${ended}`);
      asCaller(() => certain!.abort(ended === 'released' ? reason : lockLost(reason)));
    }

    /** A process that was paused doesn't know yet that its session was suspended. */
    function currentState(): LockState {
      return state === 'held' && session.now().state !== 'connected' ? 'doubtful' : state;
    }

    function release(): Promise<void> {
      released ??= new Promise((resolve) => {
        confirm = resolve;
        become('released');
        deliver('lock', { type: 'release' });
      });
      return released;
    }

    function signalOf(): AbortSignal {
      certain ??= checkedController(checkLease);
      if (currentState() === 'doubtful') end('doubtful');
      else if (ended) end(ended);
      return certain.signal;
    }

    deliver('lock', { type: 'acquire' });
  });
}

/** A class, because the engine keeps per-object accessors until its next full garbage collection. */
export class HeldLock implements Lock {
  readonly token: number;
  readonly release: () => Promise<void>;
  readonly #state: () => LockState;
  readonly #signal: () => AbortSignal;

  constructor(token: number, release: () => Promise<void>, state: () => LockState, signal: () => AbortSignal) {
    this.token = token;
    this.release = release;
    this.#state = state;
    this.#signal = signal;
  }

  get state(): LockState {
    return this.#state();
  }

  get signal(): AbortSignal {
    return this.#signal();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }
}

const calls: Record<Recipe, string> = {
  lock: 'zk.lock(path)',
  readLock: 'zk.readLock(path)',
  semaphore: 'zk.semaphore(path, 1)',
};

/** @internal */
export const whyExhausted = 'its sequence numbers are used up; delete that znode once it is empty, or use another path';

/** @internal */
export function lockError(
  session: RecipeSession,
  { why, by }: { why: WhyFailed; by?: Intruder },
  { path, amongOthers }: LockInput,
): ZooKeeperError {
  const call = `${amongOthers === 'semaphore' ? 'semaphore' : 'lock'} ${path}`;
  if (by) {
    const instead = by.instead ? `${calls[by.instead]} or another path` : 'another path';
    const what = `${by.who} is in use on ${path}, and both could hold it at the same time: use ${instead}`;
    return new ZooKeeperError('BadArguments', what, { definite: true });
  }
  if (why === 'exhausted') return new ZooKeeperError('BadArguments', `${call}: ${whyExhausted}`);
  const name = why === 'expired' ? 'SessionExpired' : (why as ErrorName);
  return session.errorOf(name, call);
}

/** @internal */
export const warnedPaths = new Set<string>();

/**
 * Warns about a contender from an unknown lock library, once per path.
 *
 * @internal
 */
export function warnOfUnknownLock(name: string, path: string): void {
  if (warnedPaths.has(path)) return;
  warnedPaths.add(path);
  process.emitWarning(`"${name}" on ${path} belongs to an unknown kind of lock, so both may hold it at the same time`);
}
