/** A lock passes on only when the work under it has really stopped, however that work was told to stop. */
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { promisify } from 'node:util';
import { describe, test, type TestContext } from 'vitest';
import { createActor, createMachine, fromPromise, waitFor, type AnyActorLogic } from 'xstate';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { relay } from '../../../e2e/servers/relay.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect, type ClientOptions, type ZooKeeper } from '../client.ts';
import { invoke } from '../machines/fixtures/invoke.ts';
import { timeout, withBreaker, withRetry } from '../machines/index.ts';
import { sessionOn, withLock, type SessionActor } from '../machines/zookeeper.ts';

const server = zookeeper?.split(',')[0] ?? '';

/** A job that ignores its signal, and a rival that wants its lock. */
async function contest({ expect, onTestFinished }: TestContext) {
  const path = `/${randomUUID()}`;
  let start: () => void;
  let finish: () => void;
  const started = new Promise<void>((resolve) => (start = resolve));
  const finished = new Promise<void>((resolve) => (finish = resolve));
  async function client(address = server, options: ClientOptions = {}): Promise<ZooKeeper> {
    const zk = await connect(address, options);
    onTestFinished(zk.close);
    return zk;
  }
  function session(address = server): SessionActor {
    const actor = createActor(sessionOn(address)).start();
    onTestFinished(() => void actor.stop());
    return actor;
  }
  const rival = await client();
  return {
    path,
    client,
    session,
    rival,
    started,
    job: (): Promise<void> => (start(), finished),
    async expectKeptUntilFinished(lockPath = path, forMs = 300): Promise<void> {
      await expect(rival.lock(lockPath, { signal: AbortSignal.timeout(forMs) })).rejects.toThrow('timeout');
      finish();
      // Sooner than the session would expire.
      await rival.lock(lockPath, { signal: AbortSignal.timeout(8000) });
    },
  };
}

const machineOf = (src: AnyActorLogic) => createMachine({ invoke: { src } });
type Job = () => Promise<void>;

