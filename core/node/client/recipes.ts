import * as v from 'valibot';
import type { LockInput } from '../../machines/lock/lock.ts';
import { kazooKinds, readLock, writeLock } from '../../machines/lock/read-write-lock.ts';
import { semaphoreKind, type Recipe } from '../../machines/lock/line.ts';
import type { Acl } from '../../zk/messages.ts';
import { acquireLock, type Lock, type LockOptions, type Term } from './lock.ts';
import { checkOptions, strictOptions, type EntriesOf } from '../wire/check-options.ts';
import { aclOption, rejectNextTurn, type Data, validData, validFunction, validPath } from './arguments.ts';
import { lead } from './lead.ts';
import { register, type RegisterOptions, type Registration } from './register.ts';
import { withAcl, type SubmitRequest } from './requests.ts';
import type { ClientSession, RecipeSession } from './session.ts';
import type { ZooKeeperError } from './zookeeper-error.ts';

/**
 * The methods of a client that coordinate processes. Each creates any znodes that are missing from its path, including
 * the chroot.
 * @see docs/client/errors.md#errors-inside-locks-and-other-recipes
 */
export interface Recipes {
  /**
   * Waits for an exclusive lock. Locks are granted in the order requested, and aren't re-entrant. The call rejects
   * with:
   *
   * - the reason of your `signal`, if that aborts while you wait;
   * - `SessionExpired`, if the session ends while you wait;
   * - `BadArguments`, if an option is unknown or invalid, or the path has another library's incompatible lock;
   * - `BadArguments`, if the path's sequence numbers are used up, which takes 2³¹ − 1 acquisitions. Delete the path's
   *   znode once it is empty, unless the server has done so;
   * - the error of a request that the server refuses, such as `NoAuth`.
   *
   * @see docs/client/locks.md
   */
  lock(path: string, options?: LockOptions): Promise<Lock>;
  /**
   * Waits for a shared lock. Any number of readers can hold it while nobody holds `lock` or `semaphore` on the same
   * path. The call rejects as {@link ZooKeeper.lock} does.
   */
  readLock(path: string, options?: LockOptions): Promise<Lock>;
  /**
   * Waits for one of the semaphore's `permits`, which you hold and release as you do a lock. If a caller ahead of you in the queue passed fewer permits, that smaller limit
   * applies to you too, so a raised limit takes effect once the holders with the old limit have left. A `lock` or
   * `readLock` on the same path counts as a limit of one.
   *
   * The call rejects as {@link ZooKeeper.lock} does, and with a `TypeError` unless `permits` is a positive whole
   * number.
   */
  semaphore(path: string, permits: number, options?: LockOptions): Promise<Lock>;
  /**
   * Joins an election, and runs `work` when this client becomes the leader. The call settles as `work` does, and the
   * next client then leads. If the signal of `work` aborts, its result is ignored, and it runs again when the client is
   * sure to lead.
   *
   * The call rejects as {@link ZooKeeper.lock} does, even while you lead, but only after `work` has returned. If the
   * client opens a new session after an expiry, it rejoins the election instead of rejecting.
   *
   * @see docs/client/locks.md#elect-a-leader
   */
  lead<T>(path: string, work: (term: Term) => T | Promise<T>, options?: LockOptions): Promise<T>;
  /**
   * Keeps an ephemeral znode at the path until you withdraw it or close the client. If another session's znode is
   * there, the call waits for it to disappear. The call rejects if the session ends first, or if the server refuses to
   * create the znode.
   *
   * @see docs/client/locks.md#register-a-service
   */
  register(path: string, data?: Data, options?: RegisterOptions): Promise<Registration>;
}

/** Creates the client's chroot znode, if it is missing. */
export type CreateChroot = (acl: Acl[] | undefined) => Promise<void>;

