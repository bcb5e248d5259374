import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { describe, expect, onTestFinished, test } from 'vitest';
import {
  createActor,
  createMachine,
  fromPromise,
  SimulatedClock,
  waitFor,
  type AnyActorLogic,
  type AnyActorRef,
  type AnyMachineSnapshot,
} from 'xstate';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { relay } from '../../../e2e/servers/relay.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect } from '../client.ts';
import { invoke } from './fixtures/invoke.ts';
import { withBreaker, withRetry, type WorkArgs } from './index.ts';
import {
  fencingToken,
  lockOn,
  sessionOn,
  withLock,
  type LockOnInput,
  type SessionActor,
  type SessionOnOptions,
} from './zookeeper.ts';

const server = zookeeper?.split(',')[0] ?? '';
const reaches = (actor: AnyActorRef, state: string) =>
  waitFor(actor, (now: AnyMachineSnapshot) => now.matches(state), { timeout: 60_000 });

function open(address = server, options: SessionOnOptions = {}) {
  const session = createActor(sessionOn(address, options)).start();
  onTestFinished(() => void session.stop());
  return session;
}

/** Work that ends when its signal aborts. */
function obedientWork() {
  let start: (args: WorkArgs) => void;
  const started = new Promise<WorkArgs>((resolve) => (start = resolve));
  return { started, work: (args: WorkArgs) => (start(args), once(args.signal, 'abort')) };
}

async function clientAndPath() {
  const zk = await connect(server);
  onTestFinished(() => zk.close());
  return [zk, `/${randomUUID()}`] as const;
}

function acquire(session: SessionActor, input: LockOnInput) {
  const lock = createActor(lockOn(session), { input }).start();
  lock.send({ type: 'acquire' });
  return lock;
}

describe('a lock actor on ZooKeeper', needs(anyZooKeeper), () => {
  test('leaves no znode when it is stopped while joining, queued or holding twice', async () => {
    const [session, path] = [open(), `/${randomUUID()}`];
    const holder = acquire(session, { path, reentrant: true });
    await reaches(holder, 'held');
    holder.send({ type: 'acquire' });
    acquire(session, { path }).stop();
    const [waiter, last] = [acquire(session, { path }), acquire(session, { path })];
    await reaches(last, 'queued.waiting');
    waiter.stop();
    holder.stop();
    await reaches(last, 'held');
    expect(last.getSnapshot().context.token).toBeGreaterThan(holder.getSnapshot().context.token);
  });

  test('waits for zootrope/client until its deadline', async () => {
    const [zk, path] = [await connect(server), `/${randomUUID()}`];
    await zk.lock(path);
    const session = open();
    const patient = acquire(session, { path });
    await reaches(patient, 'queued.waiting');
    const hasty = acquire(session, { path, acquireWithinMs: 20 });
    expect(await new Promise((resolve) => hasty.on('failed', resolve))).toMatchObject({ why: 'deadline' });
    await zk.close();
    await reaches(patient, 'held');
  });

  test('is doubtful while disconnected, and lost when its session stops', async () => {
    const [between, path] = [await relay(server), `/${randomUUID()}`];
    onTestFinished(between.close);
    const reasons: string[] = [];
    const session = open(between.hostPort, { onConnectionError: (why) => reasons.push(why) });
    const lock = acquire(session, { path });
    await reaches(lock, 'held');
    between.cut();
    await reaches(lock, 'doubtful');
    await reaches(lock, 'held');
    expect(reasons).not.toEqual([]);
    session.stop();
    expect(lock.getSnapshot().value).toBe('lost');
    await reaches(acquire(open(), { path }), 'held');
  });

  test.each([1, 2])('with %i permits, is lost when its znode is deleted', async (permits) => {
    const [zk, path] = await clientAndPath();
    const lock = acquire(open(), { path, permits });
    await reaches(lock, 'held');
    await zk.delete(lock.getSnapshot().context.own);
    await reaches(lock, 'lost');
  });

  test('excludes the client’s readers, and obeys the permits of its semaphore', async () => {
    const [[zk, path], session] = [await clientAndPath(), open()];
    const writer = acquire(session, { path });
    await reaches(writer, 'held');
    await expect(zk.readLock(path, { signal: AbortSignal.timeout(200) })).rejects.toThrow('timeout');
    writer.stop();
    const permit = await zk.semaphore(path, 1);
    const second = acquire(session, { path, permits: 2 });
    await reaches(second, 'queued.waiting');
    await permit.release();
    await reaches(second, 'held');
  });

  test('is doubtful for good when Curator’s mutex arrives, and then refuses to queue beside it', async () => {
    const [[zk, path], between] = [await clientAndPath(), await relay(server)];
    onTestFinished(between.close);
    const session = open(between.hostPort);
    const lock = acquire(session, { path });
    await reaches(lock, 'held');
    await zk.create(`${path}/_c_${randomUUID()}-lock-`, '', { mode: 'ephemeralSequential' });
    await reaches(lock, 'doubtful');
    between.cut();
    await reaches(session, 'suspended');
    await reaches(session, 'connected');
    expect(lock.getSnapshot().value).toEqual({ doubtful: 'silent' });
    lock.send({ type: 'release' });
    await reaches(lock, 'idle');
    lock.send({ type: 'acquire' });
    expect(await new Promise((resolve) => lock.on('failed', resolve))).toMatchObject({ why: 'intruded' });
  });

  test.each(['closed', 'stopped'])('fails on a session that was %s before it connected', (how) => {
    const session = open();
    const lock = createActor(lockOn(session), { input: { path: '/l' } }).start();
    const reasons: string[] = [];
    lock.on('failed', ({ why }) => reasons.push(why));
    if (how === 'closed') session.send({ type: 'close' });
    else session.stop();
    lock.send({ type: 'acquire' });
    expect(reasons).toEqual(['expired']);
  });
});