describe.concurrent('withLock keeps the lock until aborted work has settled', needs(anyZooKeeper), () => {
  test.for<[string, (job: Job) => never]>([
    ['a function', (job) => job as never],
    ['a promise actor', (job) => fromPromise(job) as never],
    ['wrappers', (job) => withRetry(withBreaker(job)) as never],
    ['a machine', (job) => machineOf(fromPromise(job)) as never],
    ['machines and wrappers in turn', (job) => withRetry(machineOf(machineOf(withBreaker(job)))) as never],
    [
      'a spawned actor',
      (job) => createMachine({ context: ({ spawn }) => ({ step: spawn(fromPromise(job)) }) }) as never,
    ],
    ['another lock', (job) => withLock(sessionOn(server), `/${randomUUID()}`, job) as never],
  ])('when the state is left, and the work is %s', async ([, workOf], context) => {
    const { path, session, job, started, expectKeptUntilFinished } = await contest(context);
    const { leave } = invoke(withLock(session(), path, workOf(job)));
    await started;
    leave();
    await expectKeptUntilFinished();
  });

  test('when a machine starts the step later, on an event from outside', async (context) => {
    const { path, session, job, started, expectKeptUntilFinished } = await contest(context);
    let proceed: (() => void) | undefined;
    const work = createMachine({
      initial: 'ready',
      states: {
        ready: { entry: ({ self }) => void (proceed = () => self.send({ type: 'go' })), on: { go: 'working' } },
        working: { invoke: { src: withRetry(job) } },
      },
    });
    const { leave } = invoke(withLock(session(), path, work));
    await context.expect.poll(() => proceed).toBeDefined();
    proceed!();
    await started;
    leave();
    await expectKeptUntilFinished();
  });

  test.for<[string, (job: Job) => never]>([
    ['withRetry', (job) => withRetry(job, { totalCalls: 1, tryTimeoutMs: 20 }) as never],
    ['a timeout inside a function', (job) => (() => timeout(job, { totalMs: 20 })()) as never],
    [
      'a delayed transition',
      (job) =>
        createMachine({
          initial: 'working',
          states: { working: { invoke: { src: fromPromise(job) }, after: { 20: 'late' } }, late: { type: 'final' } },
        }) as never,
    ],
  ])('when %s gives up on it, and reports that at once', async ([, workOf], context) => {
    const { path, job, expectKeptUntilFinished } = await contest(context);
    await invoke(withLock(sessionOn(server), path, workOf(job))).result;
    await expectKeptUntilFinished();
  });

  test('when the parent stops together with its session, for longer than the session timeout', async (context) => {
    const { path, job, started, expectKeptUntilFinished } = await contest(context);
    const session = sessionOn(server, { timeoutMs: 4000 });
    const parent = createActor(
      createMachine({ invoke: [{ src: session, systemId: 'zk' }, { src: withLock('zk', path, job) }] }),
    ).start();
    await started;
    parent.stop();
    await expectKeptUntilFinished(path, 7000);
  });

  test.for(['closed', 'stopped'])(
    'when its session is %s, which frees the session’s other locks',
    async (how, context) => {
      const { path, session, rival, job, started, expectKeptUntilFinished } = await contest(context);
      await rival.create(path);
      const shared = session(server + path);
      const other = new Promise((start) => {
        invoke(withLock(shared, '/other', ({ signal }) => (start(true), once(signal, 'abort'))));
      });
      const { result } = invoke(withLock(shared, '/job', job));
      await Promise.all([started, other]);
      if (how === 'closed') shared.send({ type: 'close' });
      else shared.stop();
      context.expect(await result).toMatchObject({ error: { error: 'lost' } });
      await rival.lock(`${path}/other`);
      await expectKeptUntilFinished(`${path}/job`);
    },
  );

  test.for(['shared', 'its own'])('when the connection breaks, and the session is %s', async (kind, context) => {
    const { path, session, job, started, expectKeptUntilFinished } = await contest(context);
    const between = await relay(server);
    context.onTestFinished(between.close);
    const shared = kind === 'shared' ? session(between.hostPort) : undefined;
    const { result } = invoke(withLock(shared ?? sessionOn(between.hostPort), path, job));
    await started;
    between.cut();
    context.expect(await result).toMatchObject({ error: { error: 'lost' } });
    if (shared) await waitFor(shared, (snapshot) => snapshot.matches('connected'));
    await expectKeptUntilFinished();
  });

  test('but not for a call that the work has left in the background', async (context) => {
    const { path, session, rival, job, started } = await contest(context);
    const { result } = invoke(
      withLock(session(), path, () => void timeout(job, { totalMs: 60_000 })().catch(() => {})),
    );
    await Promise.all([started, result]);
    context.expect((await rival.lock(path)).state).toBe('held');
  });

  test('but not the process, if the work can never settle', async ({ expect }) => {
    const program = `
      import { createActor } from 'xstate';
      import { sessionOn, withLock } from './dist/core/node/machines/zookeeper.js';
      const work = () => new Promise(() => setImmediate(() => (actor.stop(), console.log('stopped'))));
      const actor = createActor(withLock(sessionOn('${server}'), '/${randomUUID()}', work)).start();`;
    const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program], {
      timeout: 60_000,
    });
    expect(stdout).toBe('stopped\n');
  });
});

describe.concurrent('lead keeps the leadership until aborted work has settled', needs(anyZooKeeper), () => {
  test('when the client is closed, which removes its other ephemerals', async (context) => {
    const { path, client, rival, job, started, expectKeptUntilFinished } = await contest(context);
    const auth = [{ scheme: 'digest', auth: 'ana:secret' }];
    const zk = await client(server, { auth, closeWithinMs: 200 });
    await zk.register(`${path}-services/ana`, '', { acl: [{ perms: 31, scheme: 'auth', id: '' }] });
    const failure = zk.lead(path, job).catch((error: unknown) => (error as Error).name);
    await started;
    await zk.close();
    context.expect(zk.state).toBe('closed');
    await context.expect.poll(() => rival.exists(`${path}-services/ana`)).toBeNull();
    await expectKeptUntilFinished();
    context.expect(await failure).toBe('SessionExpired');
  });

  test('and close() resolves with the leadership gone, if the work stops in time', async (context) => {
    const { path, client, rival } = await contest(context);
    const zk = await client(server, { closeWithinMs: 60_000 });
    await new Promise((start) => {
      zk.lead(path, ({ signal }) => (start(true), once(signal, 'abort'))).catch(() => {});
    });
    await zk.close();
    context.expect(await rival.getChildren(path).catch(() => [])).toEqual([]);
  });

  test('when a timeout inside the work gives up on it', async (context) => {
    const { path, client, job, started, expectKeptUntilFinished } = await contest(context);
    const zk = await client();
    const failure = zk.lead(path, () => timeout(job, { totalMs: 20 })()).catch((error: unknown) => error);
    await started;
    await expectKeptUntilFinished();
    context.expect(await failure).toMatchObject({ error: 'timeout' });
  });
});
