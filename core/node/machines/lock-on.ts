import { createActor, type ActorRefFrom, type AnyActorRef, type AnyActorScope, type AnyMachineSnapshot } from 'xstate';
import { lockMachine, type LockInput } from '../../machines/lock/lock.ts';
import type { Acl } from '../../zk/messages.ts';
import { validatePath } from '../../zk/paths.ts';
import { optionalAcl, validOptions } from '../client/arguments.ts';
import { namesOf } from '../client/option-names.ts';
import { lockWiring, type LockWiring } from './lock-wiring.ts';
import type { SessionActor } from './session-on.ts';
import { standalone, type Standalone } from './standalone.ts';
import { refuse } from './valid-shape.ts';

export type LockOnInput = Pick<LockInput, 'path'> &
  Partial<Pick<LockInput, 'contender' | 'permits' | 'acquireWithinMs' | 'reentrant' | 'revocable'>> & {
    /** For every znode that the lock creates. By default, anyone may do anything. */
    acl?: Acl[] | undefined;
  };

const inputNames = namesOf<LockOnInput>({
  path: true,
  contender: true,
  permits: true,
  acquireWithinMs: true,
  reentrant: true,
  revocable: true,
  acl: true,
});

type SessionLock = Standalone<typeof lockMachine, LockOnInput>;
export type LockActor = ActorRefFrom<SessionLock>;

/** Numbers the locks, so that those on one session never share a znode's name or a request's id. */
let lockCount = 0;

/**
 * The lock machine on a session. When its actor stops, it releases the lock or leaves the queue.
 *
 * @param session an actor of `sessionOn`, or the `systemId` of one.
 */
export function lockOn(session: SessionActor | string): SessionLock {
  return wiredLock(readInput, ({ self, system }) => {
    const { path, acl } = (self as unknown as { options: { input: LockOnInput } }).options.input;
    return lockWiring(findSession(session, system, 'lockOn'), { path, acl: optionalAcl(acl) });
  });
}

/** @internal */
export function wiredLock(
  input: (given: LockOnInput) => LockInput,
  wiringOf: (scope: AnyActorScope) => LockWiring,
): SessionLock {
  return standalone<typeof lockMachine, LockOnInput>(lockMachine, {
    clock: {},
    input,
    connect(scope) {
      const wiring = wiringOf(scope);
      const detach = wiring.attach(scope.self as LockActor);
      return (last) => {
        detach();
        leave(last, wiring);
      };
    },
  });
}

export function findSession(session: unknown, system: AnyActorRef['system'] | undefined, user: string): SessionActor {
  const found = (typeof session === 'string' ? system?.get(session) : session) as SessionActor | undefined;
  if (typeof found?.send === 'function') return found;
  return refuse(session, `the session of ${user}`, 'from sessionOn(…), or the systemId of a running one');
}

export function readInput(input: LockOnInput | undefined): LockInput {
  if (typeof input?.path !== 'string') refuse(input?.path, "a lock's path", "a string such as '/jobs/report'");
  validOptions(input, inputNames);
  const { path, contender = 'actor', permits = 1, acquireWithinMs = Infinity } = input;
  const wrong = validatePath(path);
  if (wrong !== undefined) throw new TypeError(`"${path}" cannot be a lock's path: ${wrong}`);
  if (contender.includes('/')) throw new TypeError(`contender must be a name without a slash, not "${contender}"`);
  if (!Number.isInteger(permits) || permits < 1)
    throw new TypeError(`permits must be a whole number from 1, not ${permits}`);
  if (typeof acquireWithinMs !== 'number' || !(acquireWithinMs >= 0))
    throw new TypeError('acquireWithinMs must be a number of milliseconds from 0');
  lockCount++;
  return { ...input, permits, contender: `${contender}-${lockCount}`, as: `lock-${lockCount}` };
}

/** A stopped actor can't wait for replies, so a copy removes its znode, across as many connections as that takes. */
function leave(last: AnyMachineSnapshot, wiring: LockWiring): void {
  if (hasNoZnode(last)) return;
  const context = { ...(last.context as LockInput), holds: 1 };
  const snapshot = lockMachine.getPersistedSnapshot({ ...last, context } as never);
  const copy = createActor(standalone(lockMachine, { clock: {} }), { snapshot, input: context });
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
