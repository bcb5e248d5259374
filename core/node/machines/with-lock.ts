import { createActor, type NonReducibleUnknown, type PromiseActorLogic } from 'xstate';
import { clockOf } from '../../kernel/xstate-internals.ts';
import type { Intruder } from '../../machines/lock/line.ts';
import type { WhyFailed } from '../../machines/lock/lock.ts';
import { kazooKinds, writeLock } from '../../machines/lock/read-write-lock.ts';
import { warnOfUnknownLock } from '../client/lock.ts';
import {
  actorOf,
  fenced,
  inside,
  isActorLogic,
  runnerOf,
  type Invocation,
  type InvokedWork,
  type Job,
} from './invoked.ts';
import { findSession, lockWithInput, readInput, type LockActor, type LockOnInput } from './lock-on.ts';
import { PolicyError } from './policy-error.ts';
import type { WorkProgress } from './progress.ts';
import type { SessionActor, SocketSession } from './session-on.ts';
import { numberThat, optional, refuse, validShape } from './valid-shape.ts';

const waitLimit = numberThat((ms) => ms >= 0, 'a number from 0 up', refuse);
const waiting: WorkProgress = { lock: { state: 'waiting' } };
const holding: WorkProgress = { lock: { state: 'held' } };

/**
 * A promise actor that takes the same lock as the client's `lock()`, does the work, and releases it.
 *
 * @param session `sessionOn(…)`, for a new session in each invocation; or a running session, or its `systemId`.
 * @throws {TypeError} for an invalid argument.
 */
export function withLock<Output, Input = NonReducibleUnknown>(
  session: SocketSession | SessionActor | string,
  path: string | ((args: { input: Input }) => string),
  work: InvokedWork<Input, Output>,
  options: { acquireWithinMs?: number } = {},
): PromiseActorLogic<Output, Input> {
  if (typeof session !== 'string' && !isActorLogic(session)) findSession(session, undefined, 'withLock');
  if (typeof path !== 'function') readInput({ path });
  const run = runnerOf(work, 'withLock');
  const limits = validShape(options, optional({ acquireWithinMs: waitLimit }), 'withLock: options');

  return actorOf<Output, Input>('lock', work, waiting, async (invocation) => {
    const { self } = invocation;
    const input = { ...limits, path: typeof path === 'function' ? path({ input: invocation.input as Input }) : path };
    readInput(input);
    const running = isActorLogic(session)
      ? createActor(session).start()
      : findSession(session, self.system, 'withLock');
    const lock = createActor(lockWithInput(running, asClientLock), { input, clock: clockOf(self.system) });
    try {
      return await whileHeld(lock, running, input, invocation, run);
    } finally {
      lock.stop();
      if (isActorLogic(session)) running.stop();
    }
  });
}

function asClientLock(input: LockOnInput) {
  return writeLock({ ...readInput(input), amongOthers: 'lock' }, kazooKinds);
}

/** Rejects as soon as the lock is in doubt or the invoking state is left, without waiting for the work to stop. */
async function whileHeld(
  lock: LockActor,
  session: SessionActor,
  { acquireWithinMs }: LockOnInput,
  invocation: Invocation,
  run: Job,
): Promise<unknown> {
  const { path } = lock.getSnapshot().context;
  const certain = new AbortController();
  const { signal } = certain;
  const aborted = new Promise<never>((_, reject) =>
    signal.addEventListener('abort', () => reject(signal.reason as Error)),
  );
  const lose = () =>
    certain.abort(new PolicyError({ error: 'lost', definite: false }, `another client may hold the lock on ${path}`));
  invocation.signal.addEventListener('abort', () => certain.abort(invocation.signal.reason));
  for (const type of ['doubted', 'lost', 'intruded'] as const) lock.on(type, lose);
  lock.on('failed', (event) =>
    certain.abort(acquireError(event, { path, acquireWithinMs }, session.getSnapshot().matches('connected'))),
  );
  lock.on('puzzled', ({ name }) => warnOfUnknownLock(name, path));

  const held = new Promise<{ token: number }>((resolve) => lock.on('held', resolve));
  lock.start();
  lock.send({ type: 'acquire' });
  invocation.reportProgress(waiting);
  const { token } = await Promise.race([aborted, held]);
  if (!signal.aborted) invocation.reportProgress(holding);
  signal.throwIfAborted();
  lock.send({ type: 'attend' });
  const self = fenced(invocation.self, token);
  const output = await Promise.race([aborted, run({ ...inside(invocation, holding, signal), self })]);
  // A process that was paused finishes its work before it learns that its session has expired.
  if (!(await exists(session, lock.getSnapshot().context.own, aborted))) lose();
  signal.throwIfAborted();
  return output;
}

function exists(session: SessionActor, path: string, aborted: Promise<never>): Promise<boolean> {
  let answer: (isThere: boolean) => void;
  const answered = new Promise<boolean>((resolve) => (answer = resolve));
  const replies = session.on('replied', ({ id, error }) => id === path && answer(error === null));
  session.send({ type: 'submit', id: path, request: { op: 'exists', path, watch: false } });
  return Promise.race([aborted, answered]).finally(() => replies.unsubscribe());
}

function acquireError(
  { why, by }: { why: WhyFailed; by?: Intruder },
  { path, acquireWithinMs }: LockOnInput,
  isConnected: boolean,
): PolicyError {
  const outage = why === 'deadline' && !isConnected ? ': no connection to ZooKeeper' : '';
  const reason = `did not get the lock on ${path}${by ? `, where ${by.who} is in use` : outage}`;
  if (why !== 'deadline') return new PolicyError({ error: why, definite: true }, reason);
  return new PolicyError({ error: 'timeout', definite: true }, `${reason} (acquireWithinMs is ${acquireWithinMs})`);
}
