import { createActor, type ActorRefFrom, type AnyActorRef, type AnyMachineSnapshot } from 'xstate';
import { lockMachine, type LockInput } from '../../machines/lock/lock.ts';
import type { Submit } from '../../machines/session/events.ts';
import { validatePath } from '../../zk/paths.ts';
import { validOptions } from '../client/arguments.ts';
import type { SessionActor } from './session-on.ts';
import { standalone, type Standalone } from './standalone.ts';
import { refuse } from './valid-shape.ts';

const optional = ['contender', 'permits', 'acquireWithinMs', 'reentrant', 'revocable'] as const;

export type LockOnInput = Pick<LockInput, 'path'> & Partial<Pick<LockInput, (typeof optional)[number]>>;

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
  return lockWithInput(session, readInput);
}

export function lockWithInput(session: SessionActor | string, input: (given: LockOnInput) => LockInput): SessionLock {
  return standalone<typeof lockMachine, LockOnInput>(lockMachine, {
    clock: {},
    input,
    connect({ self, system }) {
      const found = findSession(session, system, 'lockOn');
      const unwire = wire(self as LockActor, found);
      return (last) => {
        unwire();
        leave(last, found);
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
  validOptions(input, ['path', ...optional]);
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

/** @returns a function that stops passing the session's events to the lock. */
function wire(lock: LockActor, session: SessionActor): () => void {
  // A lock waits for a session's id. It also gets that of an ended session, so that acquiring fails instead.
  const introduce = () => lock.send({ type: 'connected', sessionId: session.getSnapshot().context.sessionId });
  const isStopped = () => session.getSnapshot().status !== 'active';
  const end = (type: 'expired' | 'closed') => {
    lock.send({ type });
    if (lock.getSnapshot().context.sessionId === '') introduce();
  };
  lock.on('submit', (submit: Submit) => {
    if (isStopped()) lock.send({ type: 'replied', id: submit.id, error: 'SessionExpired', body: null });
    else session.send(submit);
  });
  const subscriptions = [
    ...(['connected', 'suspended', 'notified'] as const).map((type) => session.on(type, lock.send)),
    session.on('replied', (reply) => {
      if (reply.id.startsWith(`${lock.getSnapshot().context.as}/`)) lock.send(reply);
    }),
    session.on('expired', () => end('expired')),
    session.on('closed', () => end('closed')),
    session.on('authFailed', () => end('closed')),
  ];
  if (isStopped() || !session.getSnapshot().matches('connecting')) introduce();
  return () => subscriptions.forEach((subscription) => subscription.unsubscribe());
}

/** A stopped actor can't wait for replies, so a copy removes its znode, across as many connections as that takes. */
function leave(last: AnyMachineSnapshot, session: SessionActor): void {
  if (hasNoZnode(last)) return;
  const context = { ...(last.context as LockInput), holds: 1 };
  const snapshot = lockMachine.getPersistedSnapshot({ ...last, context } as never);
  const copy = createActor(standalone(lockMachine, { clock: {} }), { snapshot, input: context });
  copy.send({ type: 'cancel' });
  copy.send({ type: 'release' });
  const unwire = wire(copy, session);
  copy.subscribe((now) => {
    if (!hasNoZnode(now)) return;
    unwire();
    copy.stop();
  });
  copy.start();
}

function hasNoZnode({ value }: AnyMachineSnapshot): boolean {
  return value === 'idle' || value === 'lost' || value === 'failed';
}