export function clientRecipes(session: ClientSession, createChroot: CreateChroot): Recipes {
  let contenders = 0;
  /** Each call is a separate contender, so that calls exclude each other. */
  const on = (path: string, amongOthers: Recipe) => ({
    path: validPath(path),
    contender: String(++contenders),
    amongOthers,
    listsAtOnce: true,
  });
  const call = <T>({ acl }: LockOptions, run: (session: RecipeSession) => Promise<T>) =>
    callRecipe(session, createChroot, acl, run);
  const acquire = (input: LockInput, options: LockOptions) =>
    call(options, (session) => acquireLock(session, input, options));

  return {
    lock: (path, options) => acquire(writeLock(on(path, 'lock'), kazooKinds), validLockOptions(options)),
    readLock: (path, options) => acquire(readLock(on(path, 'readLock'), kazooKinds), validLockOptions(options)),
    semaphore(path, permits, options) {
      if (!Number.isInteger(permits) || permits < 1)
        throw new TypeError(`permits must be a positive whole number, not ${String(permits)}`);
      const input = { permits, kind: semaphoreKind(permits), ...on(path, 'semaphore') };
      return acquire(input, validLockOptions(options));
    },
    lead(path, work, options) {
      const input = writeLock(on(path, 'lock'), kazooKinds);
      const valid = validLockOptions(options);
      validFunction(work, 'work');
      return call(valid, (session) => lead(session, input, work, valid));
    },
    register(path, data = '', options = {}) {
      const valid = checkOptions(registerOptions, options, 'options');
      const entry = [validPath(path), validData(data)] as const;
      return call(valid, (session) => register(session, ...entry, valid));
    },
  };
}

const registerOptions = strictOptions({
  acl: aclOption,
  ended: v.optional(v.custom<RegisterOptions['ended']>((ended) => typeof ended === 'function', 'a function')),
} satisfies EntriesOf<RegisterOptions>);

const lockOptions = strictOptions({
  signal: v.pipe(
    v.nullish(v.custom<AbortSignal>(isSignal, 'an AbortSignal')),
    v.transform((signal) => signal ?? undefined),
  ),
  acl: aclOption,
} satisfies EntriesOf<LockOptions>);

function isSignal(value: unknown): boolean {
  return typeof (value as Partial<AbortSignal>).throwIfAborted === 'function';
}

function validLockOptions(options: LockOptions | undefined): LockOptions {
  return options === undefined ? {} : checkOptions(lockOptions, options, 'options');
}

/**
 * Runs a recipe, and adds what its machines can't do. They see only an error's name, while the caller gets the full
 * error. Replies reach them in order with watch events, after the session's current step. And they create missing
 * parents, but can't name the chroot.
 */
async function callRecipe<T>(
  session: ClientSession,
  createChroot: CreateChroot,
  acl: Acl[] | undefined,
  run: (session: RecipeSession) => Promise<T>,
): Promise<T> {
  /** Why the last request failed; undefined if it did not. */
  let failure: ZooKeeperError | undefined;
  const submit: SubmitRequest = (request, options, onReply) =>
    session.submit(withAcl(request, acl), options, (error, body) =>
      queueMicrotask(() => {
        failure = error ?? undefined;
        onReply(error, body);
      }),
    );
  // Field by field: spread copies get several object shapes, and all code that reads them is compiled for each.
  const { subscribe, now, opensAnother, defer, errorOf, runRecipe, guardWork } = session;
  const recipeSession: RecipeSession = {
    submit,
    subscribe,
    now,
    opensAnother,
    defer,
    errorOf,
    runRecipe,
    guardWork,
  };
  /** The work of a leader may fail with an error of the same name, but then the recipe's own requests have not. */
  const isOurs = (error: unknown) => failure !== undefined && failure.name === (error as Error | undefined)?.name;

  try {
    return await run(recipeSession);
  } catch (error) {
    if (!isOurs(error)) return rejectNextTurn(error);
    // The request's own error gives the sizes, but must not hide that an earlier request may have happened.
    const isBetter = failure!.name === 'MarshallingError' && (!failure!.definite || (error as ZooKeeperError).definite);
    if (failure!.name !== 'NoNode') return rejectNextTurn(isBetter ? failure : error);
  }
  await createChroot(acl);
  return run(recipeSession);
}
