/** The recipes on a client of Apache ZooKeeper, and behind a proxy that fails as networks do. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { clientPresets, connect, type ClientOptions, type Lock, type Term, type ZooKeeper } from '../client.ts';
import { faultProxy, type FaultProxy } from '../live/fault-proxy.ts';
import { readConnectString } from '../wire/servers.ts';

const server = zookeeper?.split(',')[0] ?? '';
const clients: ZooKeeper[] = [];
let proxy: FaultProxy;
let path: string;
let made = 0;

async function client(where = server, options: ClientOptions = {}): Promise<ZooKeeper> {
  const zk = await connect(where, { timeoutMs: 4000, ...options });
  clients.push(zk);
  return zk;
}

const behindProxy = (options?: ClientOptions) => client(`127.0.0.1:${proxy.address.port}`, options);
const aborted = (signal: AbortSignal) => new Promise((resolve) => signal.addEventListener('abort', resolve));
/** Waits until the line is this long, so that the next contender queues behind it. */
const inLine = (zk: ZooKeeper, count: number) =>
  expect.poll(() => zk.getChildren(path).catch(() => []), { interval: 5 }).toHaveLength(count);

/** Blocks the event loop, as a stopped process does. */
const standStill = (forMs: number) => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, forMs);

describe('on a real ZooKeeper', needs(anyZooKeeper), () => {
  beforeEach(async () => {
    proxy = await faultProxy(readConnectString(server).servers[0]!);
    path = `/recipes-${Date.now().toString(36)}/night/${++made}`;
  });
  afterEach(async () => {
    for (const zk of clients.splice(0)) await zk.close();
    await proxy.close();
  });

  test.each<[string, (zk: ZooKeeper) => Promise<unknown>]>([
    ['lock', (zk) => zk.lock('/a')],
    ['readLock', (zk) => zk.readLock('/a/b')],
    ['semaphore', (zk) => zk.semaphore('/a/b/c', 2)],
    ['lead', (zk) => zk.lead('/a', () => 'led')],
    ['register', (zk) => zk.register('/a/b')],
  ])('%s makes all that is missing of a path, the root of its client included', async (_name, call) => {
    const zk = await client(`${server}${path}/app`);
    expect(await Promise.all([call(zk), zk.lock('/another')])).not.toContain(undefined);
    expect(await zk.getChildren('/')).toContain('a');
  });

  test('a leader whose work lacks a znode does it once', async () => {
    const zk = await client();
    let times = 0;
    const work = () => {
      times++;
      return zk.getData('/is-not-there');
    };
    await expect(zk.lead(path, work)).rejects.toThrow('getData /is-not-there');
    expect(times).toBe(1);
  });

  describe('contenders with different limits', () => {
    type Take = (zk: ZooKeeper) => Promise<Lock>;
    const permitOf =
      (permits: number): Take =>
      (zk) =>
        zk.semaphore(path, permits);
    const lock: Take = (zk) => zk.lock(path);
    const readLock: Take = (zk) => zk.readLock(path);

    /** Has the last one wait behind the others, until the first one leaves. */
    test.each<[string, Take[], Take]>([
      ['two permits behind one', [permitOf(1)], permitOf(2)],
      ['one permit behind two', [permitOf(2)], permitOf(1)],
      ['a semaphore behind a lock', [lock], permitOf(2)],
      ['a semaphore behind a reader', [readLock], permitOf(2)],
      ['a reader behind a semaphore', [permitOf(1)], readLock],
      ['five permits behind two', [permitOf(2), permitOf(5)], permitOf(5)],
    ])('%s has to wait', async (_name, holders, last) => {
      const zk = await client();
      const held: Lock[] = [];
      for (const take of holders) held.push(await take(zk));
      let isGranted = false;
      const waiting = last(zk).then(() => (isGranted = true));
      await inLine(zk, holders.length + 1);
      await zk.sync(path);
      expect(isGranted).toBe(false);
      await held[0]!.release();
      await waiting;
    });

    test('all waiters enter when the holder with the smallest limit leaves', async () => {
      const zk = await client();
      const strict = await zk.semaphore(path, 1);
      const waiting = Promise.all([3, 3, 3].map((permits) => zk.semaphore(path, permits)));
      await inLine(zk, 4);
      await zk.sync(path);
      await strict.release();
      expect((await waiting).map(({ state }) => state)).toEqual(['held', 'held', 'held']);
    });
  });

  describe('a lock', () => {
    test('is had by one at a time, in the order of asking, with a growing token', async () => {
      const [ana, bo] = [await client(), await client()];
      const log: string[] = [];
      const tokens: number[] = [];
      const visit = async (name: string, zk: ZooKeeper) => {
        const lock = await zk.lock(path);
        tokens.push(lock.token);
        log.push(`${name} in`);
        await zk.sync(path);
        log.push(`${name} out`);
        await lock.release();
      };
      const first = await ana.lock(path);
      const visits: Promise<void>[] = [];
      for (const [name, zk] of [
        ['bo', bo],
        ['ana', ana],
        ['ana again', ana],
        ['bo again', bo],
      ] as const) {
        visits.push(visit(name, zk));
        await inLine(ana, visits.length + 1);
      }
      expect(log).toEqual([]);
      await first.release();
      await Promise.all(visits);
      expect(log).toEqual(['bo', 'ana', 'ana again', 'bo again'].flatMap((name) => [`${name} in`, `${name} out`]));
      expect([first.token, ...tokens]).toEqual([first.token, ...tokens].toSorted((a, b) => a - b));
      expect(new Set([first.token, ...tokens]).size).toBe(5);
    });

    test('is not waited for any more when the signal aborts, and no place in the line is left', async () => {
      const [ana, bo] = [await client(), await client()];
      const held = await ana.lock(path);
      const patience = new AbortController();
      const waiting = bo.lock(path, { signal: patience.signal });
      await inLine(ana, 2);
      patience.abort(new Error('too late'));
      await expect(waiting).rejects.toThrow('too late');
      await inLine(ana, 1);
      await held.release();
      expect((await ana.lock(path)).state).toBe('held');
    });

    test('passes to the waiter, even after someone has written to its predecessor’s znode', async () => {
      const [ana, bo] = [await client(), await client()];
      const held = await ana.lock(path);
      const waiting = bo.lock(path);
      await inLine(ana, 2);
      // What bo asks for next is answered after his listing, and what comes after that, after his watch.
      for (let turn = 0; turn < 2; turn++) await bo.sync(path);
      for (const name of await ana.getChildren(path)) await ana.setData(`${path}/${name}`, 'noted');
      await held.release();
      expect((await waiting).state).toBe('held');
    });

    test('leaves no place either when the signal aborts before there is an answer', async () => {
      const zk = await client();
      const held = await zk.lock(path);
      const patience = new AbortController();
      const waiting = zk.lock(path, { signal: patience.signal });
      patience.abort();
      await expect(waiting).rejects.toMatchObject({ name: 'AbortError' });
      await expect(zk.lock(path, { signal: patience.signal })).rejects.toMatchObject({ name: 'AbortError' });
      await inLine(zk, 1);
      expect(held.state).toBe('held');
    });

    test('shares its signal with any number of others, without a warning of Node’s', async () => {
      const zk = await client();
      const warnings: string[] = [];
      const note = ({ name }: Error) => warnings.push(name);
      process.on('warning', note);
      const { signal } = new AbortController();
      await Promise.all(Array.from({ length: 20 }, (_, index) => zk.lock(`${path}/${index}`, { signal })));
      process.off('warning', note);
      expect(warnings).toEqual([]);
    });

    test('stays when the signal aborts that was for the waiting', async () => {
      const zk = await client();
      const patience = new AbortController();
      const lock = await zk.lock(path, { signal: patience.signal });
      patience.abort();
      await zk.sync(path);
      expect([lock.state, lock.signal.aborted]).toEqual(['held', false]);
    });

    test('is doubtful when the connection breaks, and held again when it turns out to be', async () => {
      const zk = await behindProxy();
      const lock = await zk.lock(path);
      const { signal } = lock;
      const doubt = aborted(signal);
      proxy.cut();
      await doubt;
      expect(lock.state).toBe('doubtful');
      expect(signal.reason).toMatchObject({ message: `the lock on ${path} is doubtful` });
      await expect.poll(() => lock.state, { interval: 5 }).toBe('held');
      expect(signal.aborted).toBe(true);
    });

    test('is lost with its session, when another may have it already', async () => {
      const [ana, bo] = [await behindProxy({ timeoutMs: 2000 }), await client()];
      const lost = await ana.lock(path);
      proxy.freeze();
      const next = await bo.lock(path);
      expect(lost.state).toBe('doubtful');
      expect(next.token).toBeGreaterThan(lost.token);
      proxy.thaw();
      await expect.poll(() => lost.state, { interval: 5 }).toBe('lost');
      await lost.release();
      expect(next.state).toBe('held');
    });

    test('is doubtful after a pause, before any event says so', async () => {
      const zk = await client(server, { timeoutMs: 1000 });
      const lock = await zk.lock(path);
      const { signal } = lock;
      expect([lock.state, signal.aborted]).toEqual(['held', false]);
      standStill(1100);
      expect(signal.aborted).toBe(true);
      expect([lock.state, lock.signal.aborted]).toEqual(['doubtful', true]);
    });

    test('is released once, and by `await using`', async () => {
      const zk = await client();
      let inside: Lock;
      {
        await using lock = await zk.lock(path);
        inside = lock;
      }
      expect([inside.state, inside.signal.aborted]).toEqual(['released', true]);
      expect(inside.release()).toBe(inside.release());
      await (await zk.lock(path)).release();
    });

    test('is refused for a reason', async () => {
      const [zk, other] = [await client(), await client()];
      await expect(zk.lock('report')).rejects.toMatchObject({ name: 'BadArguments', definite: true });
      const ephemeral = await zk.create(`/ephemeral-${zk.sessionId}`, '', { mode: 'ephemeral' });
      await expect(zk.lock(ephemeral)).rejects.toMatchObject({ name: 'NoChildrenForEphemerals' });
      const held = await other.lock(path);
      const waiting = expect(zk.lock(path)).rejects.toMatchObject({ name: 'SessionExpired', definite: true });
      await inLine(other, 2);
      await zk.close();
      await waiting;
      await expect(zk.lock(path)).rejects.toMatchObject({ name: 'SessionExpired' });
      expect(held.state).toBe('held');
    });

    test('for reading is shared with readers and excludes writers', async () => {
      const [ana, bo] = [await client(), await client()];
      const readers = [await ana.readLock(path), await bo.readLock(path)];
      const log: string[] = [];
      const writing = ana.lock(path).then((lock) => (log.push('writes'), lock));
      await inLine(bo, 3);
      const reading = bo.readLock(path).then((lock) => (log.push('reads'), lock));
      await inLine(bo, 4);
      await readers[0]!.release();
      await bo.sync(path);
      expect(log).toEqual([]);
      await readers[1]!.release();
      await (await writing).release();
      await reading;
      expect(log).toEqual(['writes', 'reads']);
    });

    test('of several permits is had by as many', async () => {
      const [ana, bo] = [await client(), await client()];
      const held = [await ana.semaphore(path, 2), await bo.semaphore(path, 2)];
      let third: Lock | undefined;
      const waiting = bo.semaphore(path, 2).then((lock) => (third = lock));
      await inLine(ana, 3);
      await bo.sync(path);
      expect(third).toBeUndefined();
      await held[1]!.release();
      await waiting;
      expect([held[0]!.state, third!.state]).toEqual(['held', 'held']);
      await expect(ana.semaphore(path, 0)).rejects.toThrow(
        new TypeError('permits must be a positive whole number, not 0'),
      );
    });
  });

  // While a program is being updated, its old and its new processes lock the same path.
  test.each<[string, (zk: ZooKeeper) => Promise<unknown>, RegExp]>([
    ['lock', (zk) => zk.lock(path), /^_c_[\da-f]+-1__lock__0000000000$/],
    ['readLock', (zk) => zk.readLock(path), /^_c_[\da-f]+-1__rlock__0000000000$/],
    ['semaphore', (zk) => zk.semaphore(path, 2), /^_c_[\da-f]+-1-lease-of-2-lock-0000000000$/],
    ['lead', (zk) => new Promise((leads) => void zk.lead(path, leads)), /^_c_[\da-f]+-1__lock__0000000000$/],
  ])('the name of a znode is the same in every release: %s', async (_kind, take, name) => {
    const zk = await client();
    await take(zk);
    expect(await zk.getChildren(path)).toEqual([expect.stringMatching(name)]);
  });

  describe('whose znode another client deletes', () => {
    const takes = {
      lock: (zk: ZooKeeper) => zk.lock(path),
      readLock: (zk: ZooKeeper) => zk.readLock(path),
      semaphore: (zk: ZooKeeper) => zk.semaphore(path, 2),
    };
    const place = async (zk: ZooKeeper) => `${path}/${(await zk.getChildren(path))[0]!}`;

    test.each(Object.entries(takes))('a %s is lost, and nothing is left to release', async (kind, take) => {
      const [ana, operator] = [await client(), await client()];
      const lock = await take(ana);
      const lost = aborted(lock.signal);
      await operator.delete(await place(operator));
      await operator.delete(path);
      await lost;
      const name = kind === 'semaphore' ? 'the permit for' : 'the lock on';
      expect([lock.state, lock.signal.reason]).toEqual(['lost', new Error(`${name} ${path} is lost`)]);
      await lock.release();
      await (await take(ana)).release();
    });

    test('a lock is lost even if there is another znode of that name at once', async () => {
      const [ana, operator] = [await client(), await client()];
      const lock = await ana.lock(path);
      const lost = aborted(lock.signal);
      const own = await place(operator);
      await operator.multi([
        { op: 'delete', path: own, version: -1 },
        { op: 'create', path: own, data: '', mode: 'ephemeral' },
      ]);
      await lost;
      await lock.release();
      expect(await place(operator)).toBe(own);
    });

    test('a lock is lost however early that happens', async () => {
      const [ana, operator] = [await client(), await client()];
      await (await ana.lock(path)).release();
      // The lock has made a container, which the server may delete between two rounds.
      await operator.delete(path);
      await operator.create(path);
      for (let round = 0; round < 40; round++) {
        let taking: Promise<Lock>;
        await new Promise((joined) => void operator.getChildren(path, joined).then(() => (taking = ana.lock(path))));
        for (let turn = 0; turn < round % 8; turn++) await new Promise(setImmediate);
        await operator.delete(await place(operator));
        const lock = await taking!;
        // Deleted before it was looked for, it has been replaced.
        const znodes = async () => (lock.state === 'lost' ? 1 : (await operator.getChildren(path)).length);
        await expect.poll(znodes, { interval: 5 }).toBe(1);
        await lock.release();
      }
    });

    test('a lock is lost by the next answer', async () => {
      const [ana, operator] = [await client(), await client()];
      for (let round = 0; round < 30; round++) {
        const lock = await ana.lock(path);
        await operator.delete(await place(operator));
        await ana.exists(path);
        expect(lock.state).toBe('lost');
        await lock.release();
      }
    });

    test('a leader is told to stop, and runs again', async () => {
      const [ana, operator] = [await client(), await client()];
      const tokens: number[] = [];
      const outcome = await ana.lead(path, async ({ token, signal }) => {
        if (tokens.push(token) === 2) return 'done';
        const told = aborted(signal);
        await operator.delete(await place(operator));
        await told;
        return signal.reason as Error;
      });
      expect(outcome).toBe('done');
      expect(tokens[1]).toBeGreaterThan(tokens[0]!);
    });
  });

  describe('beside a lock of another library', () => {
    /** Named as Curator's InterProcessMutex names them. */
    const curators = (zk: ZooKeeper) =>
      zk.create(`${path}/_c_0f5ab0a3-6f5f-4d0e-9a51-0b1a5a3c2d1e-lock-`, '', { mode: 'ephemeralSequential' });
    const why = () =>
      `Curator’s InterProcessMutex is in use on ${path}, and both could hold it at the same time: use zk.semaphore(path, 1) or another path`;

    test('that would not wait for it, there is no lock and no leader, and one sentence says why', async () => {
      const [ana, other] = [await client(), await client()];
      await (await ana.lock(path)).release();
      await curators(other);
      const refused = { name: 'BadArguments', definite: true, message: why() };
      await expect(ana.lock(path)).rejects.toMatchObject(refused);
      await expect(ana.lead(path, () => 'leads')).rejects.toMatchObject(refused);
      await inLine(other, 1);
    });

    test('that comes later, a lock is doubtful, and a leader stops', async () => {
      const [ana, other] = [await client(), await client()];
      const warned = new Promise<Error>((resolve) => process.once('warning', resolve));
      const lock = await ana.lock(path);
      const doubt = aborted(lock.signal);
      const mutex = await curators(other);
      await doubt;
      expect([lock.state, (await warned).message]).toEqual(['doubtful', why()]);
      await lock.release();
      await other.delete(mutex);
      const leading = ana.lead(path, async ({ signal }) => {
        const told = aborted(signal);
        await curators(other);
        await told;
      });
      await expect(leading).rejects.toThrow(why());
      await inLine(other, 1);
    });

    test('that does wait for it, it waits, too', async () => {
      const [ana, other] = [await client(), await client()];
      await (await ana.semaphore(path, 1)).release();
      const mutex = await curators(other);
      const waiting = ana.semaphore(path, 1);
      await inLine(other, 2);
      await other.delete(mutex);
      await (await waiting).release();
    });
  });

  describe('a leader', () => {
    const reading = (zk: ZooKeeper) => zk.sync(path);

    test('is alone, and the next one has a greater token', async () => {
      const log: string[] = [];
      const tokens: number[] = [];
      const leads = (name: string, zk: ZooKeeper) =>
        zk.lead(path, async ({ token }) => {
          tokens.push(token);
          log.push(`${name} begins`);
          await reading(zk);
          log.push(`${name} ends`);
        });
      const [ana, bo] = [await client(), await client()];
      await Promise.all([leads('ana', ana), leads('bo', bo), leads('ana', ana)]);
      expect(log).toHaveLength(6);
      for (let at = 0; at < 6; at += 2) expect(log[at + 1]).toBe(log[at]!.replace('begins', 'ends'));
      expect(tokens).toEqual([...new Set(tokens)].toSorted((a, b) => a - b));
    });

    test('is told to stop in doubt, and begins again when it leads after all', async () => {
      const zk = await behindProxy();
      const tokens: number[] = [];
      const outcome = await zk.lead(path, async ({ token, signal }) => {
        if (tokens.push(token) === 2) return 'done';
        const doubt = aborted(signal);
        proxy.cut();
        await doubt;
        return 'stopped';
      });
      expect([outcome, ...tokens]).toEqual(['done', tokens[0], tokens[0]]);
    });

    test('lets go when its signal aborts, but not before its work has ended', async () => {
      const [ana, bo] = [await client(), await client()];
      const log: string[] = [];
      const patience = new AbortController();
      const work = async ({ signal }: Term) => {
        const told = aborted(signal);
        void inLine(bo, 2).then(() => patience.abort(new Error('enough')));
        await told;
        await reading(ana);
        log.push(`ana ends, ${(await bo.getChildren(path)).length} in line`);
      };
      const first = expect(ana.lead(path, work, { signal: patience.signal })).rejects.toThrow('enough');
      await inLine(bo, 1);
      await bo.lead(path, () => log.push('bo begins'));
      await first;
      expect(log).toEqual(['ana ends, 2 in line', 'bo begins']);
    });

    test('fails with its work, and with its session', async () => {
      const [ana, bo] = [await behindProxy({ timeoutMs: 2000 }), await client()];
      const fails = () => Promise.reject(new Error('out of paper'));
      await expect(ana.lead(path, fails)).rejects.toThrow('out of paper');
      const cutOff = ana.lead(path, async ({ signal }) => {
        const doubt = aborted(signal);
        proxy.freeze();
        await doubt;
      });
      const refused = expect(cutOff).rejects.toMatchObject({ name: 'SessionExpired' });
      await inLine(bo, 1);
      await bo.lead(path, () => proxy.thaw());
      await refused;
    });
  });

  test('a leader whose session has expired runs again in the next one', async () => {
    const [ana, bo] = [await behindProxy({ timeoutMs: 2000, behaviour: clientPresets.curator5 }), await client()];
    const tokens: number[] = [];
    const led = ana.lead(path, async ({ token, signal }) => {
      if (tokens.push(token) === 2) return 'done';
      const doubt = aborted(signal);
      proxy.freeze();
      await doubt;
      return 'stopped';
    });
    await inLine(bo, 1);
    await bo.lead(path, ({ token }) => {
      tokens.push(token);
      proxy.thaw();
    });
    tokens.splice(1, 1);
    expect(await led).toBe('done');
    expect(tokens[1]).toBeGreaterThan(tokens[0]!);
  });

  test('a leader runs again when the ensemble reports that its session has expired', async () => {
    const [ana, bo] = [await behindProxy({ timeoutMs: 600, behaviour: clientPresets.kazoo28 }), await client()];
    const tokens: number[] = [];
    const led = ana.lead(path, async ({ token, signal }) => {
      if (tokens.push(token) === 2) return 'done';
      const doubt = aborted(signal);
      proxy.freeze();
      await doubt;
      return 'stopped';
    });
    await inLine(bo, 1);
    await inLine(bo, 0);
    proxy.thaw();
    expect(await led).toBe('done');
    expect(tokens[1]).toBeGreaterThan(tokens[0]!);
  });

  describe('a registration', () => {
    const read = (zk: ZooKeeper) =>
      zk.getData(path).then(
        ({ data }) => data?.toString(),
        () => 'nothing',
      );

    test('comes back after its session has expired', async () => {
      const [ana, bo] = [await behindProxy({ timeoutMs: 2000, behaviour: clientPresets.curator5 }), await client()];
      await ana.register(path, 'port 8080');
      const { sessionId } = ana;
      expect(await read(bo)).toBe('port 8080');
      const gone = new Promise((resolve) => void bo.exists(path, resolve));
      proxy.freeze();
      expect(await gone).toMatchObject({ type: 'NodeDeleted' });
      proxy.thaw();
      await expect.poll(() => read(bo), { interval: 5 }).toBe('port 8080');
      expect((await bo.exists(path))!.ephemeralOwner).toBe(ana.sessionId);
      expect(ana.sessionId).not.toBe(sessionId);
    });

    test.each(['kazoo28', 'zooKeeper38'] as const)(
      'is restored when another client deletes it, as %s',
      async (preset) => {
        const [ana, operator] = [await behindProxy({ behaviour: clientPresets[preset] }), await client()];
        const registration = await ana.register(path, 'port 8080');
        await operator.delete(path);
        await expect.poll(() => read(operator), { interval: 5 }).toBe('port 8080');
        const suspended = new Promise((resolve) => ana.on('suspended', resolve));
        proxy.freeze();
        proxy.cut();
        await suspended;
        await operator.delete(path);
        proxy.thaw();
        await expect.poll(() => read(operator), { interval: 5 }).toBe('port 8080');
        await registration.withdraw();
        await ana.sync(path);
        expect(await read(operator)).toBe('nothing');
      },
    );

    test('is over when it is withdrawn, also in the next session', async () => {
      const [ana, bo] = [await behindProxy({ timeoutMs: 2000, behaviour: clientPresets.curator5 }), await client()];
      const registration = await ana.register(path, 'port 8080');
      expect(registration.withdraw()).toBe(registration.withdraw());
      await registration.withdraw();
      expect(await read(bo)).toBe('nothing');
      const expired = new Promise((resolve) => ana.on('expired', resolve));
      proxy.freeze();
      await expired;
      proxy.thaw();
      await new Promise((resolve) => ana.on('connected', resolve));
      await ana.sync(path);
      expect(await read(bo)).toBe('nothing');
      await (await bo.register(path, 'port 8081')).withdraw();
    });

    test('is not withdrawn for another session that has it by now', async () => {
      const [ana, bo] = [await behindProxy({ timeoutMs: 2000 }), await client()];
      const registration = await ana.register(path, 'old', { ended() {} });
      const next = bo.register(path, 'new');
      proxy.freeze();
      await next;
      const withdrawn = registration.withdraw();
      proxy.thaw();
      await withdrawn;
      expect(await read(bo)).toBe('new');
    });

    test('waits until that of another session has gone', async () => {
      const [ana, bo] = [await client(), await client()];
      await ana.register(path, 'old');
      const registered = bo.register(path, 'new');
      await bo.sync(path);
      expect(await read(bo)).toBe('old');
      await ana.close();
      await registered;
      expect(await read(bo)).toBe('new');
    });

    test('is refused for a reason', async () => {
      const zk = await client();
      const closed = `/closed-${zk.sessionId}`;
      await zk.create(closed, '', { acl: [{ perms: 1, scheme: 'world', id: 'anyone' }] });
      await expect(zk.register(`${closed}/a`)).rejects.toMatchObject({ name: 'NoAuth' });
      await expect(zk.register(`${closed}/a/b`)).rejects.toMatchObject({ name: 'NoAuth' });
      await zk.delete(closed);
      await zk.close();
      await expect(zk.register(path)).rejects.toMatchObject({ name: 'SessionExpired' });
    });
  });
});
