import { once } from 'node:events';
import { describe, expect, test, type TestContext } from 'vitest';
import { createActor, toPromise } from 'xstate';
import { clientPresets, connect, type ClientOptions, type ZooKeeper } from '../../client.ts';
import { sessionOn, withLock } from '../../machines/zookeeper.ts';
import { listenOnLoopback } from '../../wire/loopback-http.ts';
import { controlPort, controlsOf } from '../trial/control-port.ts';
import { startTrial, testSettings } from '../trial/trial.ts';
import { takeTurn, type TestTurn } from './take-turn.ts';

const check = '/seats/* under /locks/seat-*';

/** A served ensemble with a backend. `next` ends the current test's turn, and begins another. */
async function start({ onTestFinished }: TestContext, backend: ClientOptions = { name: 'shop' }, servers: 1 | 3 = 1) {
  const trial = await startTrial({ ...testSettings, servers, tickTimeMs: 2000 }, {});
  const control = await controlPort(0, controlsOf(trial));
  onTestFinished(() => control.close().then(trial.stop));
  async function join(options: ClientOptions = {}): Promise<ZooKeeper> {
    const zk = await connect(trial.connectString, { timeoutMs: 40_000, behaviour: clientPresets.curator5, ...options });
    onTestFinished(() => zk.close());
    return zk;
  }
  const shop = await join(backend);
  await shop.create('/seats');
  let turn: TestTurn | undefined;
  async function next(checks: string = check) {
    await turn?.end(true);
    turn = await takeTurn(control.url);
    return { ...turn, ...(await turn.open({ check: checks })) };
  }
  return { trial, control, shop, join, next };
}

const reconnection = (zk: ZooKeeper): Promise<unknown> => new Promise((resolve) => zk.on('connected', resolve));

