import * as v from 'valibot';
import { createActor, type ActorRefFrom, type AnyActorRef, type AnyActorScope, type AnyMachineSnapshot } from 'xstate';
import { semaphoreKind } from '../../machines/lock/line.ts';
import { lockMachine, type LockInput } from '../../machines/lock/lock.ts';
import { kazooKinds } from '../../machines/lock/read-write-lock.ts';
import type { Acl } from '../../zk/messages.ts';
import { validatePath } from '../../zk/paths.ts';
import { aclOption } from '../client/arguments.ts';
import { refuse } from '../wire/argument-error.ts';
import { checkOptions, numberThat, strictOptions } from '../wire/check-options.ts';
import { recordingOf } from './actor-recording.ts';
import { lockWiring, type LockWiring } from './lock-wiring.ts';
import type { SessionActor } from './session-on.ts';
import { standalone, type Standalone } from './standalone.ts';

/** The input of a {@link lockOn} actor. */
export interface LockOnInput {
  /** The lock's znode, such as `/jobs/nightly`. It is created if it is missing. */
  path: string;
  /**
   * A name without a slash, which becomes part of this holder's znode.
   * @default `actor`
   */
  contender?: string;
  /**
   * How many may hold the lock at once. More than one make it a semaphore.
   * @default 1
   */
  permits?: number;
  /** How long acquiring the lock may take. There is no limit by default. */
  acquireWithinMs?: number;
  /** Whether the holder may acquire the lock again. It must then release the lock as many times. */
  reentrant?: boolean;
  /** Whether the holder emits `unwelcome` when another client asks it to release the lock. */
  revocable?: boolean;
  /** The permissions of the znodes that the lock creates. By default, anyone may do anything. */
  acl?: Acl[] | undefined;
}

/**
 * The options that `lockOn` and `withLock` share.
 *
 * @internal
 */
export const lockEntries = {
  permits: v.optional(numberThat((count) => Number.isSafeInteger(count) && count >= 1, 'a whole number from 1 up')),
  acquireWithinMs: v.optional(numberThat((ms) => ms >= 0, 'a number of milliseconds from 0 up')),
  acl: aclOption,
};

const lockInput = strictOptions({
  path: v.unknown(),
  contender: v.optional(v.custom<string>(isContender, 'a name without a slash')),
  reentrant: v.optional(v.boolean('true or false')),
  revocable: v.optional(v.boolean('true or false')),
  ...lockEntries,
} satisfies Record<keyof LockOnInput, unknown>);

function isContender(name: unknown): boolean {
  return typeof name === 'string' && !name.includes('/') && validatePath(`/_${name}`) === undefined;
}

type SessionLock = Standalone<typeof lockMachine, LockOnInput>;
export type LockActor = ActorRefFrom<SessionLock>;

/** Numbers the locks, so that those on one session never share a znode's name or a request's id. */
let lockCount = 0;

/**
 * Returns {@link lockMachine}, wired to a session, so that you can acquire and release the lock yourself. It takes
 * the same lock or semaphore as {@link withLock}.
 *
 * - The lock becomes `doubtful` when its session is disconnected. It also does when no quorum confirms the session,
 *   although the session's actor then stays `connected`.
 * - The lock becomes `lost` when its session ends, or someone deletes its znode.
 * - Beside another library's incompatible lock, `acquire` fails with `intruded`. If such a lock appears later, yours
 *   emits `intruded`, and stays `doubtful` until you release it.
 *
 * Stopping the actor releases the lock, or leaves its queue. The lock repeats a refused release, and emits `released`
 * only when its znode is gone. The actor can't be restored from a snapshot. It fails with a `TypeError` if its
 * {@link LockOnInput} is invalid, or if no session has the `systemId`.
 *
 * @param session A running actor of {@link sessionOn}, or its `systemId`.
 * @see docs/machines/locks.md#acquire-and-release-a-lock-yourself
 */
export function lockOn(session: SessionActor | string): SessionLock {
  if (typeof session !== 'string') findSession(session, undefined, 'lockOn');
  return wiredLock(session, ({ self, system }) => {
    const input = validInput((self as unknown as { options: { input: unknown } }).options.input);
    return lockWiring(findSession(session, system, 'lockOn'), input);
  });
}

/** @internal */
export function wiredLock(session: SessionActor | string, wiringOf: (scope: AnyActorScope) => LockWiring): SessionLock {
  return standalone<typeof lockMachine, LockOnInput>(lockMachine, {
    clock: {},
    input: (given: unknown) => machineInput(validInput(given)),
    recorded: ({ system }) => ({ session: recordingOf(findSession(session, system, 'lockOn')) }),
    isContinued: (last) => !hasNoZnode(last),
    connect(scope) {
      const wiring = wiringOf(scope);
      const detach = wiring.attach(scope.self as LockActor);
      return (last) => {
        detach();
        leave(scope.self, last, wiring);
      };
    },
  });
}

export function findSession(session: unknown, system: AnyActorRef['system'] | undefined, user: string): SessionActor {
  const found = (typeof session === 'string' ? system?.get(session) : session) as SessionActor | undefined;
  if (typeof found?.send === 'function') return found;
  return refuse(session, `the session of ${user}`, 'from sessionOn(…), or the systemId of a running one');
}

export function validLockPath(path: unknown): string {
  if (typeof path !== 'string') return refuse(path, "a lock's path", "a string such as '/jobs/report'");
  const wrong = validatePath(path);
  if (wrong !== undefined) throw new TypeError(`"${path}" cannot be a lock's path: ${wrong}`);
  return path;
}

function validInput(given: unknown): LockOnInput {
  const input = checkOptions(lockInput, given, 'lockOn: input');
  return { ...input, path: validLockPath(input.path) };
}

/** With one permit it is the client's `lock()`, and with more it is the client's `semaphore()`. */
function machineInput({ acl: _, contender = 'actor', permits = 1, ...input }: LockOnInput): LockInput {
  lockCount++;
  return {
    ...input,
    permits,
    contender: `${contender}-${lockCount}`,
    as: `lock-${lockCount}`,
    kind: permits === 1 ? kazooKinds.write : semaphoreKind(permits),
    amongOthers: permits === 1 ? 'lock' : 'semaphore',
  };
}

/** A stopped actor can't wait for replies, so a copy removes its znode, across as many connections as that takes. */
function leave(stopped: AnyActorRef, last: AnyMachineSnapshot, wiring: LockWiring): void {
  if (hasNoZnode(last)) return;
  const context = { ...(last.context as LockInput), holds: 1 };
  const snapshot = lockMachine.getPersistedSnapshot({ ...last, context } as never);
  const machine = standalone(lockMachine, { clock: {}, recorded: () => recordingOf(stopped) });
  const copy = createActor(machine, { snapshot, input: context });
  copy.send({ type: 'cancel' });
  copy.send({ type: 'release' });
  const detach = wiring.attach(copy);
  copy.subscribe((now) => {
    if (!hasNoZnode(now)) return;
    detach();
    copy.stop();
  });
  copy.start();
}

function hasNoZnode({ value }: AnyMachineSnapshot): boolean {
  return value === 'idle' || value === 'lost' || value === 'failed';
}
