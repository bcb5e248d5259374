/** Every function that a caller hands over runs in that caller's asynchronous context, whoever or whatever sets it off. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import fc from 'fast-check';
import { describe, expect, test, vi, type TestContext } from 'vitest';
import { sampledSeeds } from '../../../e2e/suite/sampled.ts';
import * as clientExports from '../client.ts';
import { clientPresets, connect, type Lock, type Watcher, type ZooKeeper } from '../client.ts';
import { startEnsemble } from '../testing.ts';
import { sessionEventNames } from './listeners.ts';

const storage = new AsyncLocalStorage<string>();
const patience = { timeout: 20_000, interval: 5 };

interface Scene {
  zk: ZooKeeper;
  /** The caller's own znode, which exists. */
  path: string;
  /** Notes the context that it is called in. */
  note: () => void;
  /** One function for all callers, which notes the context for the event's path. */
  sharedWatcher: Watcher;
  /** Resolves when the caller's `note` has been called so many times. */
  noted: (times: number) => Promise<void>;
  /** Runs something in the context of somebody else. */
  asStranger: <Result>(run: () => Result) => Result;
  /** Resolves once all callers have asked for it, and the session has expired. */
  expire: () => Promise<void>;
}

type Story = (scene: Scene) => Promise<unknown>;

const change = ({ zk, path, asStranger }: Scene) => asStranger(() => zk.setData(path, ''));
const addChild = ({ zk, path, asStranger }: Scene) => asStranger(() => zk.create(`${path}/child`));
const deleteContender = ({ zk, path, asStranger }: Scene) =>
  asStranger(async () => zk.delete(`${path}/${(await zk.getChildren(path))[0]}`));

function watching(watch: (scene: Scene, watcher: Watcher) => Promise<unknown>, fire: Story): Story {
  return async (scene) => {
    await watch(scene, scene.sharedWatcher);
    await watch(scene, scene.note);
    await fire(scene);
    await scene.noted(2);
  };
}

function holding(take: (scene: Scene) => Promise<Lock>): Story {
  return async (scene) => {
    for (const end of [(lock: Lock) => scene.asStranger(lock.release), () => deleteContender(scene)]) {
      const lock = await take(scene);
      lock.signal.addEventListener('abort', scene.note);
      await Promise.all([once(lock.signal, 'abort'), end(lock)]);
    }
  };
}

/** By method. The signal of a lock or a leader counts, because its listeners are the caller's functions too. */
const stories: Record<string, Story> = {
  exists: watching(({ zk, path }, watcher) => zk.exists(path, watcher), change),
  getData: watching(({ zk, path }, watcher) => zk.getData(path, watcher), change),
  getChildren: watching(({ zk, path }, watcher) => zk.getChildren(path, watcher), addChild),
  getChildren2: watching(({ zk, path }, watcher) => zk.getChildren2(path, watcher), addChild),
  addWatch: watching(({ zk, path }, watcher) => zk.addWatch(path, 'persistentRecursive', watcher), change),
  lock: holding(({ zk, path }) => zk.lock(path)),
  readLock: holding(({ zk, path }) => zk.readLock(path)),
  semaphore: holding(({ zk, path }) => zk.semaphore(path, 2)),
  async lead(scene) {
    const { zk, path, note, noted, asStranger } = scene;
    const leave = new AbortController();
    const work = ({ signal }: { signal: AbortSignal }) => {
      note();
      signal.addEventListener('abort', note);
      return once(signal, 'abort');
    };
    const led = zk.lead(path, work, { signal: leave.signal }).catch(() => {});
    await noted(1);
    await deleteContender(scene);
    await noted(3);
    asStranger(() => leave.abort());
    await Promise.all([led, noted(4)]);
  },
  async follow(scene) {
    await scene.zk.follow(scene.path, scene.note, scene.note);
    await change(scene);
    await scene.noted(2);
    await scene.expire();
    await scene.noted(3);
  },
  async register({ zk, path, note, noted, expire }) {
    await zk.register(`${path}/entry`, '', { ended: note });
    await expire();
    await noted(1);
  },
  async on(scene) {
    for (const type of sessionEventNames) scene.zk.on(type, scene.note);
    await scene.zk.exists(scene.path, () => {});
    await change(scene);
    await scene.expire();
    await scene.noted(3);
  },
};

const takeNoFunction = `create create2 delete setData getAcl setAcl sync multi addAuth removeWatches getEphemerals
  getAllChildrenNumber whoAmI close`.split(/\s+/);