test('sessionOn refuses bad arguments', () => {
  expect(() => sessionOn('')).toThrow('a connect string is');
  expect(() => sessionOn('127.0.0.1', { timeoutMs: 0 })).toThrow('timeoutMs must be');
  expect(() => sessionOn('127.0.0.1', { sessionTimeout: 1 } as never)).toThrow('did you mean timeoutMs?');
  expect(() => sessionOn('127.0.0.1', { tls: { passphase: '' } } as never)).toThrow('tls can have passphrase,');
});

test.each([
  [{ path: 'l' }, "a lock's path"],
  [{ path: '/l', permits: 0 }, 'permits must be'],
  [{ path: '/l', permit: 2 }, 'did you mean permits?'],
  [{ path: '/l', reentrant: 'no' }, 'reentrant must be true or false'],
  [{ path: '/l', contender: 7 }, 'contender must be'],
  [{ path: '/l' }, 'systemId'],
])('lockOn refuses %j without a session', async (input, message) => {
  const lock = createActor(lockOn('nobody'), { input });
  const failed = reaches(lock, 'held');
  lock.start();
  await expect(failed).rejects.toThrow(message);
});

test('a lock is not restored from a snapshot, whose belief may be out of date', async () => {
  const input = { path: '/l' };
  const snapshot = createActor(lockOn('zk'), { input }).getPersistedSnapshot();
  const lock = createActor(lockOn('zk'), { input, snapshot });
  const failed = reaches(lock, 'held');
  lock.start();
  await expect(failed).rejects.toThrow("can't be restored");
});