describe.concurrent('tests that share an ensemble', () => {
  test.for([{ name: 'shop' }, {}])('fail for a write after losing the lock, by %j', async (backend, context) => {
    const { shop, next } = await start(context, backend);
    const { zoo } = await next();
    await shop.lock('/locks/seat-7');
    await Promise.all([reconnection(shop), zoo.fault('expire client-1')]);
    expect(await zoo.verdict()).toMatchObject({ status: 'holds' });
    await shop.create('/seats/7');
    expect((await zoo.verdict()).why).toContain('after it had lost the lock (its session expired)');
    const { review } = await next();
    await shop.setData('/seats/7', 'left over');
    expect(await review()).toMatchObject({
      gaps: [{ code: 'wrong-check' }],
      verdict: { status: 'unknown', faults: [] },
    });
  });

  test('fail for a write after a release', async (context) => {
    const { shop, next } = await start(context);
    const { zoo } = await next();
    const lock = await shop.lock('/locks/seat-7');
    await shop.create('/seats/7');
    await lock.release();
    await shop.create('/seats/7/receipt');
    expect((await zoo.verdict()).why).toContain('without /locks/seat-7, by shop while nobody held it');
  });

  test('count a lock that has been held since startup', async (context) => {
    const { shop, next, join } = await start(context);
    await shop.lock('/leader');
    expect(await (await next('/seats under /leader')).review()).toMatchObject({ gaps: [{ code: 'not-exercised' }] });
    const { zoo } = await next('/seats under /leader');
    await shop.create('/seats/1');
    expect(await zoo.verdict()).toMatchObject({ status: 'holds' });
    await (await join()).delete(`/leader/${(await shop.getChildren('/leader'))[0]}`);
    await shop.create('/seats/2');
    expect((await zoo.verdict()).why).toContain('by shop after it had lost the lock (its znode was deleted)');
    expect(await zoo.figure()).toContain('<svg');
  });

  test('get a note if a lone leader writes after it is elected again', async (context) => {
    const { shop, next } = await start(context);
    await shop.lock('/leader');
    const { zoo } = await next('/seats under /leader');
    await Promise.all([reconnection(shop), zoo.fault('expire shop')]);
    await shop.lock('/leader');
    await shop.create('/seats/1');
    const note = expect.stringContaining('shop lost /leader, took it again and wrote /seats/1');
    expect(await zoo.verdict()).toMatchObject({ holds: true, claims: [{ note }] });
  });

  test('may set up data without the lock, which their backend may not', async (context) => {
    const { shop, next, join } = await start(context);
    const { review } = await next();
    await (await join()).create('/seats/1', 'sold');
    expect(await review()).toMatchObject({ gaps: [{ code: 'not-exercised' }] });
    await shop.create('/seats/2', 'sold');
    expect(await review()).toMatchObject({ gaps: [{ code: 'wrong-check' }] });
  });

  test.for([
    ['expire shop', 1],
    ['partition shop\nexpire shop', 1],
    ['cut shop', 1],
    ['lose a reply to shop', 1],
    ['kill server-1', 1],
    ['pause server-1', 1],
    ['when shop holds the lock: expire shop', 1],
    ['kill server-3', 3],
    ['partition server-3', 3],
  ] as const)('find the backend working after %j', async ([fault, servers], context) => {
    const { shop, next } = await start(context, { name: 'shop' }, servers);
    await (await next()).zoo.fault(fault);
    const { zoo, missing } = await next();
    expect([shop.state, missing]).toEqual(['connected', []]);
    await shop.lock('/locks/seat-1');
    await shop.create('/seats/1');
    expect(await zoo.verdict()).toMatchObject({ holds: true, faults: [], clients: [{ name: 'shop' }] });
  });

  test('keep the number of a client, and the name that it wrote into a znode', async (context) => {
    const { shop, next, join } = await start(context, {});
    await shop.create('/member', 'east', { mode: 'ephemeral' });
    await join({ name: 'west' });
    for (const name of ['east', 'client-1', 'east']) await (await next()).zoo.fault(`expire ${name}`);
    expect((await (await next()).zoo.verdict()).clients).toMatchObject([{ name: 'east' }, { name: 'west' }]);
  });

  test('are told once of a backend that has not come back', async (context) => {
    const { shop, next } = await start(context);
    await (await next()).zoo.fault('partition shop\nexpire shop');
    void shop.close();
    expect((await next()).missing).toEqual(['shop']);
    expect((await next()).missing).toEqual([]);
  });

  test('don’t wait for a backend that connects once for each request', async (context) => {
    const { shop, next, join } = await start(context);
    await shop.close();
    const { zoo } = await next();
    const zk = await join({ name: 'shop' });
    await Promise.all([reconnection(zk), zoo.fault('expire shop')]);
    await zk.exists('/seats');
    await zk.close();
    expect((await next()).missing).toEqual([]);
  });

  test.for(['expire shop', 'partition shop\nexpire shop'])(
    'get no warning after %j of a backend that opens a session for each job',
    async (fault, context) => {
      const { trial, shop, next } = await start(context);
      await shop.close();
      const { zoo } = await next();
      const job = withLock(
        sessionOn(trial.connectString, { name: 'shop', timeoutMs: 4000 }),
        '/locks/seat-1',
        async ({ signal }) => {
          await Promise.all([once(signal, 'abort'), zoo.fault(fault)]);
        },
      );
      await expect(toPromise(createActor(job).start())).rejects.toMatchObject({ error: 'lost' });
      const beganMs = performance.now();
      expect((await next()).missing).toEqual([]);
      expect(performance.now() - beganMs).toBeLessThan(10_000);
    },
  );

  test('leave no history behind, and lose their access', async (context) => {
    const { trial, control, next, join } = await start(context);
    const { zoo } = await next();
    const rival = await join();
    await rival.lock('/locks/seat-1');
    await rival.close();
    await zoo.fault('1 min: cut shop');
    expect(await (await fetch(`${control.url}/state`)).json()).toMatchObject({ faults: [{}] });
    await next();
    expect(trial.observer.paths.all().sort()).toEqual(['/locks', '/locks/seat-1', '/seats']);
    expect([trial.observer.sessions().length, trial.observer.queues(), trial.journal.events()]).toEqual([1, [], []]);
    await expect(zoo.fault('expire shop')).rejects.toThrow('turn is over');
  });

  test('get one line for a wrong address or option', async (context) => {
    const { trial, control } = await start(context);
    const app = await listenOnLoopback(0, (_, response) => response.end('Hello'));
    context.onTestFinished(app.close);
    await expect(takeTurn(app.url)).rejects.toThrow('is not the control port');
    await expect(takeTurn(`http://${trial.connectString}`)).rejects.toThrow('is the port for ZooKeeper clients');
    await expect(takeTurn(4182)).rejects.toThrow('zooServer must be the URL');
    const { open } = await takeTurn(control.url);
    await expect(open({ tickTimeMs: 100 })).rejects.toThrow('give "zootrope serve" --tick-time instead');
    await expect(open({ check: 'seats' })).rejects.toThrow('"seats" is not a claim');
    const waiting = expect(takeTurn(control.url)).rejects.toThrow('has stopped answering');
    await open({});
    await control.close();
    await waiting;
    await expect(takeTurn(control.url)).rejects.toThrow('nothing is listening at zooServer');
  });
});
