import type { LockInput } from '../../machines/lock/lock.ts';
import { kazooKinds, readLock, writeLock } from '../../machines/lock/read-write-lock.ts';
import type { Recipe } from '../../machines/lock/line.ts';
import { acquireLock, type Lock, type LockOptions, type Term } from './lock.ts';
import {
  rejectNextTurn,
  type Data,
  validData,
  validFunction,
  validPath,
  validSignal,
  ArgumentError,
} from './arguments.ts';
import { lead } from './lead.ts';
import { register, type Registration } from './register.ts';
import type { SubmitRequest } from './requests.ts';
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
   * Allows as many holders at a time as there are permits. All clients must pass the same number. Shares permits with
   * Curator's `InterProcessSemaphore` and `InterProcessMutex`, but fails alongside `InterProcessSemaphoreV2` or kazoo's
   * `Semaphore`.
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
  register(path: string, data?: Data): Promise<Registration>;
}

/** @param makeRoot creates the client's chroot znode. */
export function clientRecipes(session: ClientSession, makeRoot: () => Promise<void>): Recipes {
  let asked = 0;
  /** Each call is a separate contender, so that calls exclude each other. */
  const on = (path: string, amongOthers: Recipe) => ({
    path: validPath(path),
    contender: String(++asked),
    amongOthers,
    listsAtOnce: true,
  });
  const call = <T>(run: (session: RecipeSession) => Promise<T>) => callRecipe(session, makeRoot, run);
  const acquire = (input: LockInput, waiting: LockOptions) => call((session) => acquireLock(session, input, waiting));

  return {
    lock(path, options) {
      const [input, waiting] = [writeLock(on(path, 'lock'), kazooKinds), validSignal(options)];
      return acquire(input, waiting);
    },
    readLock(path, options) {
      const [input, waiting] = [readLock(on(path, 'readLock'), kazooKinds), validSignal(options)];
      return acquire(input, waiting);
    },
    semaphore(path, permits, options) {
      if (!Number.isInteger(permits) || permits < 1)
        throw new TypeError(`permits must be a whole number from 1, not ${String(permits)}`);
      // The name includes the number of permits, for people reading server logs. Curator's contenders look for its
      // suffix.
      const input = { permits, kind: `-lease-of-${permits}-lock-`, ...on(path, 'semaphore') };
      const waiting = validSignal(options);
      return acquire(input, waiting);
    },
    lead(path, work, options) {
      const [input, waiting] = [writeLock(on(path, 'lock'), kazooKinds), validSignal(options)];
      validFunction(work, 'the work of a leader');
      return call((session) => lead(session, input, work, waiting));
    },
    register(path, data = '', ...more: unknown[]) {
      if (more[0] !== undefined) throw new ArgumentError('a registration can have no options');
      const entry = [validPath(path), validData(data)] as const;
      return call((session) => register(session, ...entry));
    },
  };
}

/**
 * Runs a recipe, and does what its machines cannot. They get only an error's name; the caller gets the full error. They
 * get it in order with watch events, once the session has finished its current step. And they create missing parts of a
 * path, but cannot name the client's own root.
 *
 * @param makeRoot creates that root if it is missing.
 */
async function callRecipe<T>(
  session: ClientSession,
  makeRoot: () => Promise<void>,
  run: (session: RecipeSession) => Promise<T>,
): Promise<T> {
  /** Why the last request failed; undefined if it did not. */
  let failure: ZooKeeperError | undefined;
  const submit: SubmitRequest = (request, more, answered) =>
    session.submit(request, more, (error, body) =>
      queueMicrotask(() => {
        failure = error ?? undefined;
        answered(error, body);
      }),
    );
  // Field by field: spread copies get several object shapes, and all code that reads them is compiled for each.
  const { subscribe, now, opensAnother, defer, trace } = session;
  const ours: RecipeSession = { submit, subscribe, now, opensAnother, defer, trace };
  /** The work of a leader may fail with an error of the same name, but then the recipe's own requests have not. */
  const isOurs = (error: unknown) => failure !== undefined && failure.name === (error as Error | undefined)?.name;

  try {
    return await run(ours);
  } catch (error) {
    if (!isOurs(error)) return rejectNextTurn(error);
    if (failure!.name !== 'NoNode') return rejectNextTurn(failure!.name === 'MarshallingError' ? failure : error);
  }
  await makeRoot();
  return run(ours);
}