describe('withLock on ZooKeeper', needs(anyZooKeeper), () => {
  test('jobs take turns on any kind of session, and nested work gets the token', async () => {
    const [zk, path] = await clientAndPath();
    const tokens: number[] = [];
    const work = withRetry(
      withBreaker(async ({ token, input }: WorkArgs<string>) => {
        tokens.push(token);
        await zk.exists(path);
        tokens.push(token);
        return input;
      }),
    );
    const shared = open();
    const jobs = [shared, shared, sessionOn(server), 'zk'].map((on) => withLock(on, ({ input }) => input, work));
    const results = await Promise.all(jobs.map((job) => invoke(job, path, sessionOn(server)).result));
    expect(results).toEqual(jobs.map(() => ({ output: path })));
    expect(tokens).toEqual(tokens.toSorted((a, b) => a - b));
    expect(new Set(tokens).size).toBe(4);
  });

  test('with permits, it shares the client’s semaphore, and a lost permit stops only its own work', async () => {
    const [[zk, path], session, first, second] = [await clientAndPath(), open(), obedientWork(), obedientWork()];
    const gated = (work: (args: WorkArgs) => unknown, acquireWithinMs = 60_000) =>
      invoke(withLock(session, path, work, { permits: 3, acquireWithinMs }));
    const permit = await zk.semaphore(path, 3);
    const [loser, keeper] = [gated(first.work), gated(second.work)];
    const [lost, kept] = await Promise.all([first.started, second.started]);
    expect(new Set([permit.token, lost.token, kept.token]).size).toBe(3);
    expect(await gated(() => {}, 20).result).toMatchObject({
      error: { message: `timeout: did not get the permit for ${path} (acquireWithinMs is 20)` },
    });

    const next = gated(({ token }) => token > kept.token);
    const own = (await zk.getChildren(path)).find((name) => name.endsWith('-lease-of-3-lock-0000000001'));
    await zk.delete(`${path}/${own}`);
    expect(await loser.result).toMatchObject({
      error: { error: 'lost', message: `lost: another client may hold the permit for ${path}` },
    });
    expect(await next.result).toEqual({ output: true });
    expect([lost.signal.aborted, kept.signal.aborted, permit.state]).toEqual([true, false, 'held']);
    keeper.leave();
  });

  test('steps of a machine get the token of the nearest lock', async () => {
    const [session, path] = [open(), `/${randomUUID()}`];
    const tokens: number[] = [];
    const step = withRetry(({ token }) => tokens.push(token), { totalCalls: 1 });
    const around = (src: AnyActorLogic) =>
      createMachine({
        initial: 'inner',
        states: {
          inner: { invoke: { src, onDone: 'own' } },
          own: { invoke: { src: step, onDone: 'done' } },
          done: { type: 'final' },
        },
      });
    const inner = withLock(session, `${path}/b`, around(around(step)));
    const outer = withLock(session, `${path}/a`, around(withBreaker(around(inner))));
    expect(await invoke(outer).result).toEqual({ output: undefined });
    const [a, b] = [tokens.at(-1)!, tokens[0]!];
    expect(tokens).toEqual([b, b, b, a, a]);
    expect(b).toBeGreaterThan(a);
  });

  test('promise actors and a machine’s context get the token, and an old attempt keeps its own', async () => {
    const [session, path] = [open(), `/${randomUUID()}`];
    const reads: (() => number)[] = [];
    const step = fromPromise((args) => {
      reads.push(
        () => (args as Partial<WorkArgs>).token ?? 0,
        () => fencingToken(args.self),
      );
      return Promise.reject(new Error('failed'));
    });
    await invoke(withRetry(withLock(session, path, step), { totalCalls: 2, backoff: { kind: 'none' } })).result;
    const [first, firstAgain, second, secondAgain] = reads.map((read) => read());
    expect([firstAgain, secondAgain, second! > first!]).toEqual([first, second, true]);

    let inContext = 0;
    const machine = createMachine({
      context: ({ self }) => ({ token: (inContext = fencingToken(self)) }),
      invoke: { src: step },
    });
    await invoke(withLock(session, path, machine)).result;
    expect([reads.at(-1)!(), inContext > second!]).toEqual([inContext, true]);
  });

  test('acquireWithinMs follows a SimulatedClock', async () => {
    const clock = new SimulatedClock();
    const logic = withLock(open(), `/${randomUUID()}`, () => {}, { acquireWithinMs: 60_000 });
    const { result } = invoke(logic, undefined, undefined, clock);
    clock.increment(60_000);
    expect(await result).toMatchObject({ error: { error: 'timeout' } });
  });

  test('leaving, timing out and throwing all free the lock', async () => {
    const [[zk, path], session, { work, started }] = [await clientAndPath(), open(), obedientWork()];
    const holder = invoke(withLock(session, path, work));
    const { signal } = await started;
    const waiter = invoke(withLock(session, path, work));
    const hasty = invoke(withLock(session, path, work, { acquireWithinMs: 20 }));
    expect(await hasty.result).toMatchObject({
      error: {
        error: 'timeout',
        definite: true,
        message: `timeout: did not get the lock on ${path} (acquireWithinMs is 20)`,
      },
    });
    waiter.leave();
    expect(signal.aborted).toBe(false);
    holder.leave();
    expect(signal.aborted).toBe(true);
    const error = new Error('failed');
    expect(await invoke(withLock(session, path, () => Promise.reject(error))).result).toEqual({ error });
    expect((await zk.lock(path)).state).toBe('held');
  });

  test.each(['cut', 'deleted', 'closed'])(
    'a lock that is lost (%s) aborts the work and reaches onError',
    async (how) => {
      const [[zk, path], between, { work, started }] = [await clientAndPath(), await relay(server), obedientWork()];
      onTestFinished(between.close);
      const session = open(between.hostPort);
      const { result } = invoke(withLock(session, path, withRetry(work)));
      const { signal } = await started;
      if (how === 'cut') between.cut();
      else if (how === 'closed') session.send({ type: 'close' });
      else await zk.delete(`${path}/${(await zk.getChildren(path))[0]}`);
      expect(await result).toMatchObject({ error: { error: 'lost', definite: false } });
      expect(signal.aborted).toBe(true);
      await zk.lock(path);
    },
  );

  test('work that ends before it hears of the loss is not reported as done', async () => {
    const between = await relay(server);
    onTestFinished(between.close);
    const { result } = invoke(withLock(sessionOn(between.hostPort), `/${randomUUID()}`, () => between.cut()));
    expect(await result).toMatchObject({ error: { error: 'lost' } });
  });

  test('a refusal reaches onError with its reason', async () => {
    const { result } = invoke(withLock(sessionOn(`${server}/${randomUUID()}`), '/l', () => {}));
    expect(await result).toMatchObject({
      error: { message: 'NoNode: did not get the lock on /l: its chroot or a parent does not exist' },
    });
  });
});

