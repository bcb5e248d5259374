/** Under every preset, a lasting recipe either outlives its session or fails loudly. */
import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { afterAll, beforeAll, describe, test, vi, type TestContext } from 'vitest';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { clientPresets, connect, type ClientBehaviour, type ZooKeeper } from '../client.ts';
import { refusingRelay } from '../fixtures/refusing-relay.ts';
import { collectWarnings } from '../fixtures/warnings.ts';
import { faultProxy } from '../live/fault-proxy.ts';
import { startEnsemble } from '../testing.ts';
import { readConnectString } from '../wire/servers.ts';

const patience = { timeout: 20_000, interval: 10 };
const warnings = collectWarnings();
const uncaught: Error[] = [];
beforeAll(() => process.setUncaughtExceptionCaptureCallback((error) => uncaught.push(error)));
afterAll(() => process.setUncaughtExceptionCaptureCallback(null));
const uncaughtAbout = (path: string) => uncaught.filter(({ message }) => message.includes(`${path}:`));

interface Running {
  /** Resolves once the recipe has shown that it still does its job. */
  proves: (operator: ZooKeeper) => Promise<unknown>;
  stop: () => unknown;
}

type Start = (zk: ZooKeeper, path: string, ended?: (error: Error) => void) => Promise<Running>;

const follow: Start = async (zk, path, ended) => {
  let value: string | undefined;
  const stop = await zk.follow(path, (znode) => (value = znode?.data?.toString()), ended);
  return { stop, proves: (operator) => operator.create(path, 'new').then(() => vi.waitUntil(() => value, patience)) };
};

const register: Start = async (zk, path, ended) => {
  const { withdraw } = await zk.register(path, '', { ended });
  async function proves(operator: ZooKeeper): Promise<void> {
    const isListed = async () => (await operator.exists(path))?.ephemeralOwner === zk.sessionId;
    await vi.waitUntil(isListed, patience);
    await operator.delete(path);
    await vi.waitUntil(isListed, patience);
  }
  return { stop: withdraw, proves };
};

/** Its promise is still pending, so that is how it fails. */
const lead: Start = (zk, path, ended) =>
  new Promise((resolve) => {
    let leadsIn = '';
    zk.lead(path, ({ signal }) => {
      leadsIn = zk.sessionId;
      resolve({ stop() {}, proves: () => vi.waitUntil(() => leadsIn === zk.sessionId, patience) });
      return once(signal, 'abort');
    }).catch((error: unknown) => ended!(error as Error));
  });

async function setUp({ onTestFinished }: TestContext, server: string, behaviour?: ClientBehaviour, via = server) {
  const operator = await connect(server, { timeoutMs: 30_000 });
  const zk = await connect(via, {
    name: 'ana',
    timeoutMs: 3000,
    connectWithinMs: 20_000,
    ...(behaviour && { behaviour }),
  });
  onTestFinished(() => zk.close().then(operator.close));
  return { zk, operator, root: await operator.create(`/${crypto.randomUUID()}`) };
}

async function simulatedServer({ onTestFinished }: TestContext) {
  const zoo = await startEnsemble({ servers: 1 });
  onTestFinished(zoo.close);
  return zoo;
}

const arms = {
  async simulated(context: TestContext, behaviour: ClientBehaviour) {
    const zoo = await simulatedServer(context);
    return { ...(await setUp(context, zoo.connectString, behaviour)), expire: () => zoo.fault('expire ana') };
  },
  async real(context: TestContext, behaviour: ClientBehaviour) {
    const proxy = await faultProxy(readConnectString(zookeeper!).servers[0]!);
    context.onTestFinished(proxy.close);
    const setting = await setUp(context, zookeeper!, behaviour, `127.0.0.1:${proxy.address.port}`);
    const sign = await setting.zk.create(`${setting.root}/alive`, '', { mode: 'ephemeral' });
    async function expire(): Promise<void> {
      proxy.freeze();
      await vi.waitUntil(async () => !(await setting.operator.exists(sign)), patience);
      proxy.thaw();
    }
    return { ...setting, expire };
  },
};