async function setUp({ onTestFinished }: TestContext, behaviour = clientPresets.zooKeeper38) {
  const zoo = await startEnsemble({ servers: 1 });
  const reconnect = { ...behaviour.reconnect, randomMs: 0, afterRound: clientPresets.kazoo28.reconnect.afterRound };
  const options = { name: 'ana', behaviour: { ...behaviour, reconnect } };
  const zk = await storage.run('connect', () => connect(zoo.connectString, options));
  onTestFinished(() => zk.close().then(zoo.close));
  return { zoo, zk };
}

test('every export and method has a story, or takes no function', async (context) => {
  const { zk } = await setUp(context);
  const methods = Object.entries(zk).flatMap(([name, value]) => (typeof value === 'function' ? name : []));
  expect(methods.toSorted()).toEqual([...Object.keys(stories), ...takeNoFunction].toSorted());
  // tls.live.long.test.ts has the one function among the options of `connect`.
  expect(Object.keys(clientExports).toSorted()).toEqual(['Unreachable', 'ZooKeeperError', 'clientPresets', 'connect']);
});

test.for(sampledSeeds(20))(
  'concurrent callers of one client keep their contexts, with seed %i',
  async (seed, context) => {
    const { zoo, zk } = await setUp(context);
    const all = Object.keys(stories).flatMap((method) => [1, 2, 3].map((number) => `/${method}-${number}`));
    const callers = fc.sample(fc.shuffledSubarray(all, { minLength: all.length }), { seed, numRuns: 1 })[0]!;
    const seen = new Map(callers.map((path) => [path, [] as (string | undefined)[]]));
    const note = (path: string) => void seen.get(path)!.push(storage.getStore());
    const sharedWatcher: Watcher = ({ path }) => note(path);
    const asStranger = <Result>(run: () => Result) => storage.run('stranger', run);
    const busy = new Set(callers);
    const expired = new Promise<void>((resolve) => zk.on('expired', () => resolve()));
    const rest = (path: string) => {
      if (busy.delete(path) && busy.size === 0) void zoo.fault('expire ana');
      return expired;
    };
    // A caller without a context must not get somebody else's.
    const contextOf = (path: string) => (path.endsWith('-3') ? undefined : path);

    async function play(path: string): Promise<void> {
      await zk.create(path);
      const noted = (times: number) => vi.waitUntil(() => seen.get(path)!.length >= times, patience).then(() => {});
      const scene = { zk, path, note: () => note(path), sharedWatcher, noted, asStranger, expire: () => rest(path) };
      await stories[path.slice(1, -2)]!(scene);
      await rest(path);
    }

    await Promise.all(callers.map((path) => (contextOf(path) ? storage.run(path, play, path) : play(path))));
    await asStranger(zk.close);
    const wrong = [...seen].filter(([path, contexts]) => new Set([...contexts, contextOf(path)]).size > 1);
    expect(wrong).toEqual([]);
  },
);

describe('a function that several callers pass', () => {
  test('is one listener for each of them', async (context) => {
    const { zk } = await setUp(context);
    const seen: unknown[] = [];
    const listener = () => seen.push(storage.getStore());
    const [stop] = ['ana', 'bo', 'cy'].map((name) => storage.run(name, () => zk.on('closed', listener)));
    stop!();
    await zk.close();
    expect(seen).toEqual(['bo', 'cy']);
  });

  test('is called once for a change, as the caller whose watch is still set', async (context) => {
    const { zk } = await setUp(context);
    const seen: unknown[] = [];
    const watcher = () => void seen.push(storage.getStore());
    await storage.run('other path', () => zk.exists('/other', watcher));
    await storage.run('refused', () => zk.getData('/a', watcher).catch(() => {}));
    await storage.run('removed', () => zk.exists('/a', watcher));
    await zk.removeWatches('/a');
    await storage.run('ana', () => zk.exists('/a', watcher));
    await zk.create('/a');
    await storage.run('bo', () => Promise.all([zk.exists('/a', watcher), zk.getChildren('/a', watcher)]));
    await zk.delete('/a');
    await zk.sync('/');
    expect(seen).toEqual(['ana', 'bo']);
  });
});

test('a leader keeps its context in a new session', async (context) => {
  const { zoo, zk } = await setUp(context, clientPresets.curator5);
  const seen: unknown[] = [];
  const { sessionId } = zk;
  await storage.run('ana', () =>
    zk.lead('/scheduler', async ({ signal }) => {
      seen.push(storage.getStore());
      if (zk.sessionId === sessionId) await Promise.all([once(signal, 'abort'), zoo.fault('expire ana')]);
    }),
  );
  expect(seen).toEqual(['ana', 'ana']);
});
