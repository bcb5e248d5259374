import { createActor, type NonReducibleUnknown, type PromiseActorLogic } from 'xstate';
import { clockOf } from '../../kernel/xstate-internals.ts';
import type { Intruder } from '../../machines/lock/line.ts';
import type { WhyFailed } from '../../machines/lock/lock.ts';
import { kazooKinds, writeLock } from '../../machines/lock/read-write-lock.ts';
import { errors, type ErrorName } from '../../zk/errors.ts';
import { optionalAcl } from '../client/arguments.ts';
import { checkedController } from '../client/checked-signal.ts';
import { warnOfUnknownLock, whyExhausted } from '../client/lock.ts';
import { reasonFor } from '../client/zookeeper-error.ts';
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
import { findSession, readInput, wiredLock, type LockActor, type LockOnInput } from './lock-on.ts';
import { lockWiring } from './lock-wiring.ts';
import { PolicyError } from './policy-error.ts';
import type { WorkProgress } from './progress.ts';
import type { SessionActor, SocketSession } from './session-on.ts';
import { shapeOf } from './shape-of.ts';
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
  options: Pick<LockOnInput, 'acquireWithinMs' | 'acl'> = {},
): PromiseActorLogic<Output, Input> {
  if (typeof session !== 'string' && !isActorLogic(session)) findSession(session, undefined, 'withLock');
  if (typeof path !== 'function') readInput({ path });
  const run = runnerOf(work, 'withLock');
  const shape = shapeOf<typeof options>()(optional({ acquireWithinMs: waitLimit, acl: optionalAcl }));
  const settings = validShape(options, shape, 'withLock: options');

  return actorOf<Output, Input>('lock', work, waiting, async (invocation) => {
    const { self } = invocation;
    const input = { ...settings, path: typeof path === 'function' ? path({ input: invocation.input as Input }) : path };
    readInput(input);
    const running = isActorLogic(session)
      ? createActor(session).start()
      : findSession(session, self.system, 'withLock');
    try {
      return await whileHeld(running, input, invocation, run);
    } finally {
      if (isActorLogic(session)) running.stop();
    }
  });
}

function asClientLock(input: LockOnInput) {
  return writeLock({ ...readInput(input), amongOthers: 'lock' }, kazooKinds);
}

/** Rejects as soon as the lock is in doubt or the invoking state is left, without waiting for the work to stop. */
async function whileHeld(
  session: SessionActor,
  input: LockOnInput,
  invocation: Invocation,
  run: Job,
): Promise<unknown> {
  const { path } = input;
  const wiring = lockWiring(session, input, (state) => state === 'doubtful' && lose());
  const lock = createActor(
    wiredLock(asClientLock, () => wiring),
    { input, clock: clockOf(invocation.self.system) },
  );
  const certain = checkedController(wiring.checkLease);
  const { signal } = certain;
  const aborted = new Promise<never>((_, reject) =>
    signal.addEventListener('abort', () => reject(signal.reason as Error)),
  );
  const lose = () =>
    certain.abort(new PolicyError({ error: 'lost', definite: false }, `another client may hold the lock on ${path}`));
  let doubts = lock.on('doubted', lose);
  invocation.signal.addEventListener('abort', () => certain.abort(invocation.signal.reason));
  for (const type of ['lost', 'intruded'] as const) lock.on(type, lose);
  lock.on('failed', (event) => certain.abort(acquireError(event, input, session.getSnapshot().matches('connected'))));
  lock.on('puzzled', ({ name }) => warnOfUnknownLock(name, path));
  const untilHeld = () =>
    Promise.race([aborted, new Promise<{ token: number }>((resolve) => lock.on('held', resolve))]);

  try {
    lock.start();
    lock.send({ type: 'acquire' });
    invocation.reportProgress(waiting);
    const { token } = await untilHeld();
    if (!signal.aborted) invocation.reportProgress(holding);
    signal.throwIfAborted();
    lock.send({ type: 'attend' });
    const self = fenced(invocation.self, token);
    const output = await Promise.race([aborted, run({ ...inside(invocation, holding, signal), self })]);
    // A process that was paused finishes its work before it learns that its session has expired. Nothing is left to
    // stop now, so we can wait for the answer, as long as there is a connection.
    doubts.unsubscribe();
    doubts = session.on('suspended', lose);
    verify(lock);
    await untilHeld();
    signal.throwIfAborted();
    return output;
  } finally {
    doubts.unsubscribe();
    lock.stop();
  }
}

/** Makes the lock check its znode, as it does after a reconnection. */
function verify(lock: LockActor): void {
  lock.send({ type: 'suspended' });
  lock.send({ type: 'connected', sessionId: lock.getSnapshot().context.sessionId });
}

function acquireError(
  { why, by }: { why: WhyFailed; by?: Intruder },
  { path, acquireWithinMs }: LockOnInput,
  isConnected: boolean,
): PolicyError {
  const what = `did not get the lock on ${path}`;
  if (why !== 'deadline') return new PolicyError({ error: why, definite: true }, what + causeOf(why, by));
  const outage = isConnected ? '' : ': no connection to ZooKeeper';
  return new PolicyError(
    { error: 'timeout', definite: true },
    `${what}${outage} (acquireWithinMs is ${acquireWithinMs})`,
  );
}

function causeOf(why: WhyFailed, by: Intruder | undefined): string {
  if (by) return `, where ${by.who} is in use`;
  if (why === 'exhausted') return `: ${whyExhausted}`;
  if (why === 'NoNode') return ': its chroot or a parent does not exist';
  return why in errors ? `: ${reasonFor(why as ErrorName)}` : '';
}
