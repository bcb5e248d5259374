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

export type LockOnInput = Pick<LockInput, 'path'> &
  Partial<Pick<LockInput, 'contender' | 'permits' | 'acquireWithinMs' | 'reentrant' | 'revocable'>> & {
    /** For every znode that the lock creates. By default, anyone may do anything. */
    acl?: Acl[] | undefined;
  };

/**
 * The options that `lockOn` and `withLock` share.
 *
 * @internal
 */
export const lockEntries = {
  acquireWithinMs: v.optional(numberThat((ms) => ms >= 0, 'a number of milliseconds from 0 up')),
  acl: aclOption,
};

const lockInput = strictOptions({
  path: v.unknown(),
  contender: v.optional(v.custom<string>(isContender, 'a name without a slash')),
  permits: v.optional(numberThat((count) => Number.isSafeInteger(count) && count >= 1, 'a whole number from 1 up')),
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
 * The lock machine on a session, taking the same lock as `withLock`. When its actor stops, it releases the lock or leaves the queue.
 *
 * @param session an actor of `sessionOn`, or the `systemId` of one.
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
