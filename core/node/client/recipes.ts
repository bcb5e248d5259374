import * as v from 'valibot';
import type { LockInput } from '../../machines/lock/lock.ts';
import { kazooKinds, readLock, writeLock } from '../../machines/lock/read-write-lock.ts';
import { semaphoreKind, type Recipe } from '../../machines/lock/line.ts';
import type { Acl } from '../../zk/messages.ts';
import { acquireLock, type Lock, type LockOptions, type Term } from './lock.ts';
import { checkOptions, strictOptions, type EntriesOf } from '../wire/check-options.ts';
import { aclOption, rejectNextTurn, type Data, validData, validFunction, validPath } from './arguments.ts';
import { lead } from './lead.ts';
import { register, type Registration } from './register.ts';
import { withAcl, type SubmitRequest } from './requests.ts';
import type { ClientSession, RecipeSession } from './session.ts';
import type { ZooKeeperError } from './zookeeper-error.ts';

/**
 * The lessons' machines, running on this client's session. Contenders are served in the order they asked. Missing parts
 * of a path are created. A call that gives up fails with the `signal`'s reason or with a ZooKeeperError.
 */
export interface Recipes {
  /**
   * Excludes everyone else who locks this path with this client or with kazoo's `Lock`, within one client as well.
   * Fails if the path is used by another library's lock that it doesn't exclude, such as Curator's `InterProcessMutex`:
   * for that, use a `semaphore` with one permit.
   */
  lock(path: string, options?: LockOptions): Promise<Lock>;
  /** Excludes clients that `lock` this path, but not other readers. */
  readLock(path: string, options?: LockOptions): Promise<Lock>;
  /**
   * Allows as many holders at a time as there are permits. If clients pass different numbers, a caller obeys the
   * smallest among itself and those ahead of it. Shares permits with Curator's `InterProcessSemaphore` and
   * `InterProcessMutex`, but fails alongside `InterProcessSemaphoreV2` or kazoo's `Semaphore`.
   */
  semaphore(path: string, permits: number, options?: LockOptions): Promise<Lock>;
  /**
   * Runs the work as the only leader on this path, including among users of kazoo's `Election`. Work that was told to
   * stop is restarted if this client turns out to still lead, or leads again, in this session or another. Settles as
   * the work does, or fails if the session ends and no other follows.
   */
  lead<T>(path: string, work: (term: Term) => T | Promise<T>, options?: LockOptions): Promise<T>;
  /**
   * Keeps an ephemeral znode at the path, re-creating it in each new session, until it is withdrawn or the client
   * closes. Resolves once it is first created; another session's znode at that path has to go first.
   */
  register(path: string, data?: Data, options?: Pick<LockOptions, 'acl'>): Promise<Registration>;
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
      const { acl } = checkOptions(registerOptions, options, 'options');
      const entry = [validPath(path), validData(data)] as const;
      return call({ acl }, (session) => register(session, ...entry));
    },
  };
}

const registerOptions = strictOptions({ acl: aclOption });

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
