/** Whatever a wrapper or an actor runs for a call sees the `AsyncLocalStorage` of that call's caller. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { createActor, createMachine, fromPromise, toPromise, type AnyActorLogic } from 'xstate';
import { sampled } from '../../../e2e/suite/sampled.ts';
import { startEnsemble } from '../testing.ts';
import * as machines from './index.ts';
import * as zookeeper from './zookeeper.ts';

const { adaptiveLimit, bulkhead, circuitBreaker, hedge, http, rateLimit, retry, retryBudget, timeout } = machines;
const { withBreaker, withContext, withRetry } = machines;
const { lockOn, sessionOn, withLock } = zookeeper;

const users = ['ana', 'bo', 'cy', 'di'];
const context = new AsyncLocalStorage<string>();
const asEachUser = (call: (user: string) => unknown) =>
  Promise.allSettled(users.map((user) => context.run(user, () => Promise.resolve(call(user)))));

function notebook() {
  const notes: { what: string; user: string; found: string | undefined }[] = [];
  return {
    note: (what: string, user: string) => void notes.push({ what, user, found: context.getStore() }),
    crossed: () => notes.filter(({ user, found }) => user !== found),
    kinds: () => [...new Set(notes.map(({ what }) => what))].sort(),
  };
}

const again = { backoff: { kind: 'fixed', baseMs: 2 }, tryTimeoutMs: 15, whenUnsure: 'always' };
type Work = (argument: string | { input: string }) => unknown;
const wrappers: Record<string, (work: Work, options: object) => machines.Policy<Work>> = {
  retry: (work, options) => retry(work, { ...again, ...options }),
  hedge: (work, options) => hedge(work, { hedgingDelayMs: 2, hedges: 'everything', ...options }),
  timeout: (work, options) => timeout(work, { totalMs: 30, ...options }),
  bulkhead: (work, options) => bulkhead(work, { maxConcurrent: 1, queueLength: 50, ...options }),
  adaptiveLimit: (work, options) =>
    adaptiveLimit(work, { rule: { kind: 'fixed', limit: 1 }, queueLength: 50, ...options }),
  rateLimit: (work, options) =>
    rateLimit(work, { quota: { kind: 'tokenBucket', capacity: 1, intervalMs: 2 }, ...options }),
  retryBudget: (work, options) => retryBudget(circuitBreaker(work, options)),
  circuitBreaker: (work, options) => circuitBreaker(work, options),
};
const actors: Record<string, (work: Work) => AnyActorLogic> = {
  withRetry: (work) => withRetry(work, again),
  withBreaker,
};

test('every export that takes a function is tested here', () => {
  const takesData =
    /Machine$|Corrected$|Budget$|^(PolicyError|progressOf|fencingToken|aimd|gradient2|vegas|aws|cockatiel|grpc|opossum|resilience4j)/;
  const tested = [
    ...Object.keys({ ...wrappers, ...actors }),
    'http',
    'withContext',
    'withClock',
    'withLock',
    'lockOn',
    'sessionOn',
  ];
  const names = Object.keys({ ...machines, ...zookeeper });
  expect(names.filter((name) => !tested.includes(name) && !takesData.test(name))).toEqual([]);
});

test('in any nesting of wrappers, attempts, aborts and meaningOf run as their caller', async () => {
  const { note, crossed, kinds } = notebook();
  const nesting = fc.array(fc.constantFrom(...Object.keys(wrappers)), { minLength: 1, maxLength: 3 });
  const actor = fc.option(fc.constantFrom(...Object.keys(actors)));
  const endings = fc.array(fc.constantFrom('fails', 'hangs', 'succeeds'), { minLength: 3, maxLength: 6 });
  await fc.assert(
    fc.asyncProperty(nesting, actor, endings, fc.boolean(), async (layers, actorName, ends, isHttp) => {
      let attempts = 0;
      const work = withContext(async ({ signal }, argument: Parameters<Work>[0]) => {
        const user = typeof argument === 'string' ? argument : argument.input;
        const ending = ends[attempts++ % ends.length];
        note('attempt', user);
        signal.addEventListener('abort', () => note('abort', user));
        await (ending === 'hangs' ? once(signal, 'abort') : setImmediate());
        if (ending !== 'succeeds') throw new Error(user);
      });
      const meaningOf = ({ message }: Error) => (note('meaningOf', message), { error: 'error', definite: false });
      const [innermost, ...outer] = layers.map((name) => wrappers[name]!);
      const inner = innermost!(isHttp ? http(work) : work, { meaningOf });
      const call = outer.reduce((below, wrap) => wrap(below, {}), inner);
      const logic = actorName && actors[actorName]!(call);
      // One signal for all callers, which somebody else aborts.
      const signal = context.run('operator', () => AbortSignal.timeout(60));
      await asEachUser((input) => {
        if (!logic) return call.with({ signal })(input);
        const running = createActor(logic, { input }).start();
        signal.addEventListener('abort', () => running.stop());
        return toPromise(running);
      });
      expect(crossed()).toEqual([]);
    }),
    { numRuns: sampled(300, 40) },
  );
  expect(kinds()).toEqual(['abort', 'attempt', 'meaningOf']);
}, 120_000);

test('a machine that is retried, and the actions that show its progress, run as their caller', async () => {
  const { note, crossed, kinds } = notebook();
  const fail = fromPromise(({ input }: { input: string }) => (note('work', input), Promise.reject(new Error('busy'))));
  const work = createMachine({
    context: ({ input }) => ({ input: input as string }),
    invoke: { src: fail, input: ({ context }) => context.input as string },
  });
  const src = withRetry(work, { backoff: again.backoff });
  await asEachUser((input) =>
    toPromise(
      createActor(
        createMachine({ invoke: { src, input, onSnapshot: { actions: () => note('progress', input) } } }),
      ).start(),
    ),
  );
  expect([crossed(), kinds()]).toEqual([[], ['progress', 'work']]);
});

test('a listener runs as whoever has added it', async () => {
  const { note, crossed, kinds } = notebook();
  const options = { minimumCalls: 1, onRecord: () => note('record', 'metrics') };
  const breaker = context.run('metrics', () => circuitBreaker(() => Promise.reject(new Error('busy')), options));
  context.run('alerts', () => breaker.subscribe(() => note('change', 'alerts')));
  await asEachUser(breaker);
  expect([crossed(), kinds()]).toEqual([[], ['change', 'record']]);
});

test('the functions of withClock run as whoever sends the event', async () => {
  const found = new Set();
  const machine = machines.withClock(machines.bulkheadMachine, { now: () => (found.add(context.getStore()), 0) });
  const actor = createActor(machine, { input: { name: 'gate', maxConcurrent: 1, queueLength: 0 } }).start();
  await asEachUser((user) => actor.send({ type: 'call', call: user, from: user }));
  expect([...found]).toEqual([undefined, ...users]);
});

test('on a shared session, the work of a lock, its abort and the lock’s events run as their caller', async () => {
  const { note, crossed, kinds } = notebook();
  const zoo = await startEnsemble({ tickTimeMs: 2000 });
  onTestFinished(() => zoo.close());
  const onConnectionError = () => note('connection', 'owner');
  const session = context.run('owner', () =>
    createActor(sessionOn(zoo.connectString, { name: 'web', onConnectionError })).start(),
  );
  onTestFinished(() => void session.stop());
  await asEachUser(async (user) => {
    const lock = createActor(lockOn(session), { input: { path: '/turns' } }).start();
    const held = new Promise((resolve) => lock.on('held', () => resolve(note('held', user))));
    lock.send({ type: 'acquire' });
    await held;
    lock.stop();
  });
  let holders = 0;
  const locked = withLock(
    session,
    ({ input }: { input: string }) => (note('path', input), `/jobs/${input}`),
    async ({ input, signal }: machines.WorkArgs<string>) => {
      note('work', input);
      signal.addEventListener('abort', () => note('abort', input));
      await Promise.all([once(signal, 'abort'), ++holders === users.length && zoo.fault('expire web')]);
    },
  );
  await asEachUser((input) => toPromise(createActor(locked, { input }).start()));
  expect([crossed(), kinds()]).toEqual([[], ['abort', 'connection', 'held', 'path', 'work']]);
});