for (const [arm, prepare] of Object.entries(arms))
  describe.concurrent(`after an expiry on a ${arm} ZooKeeper`, arm === 'real' ? needs(anyZooKeeper) : {}, () => {
    test.for(Object.entries(clientPresets))('%s carries on or fails loudly', async ([, behaviour], context) => {
      const { zk, operator, root, expire } = await prepare(context, behaviour);
      const handled: Error[] = [];
      const running = await Promise.all([
        ...Object.entries({ follow, register, lead }).map(([name, start]) =>
          start(zk, `${root}/handled-${name}`, (error) => handled.push(error)),
        ),
        follow(zk, `${root}/follow`),
        register(zk, `${root}/register`),
      ]);
      await Promise.all([new Promise((resolve) => zk.on('expired', resolve)), expire()]);
      const namesOf = (errors: Error[]) => errors.map(({ name }) => name);
      const thrown = () => namesOf(uncaught.filter(({ message }) => message.includes(root)));
      if (behaviour.afterExpiry === 'opensAnother') {
        await Promise.all(running.map(({ proves }) => proves(operator)));
        return context.expect([...namesOf(handled), ...thrown()]).toEqual([]);
      }
      await context.expect.poll(() => namesOf(handled)).toEqual(Array(3).fill('SessionExpired'));
      await context.expect.poll(thrown).toEqual(Array(2).fill('SessionExpired'));
    });
  });

describe.concurrent.for(Object.entries({ follow, register }))('%s', ([recipe, start]) => {
  test('throws when a failed login ends the session, and says how to handle that', async (context) => {
    const { zk, root } = await setUp(context, (await simulatedServer(context)).connectString, clientPresets.curator5);
    await start(zk, `${root}/a`);
    await zk.addAuth('no-such-scheme', '').catch(() => {});
    const message = `${recipe} ${root}/a: AuthFailed, the server rejected the credentials. To handle this error, pass a function as \`ended\``;
    await context.expect.poll(() => uncaughtAbout(`${root}/a`)).toMatchObject([{ name: 'AuthFailed', message }]);
  });

  test.for(['closes the client', 'stops it'])('throws nothing if a listener %s on the expiry', async (how, context) => {
    const { zk, root, expire } = await arms.simulated(context, clientPresets.zooKeeper38);
    const { stop } = await start(zk, `${root}/a`);
    const handled = new Promise((resolve) => zk.on('expired', () => resolve(how === 'stops it' ? stop() : zk.close())));
    await Promise.all([handled, expire()]);
    await setImmediate();
    context.expect(uncaughtAbout(`${root}/a`)).toEqual([]);
  });

  test('throws if the next session is refused', async (context) => {
    const { zk, operator, root, expire } = await arms.simulated(context, clientPresets.kazoo28);
    if (recipe === 'follow') await operator.create(`${root}/a`);
    await start(zk, `${root}/a`);
    await operator.setAcl(recipe === 'follow' ? `${root}/a` : root, [{ perms: 0, scheme: 'world', id: 'anyone' }]);
    await expire();
    await context.expect.poll(() => uncaughtAbout(`${root}/a`), patience).toMatchObject([{ name: 'NoAuth' }]);
  });

  test('outlasts an overloaded server', async (context) => {
    const { connectString } = await simulatedServer(context);
    const relay = await refusingRelay(connectString);
    context.onTestFinished(relay.close);
    const { zk, operator, root } = await setUp(context, connectString, undefined, relay.hostPort);
    const { proves } = await start(zk, `${root}/a`);
    const hasWarned = () => warnings.some((warning) => warning.includes(`${root}/a: Throttled`));
    relay.refuse = ({ op }) => (['create', 'getData'].includes(op) && !hasWarned() ? 'Throttled' : undefined);
    await proves(operator);
    context.expect([hasWarned(), uncaughtAbout(`${root}/a`)]).toEqual([true, []]);
  });

  test('outlasts removeWatches on its path', async (context) => {
    const { zk, operator, root } = await setUp(context, (await simulatedServer(context)).connectString);
    const { proves } = await start(zk, `${root}/a`);
    await zk.removeWatches(`${root}/a`);
    await proves(operator);
  });
});

test('a holder still notices its loss after removeWatches', async (context) => {
  const { zk, operator, root } = await setUp(context, (await simulatedServer(context)).connectString);
  const { signal } = await zk.lock(root);
  const own = `${root}/${(await zk.getChildren(root))[0]}`;
  await Promise.all([zk.removeWatches(root), zk.removeWatches(own)]);
  await Promise.all([once(signal, 'abort'), operator.delete(own)]);
});