test('a timeout without a connection says so', async () => {
  const dropping = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  onTestFinished(() => void dropping.close());
  await once(dropping, 'listening');
  const session = sessionOn(`127.0.0.1:${(dropping.address() as AddressInfo).port}`);
  const message = 'timeout: did not get the lock on /l: no connection to ZooKeeper (acquireWithinMs is 20)';
  for (const on of [session, createActor(session)]) {
    const { error } = await invoke(withLock(on, '/l', () => {}, { acquireWithinMs: 20 })).result;
    expect(error).toMatchObject({ error: 'timeout', message });
  }
});

test('withLock refuses bad arguments', async () => {
  const work = () => {};
  expect(() => withLock({} as never, '/l', work)).toThrow('the session of withLock must be');
  expect(() => withLock('zk', 'l', work)).toThrow("a lock's path");
  expect(() => withLock('zk', '/l', work, 1000 as never)).toThrow('withLock: options must be an object');
  expect(() => withLock('zk', '/l', work, { acquireWithinMs: -1 })).toThrow('must be a number of milliseconds');
  expect(() => withLock('zk', '/l', work, { timeout: 1 } as never)).toThrow('did you mean acquireWithinMs?');
  expect(() => withLock('zk', '/l', work, { reentrant: true } as never)).toThrow('so use lockOn');
  expect(() => withLock('zk', '/l', work, { permits: 1.5 })).toThrow('permits must be a whole number from 1 up');
  expect(() => withLock('zk', '/l', work, { acl: 'creator' } as never)).toThrow('acl must be a list');
  expect(String((await invoke(withLock('nobody', '/l', work)).result).error)).toContain("running one, not 'nobody'");
});
