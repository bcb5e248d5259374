import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { createActor, waitFor } from 'xstate';
import { clientPresets, connect, type ZooKeeper } from './client.ts';
import { sessionOn } from './machines/zookeeper.ts';
import { startEnsemble, type TestEnsemble, type TestEnsembleOptions } from './testing.ts';

const check = '/report under /lock';

async function start(options: TestEnsembleOptions = {}): Promise<TestEnsemble> {
  const zoo = await startEnsemble({ tickTimeMs: 2000, ...options });
  onTestFinished(zoo.close);
  return zoo;
}

async function join({ connectString }: TestEnsemble, name: string): Promise<ZooKeeper> {
  const zk = await connect(connectString, { name, timeoutMs: 40_000, behaviour: clientPresets.curator5 });
  onTestFinished(() => zk.close());
  return zk;
}

test('finds and draws a late write, and knows the writer by name on its new session', { tags: 'nightly' }, async () => {
  const zoo = await start({ check });
  const [ana, ben] = [await join(zoo, 'ana'), await join(zoo, 'ben')];
  await ana.lock('/lock');
  const isBack = new Promise((resolve) => ana.on('connected', resolve));
  await zoo.fault('expire ana');
  await ben.lock('/lock');
  await ben.create('/report');
  expect(await zoo.verdict()).toMatchObject({ holds: true, status: 'holds', why: '' });
  await isBack;
  await ana.setData('/report', 'late');
  const why = '"/report under /lock" is broken: one write by ana while ben held it';
  expect(await zoo.verdict()).toMatchObject({ holds: false, status: 'broken', why });
  const unwrapped = (await zoo.figure())!.replaceAll(/<\/text><text[^>]*>/g, ' ');
  expect(unwrapped).toMatch(/^<svg.*ana wrongly believed for at least .* ana wrote .* A fault ended ana’s session/i);
  expect(await zoo.figure()).toMatch(/>expire ana<.*>overwritten</);
  const steps = (await zoo.figure('html'))!.split('<ol>')[1];
  expect(steps).toMatch(/ana holds.*Fault: expire ana.*ana loses.*ben holds.*ana will overwrite.*Harm: ana writes/s);
});

test('a fault can name a client as soon as it has connected', async () => {
  const zoo = await start();
  const ana = await join(zoo, 'ana');
  const suspended = new Promise((resolve) => ana.on('suspended', resolve));
  await zoo.fault('expire ana');
  await suspended;
  const note = expect.stringContaining('no check');
  expect(await zoo.verdict()).toMatchObject({ faults: [{ expired: expect.any(String) }], note });
});

test('a verdict and its pictures say that a fault after the work tested nothing', async () => {
  const zoo = await start({ check });
  const ana = await join(zoo, 'ana');
  const lock = await ana.lock('/lock');
  await ana.create('/report');
  await lock.release();
  await zoo.fault('expire ana');
  const why = expect.stringMatching(/never at risk: "expire ana" came when ana did not hold \/lock.*expire them/);
  expect(await zoo.verdict()).toMatchObject({ holds: false, status: 'unknown', why, claims: [{ why }] });
  for (const format of ['svg', 'html'] as const)
    expect((await zoo.figure(format))!.replaceAll(/<\/text><text[^>]*>/g, ' ')).toContain('never at risk');
});

test('ensembles that run at once share nothing', async () => {
  const all = await Promise.all(([1, 3, 5] as const).map((servers) => start({ servers })));
  for (const zoo of all) expect(await (await join(zoo, 'ana')).create('/mine')).toBe('/mine');
  expect(all.map(({ connectString }) => connectString.split(',').length)).toEqual([1, 3, 5]);
});

test.each([
  [{ check }, "Not tested. No client connected. Start your app on the ensemble's connect string."],
  [{}, 'Not tested. There is no check and no fault. Add a check such as "/report under /lock".'],
])('an idle run with %o does not hold', async (options, why) => {
  const zoo = await start(options);
  expect(await zoo.verdict()).toMatchObject({ holds: false, status: 'unknown', why });
  expect(await zoo.figure()).toBeUndefined();
});

test('a run does not hold until its fault has happened, and a verdict never changes', async () => {
  const zoo = await start({ check });
  await zoo.fault('when ana holds /other: cut ana');
  const ana = await join(zoo, 'ana');
  await ana.lock('/lock');
  await ana.create('/report');
  const before = await zoo.verdict();
  await ana.lock('/other');
  expect(before).toMatchObject({ holds: false, status: 'unknown', why: expect.stringContaining('did not happen') });
  expect(before.faults[0]).not.toHaveProperty('atMs');
  expect((await zoo.verdict()).holds).toBe(true);
});

test.each([
  ['explode ana', '"explode ana" is not a fault; try expire ana'],
  ['', 'a fault is a sentence such as'],
  [undefined, 'a fault is a sentence such as'],
  ['expire anna', 'there was no anna; did you mean "ana"?'],
  ['expire worker', 'there was no worker; the latest clients were ana'],
  ['expire ana', 'the session of ana had already ended'],
  ['cut ana', 'the session of ana had already ended'],
])('the fault %o is rejected after ana has left', async (fault, message) => {
  const zoo = await start();
  await (await join(zoo, 'ana')).close();
  await expect(zoo.fault(fault!)).rejects.toThrow(message);
});

test.each([
  [{ check: 'report' }, 'try "/report under /lock"'],
  [{ check: [1] }, 'check must be a string'],
  [{ checks: check }, 'options.checks is not an option; did you mean check?'],
  [{ check: '/report under /locks/*' }, "doesn't say which lock a write needs"],
  [{ check: '/orders/** under /lock' }, 'more than one * in a name'],
  [{ upstream: '', check }, 'a check needs the simulated ensemble'],
  [{ upstream: '', servers: 3 }, 'leave out servers or upstream'],
  [{ upstream: '' }, 'upstream: a connect string is'],
  [{ servers: 2 }, 'servers must be 1, 3 or 5'],
  [{ tickTimeMs: 0 }, 'tickTimeMs must be a whole number'],
  [{ port: '80' }, 'port must be a number'],
])('the options %o are rejected', async (options, message) => {
  await expect(startEnsemble(options as TestEnsembleOptions)).rejects.toThrow(message);
});

test('after close, no fault happens and nothing keeps the process alive', { tags: 'nightly' }, async () => {
  const program = `import { connect } from 'zootrope/client';
import { startEnsemble } from 'zootrope/testing';
const zoo = await startEnsemble({ servers: 3 });
await (await connect(zoo.connectString)).close();
await zoo.fault('pause server-1 for 1 h');
await Promise.all([zoo.fault('1 ms: kill server-2'), zoo[Symbol.asyncDispose](), zoo.close()]);
await zoo.fault('cut ana').catch((error) => console.log(error.message));
setTimeout(async () => console.log((await zoo.verdict()).why), 1);`;
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program]);
  expect(stdout).toMatch(/^the ensemble is closed.*\nNot tested. This fault did not happen: 1 ms: kill server-2/);
});

test('a write while the lock is free breaks a check, but setting up and cleaning up don’t', async () => {
  const zoo = await start({ check });
  const ana = await join(zoo, 'ana');
  await ana.create('/report');
  await (await ana.lock('/lock')).release();
  await ana.delete('/report');
  await ana.create('/report');
  expect((await zoo.verdict()).status).toBe('unknown');
  await ana.setData('/report', 'late');
  const why = expect.stringContaining('one write by ana while nobody held it');
  expect(await zoo.verdict()).toMatchObject({ status: 'broken', why });
});

test('a check names the path that nobody used', async () => {
  const zoo = await start({ check: [check, '/reprot under /lock', '/report under /lokc'] });
  const ana = await join(zoo, 'ana');
  await ana.create('/report');
  await ana.lock('/lock');
  expect((await zoo.verdict()).claims.map(({ unused }) => unused)).toEqual([undefined, '/reprot', '/lokc']);
});

test('a fault finds a session machine by its name', async () => {
  const zoo = await start();
  const session = createActor(sessionOn(zoo.connectString, { name: 'ben', timeoutMs: 40_000 })).start();
  onTestFinished(() => void session.stop());
  await expect.poll(async () => (await zoo.verdict()).clients).toMatchObject([{ name: 'ben' }]);
  await zoo.fault('expire ben');
  await waitFor(session, (snapshot) => snapshot.matches('expired'));
});

test('a fault for "the holder" is answered with a wording that works', async () => {
  const zoo = await start();
  const lock = await (await join(zoo, 'ana')).lock('/lock');
  await expect(zoo.fault('expire the holder')).rejects.toThrow('"when somebody holds the lock:"');
  await zoo.fault('when somebody holds the lock: expire them');
  await expect.poll(() => lock.state, { timeout: 20_000 }).toBe('lost');
});

test('overlapping partitions hold a write back until each is healed, however often', async () => {
  const zoo = await start();
  const [ana, ben] = [await join(zoo, 'ana'), await join(zoo, 'ben')];
  const [endless, timed] = [await zoo.fault('partition ana'), await zoo.fault('pause ana for 1 h')];
  const created = ana.create('/report');
  await endless.heal();
  await endless.heal();
  await ben.sync('/');
  expect(await ben.exists('/report')).toBeNull();
  await timed.heal();
  await created;
  expect((await zoo.verdict()).holds).toBe(true);
});

test('a new session does not escape from a partition without an end', async () => {
  const zoo = await start();
  await join(zoo, 'ana');
  const cut = await zoo.fault('partition ana');
  const created = join(zoo, 'ana').then((again) => again.create('/report'));
  const ben = await join(zoo, 'ben');
  await ben.sync('/');
  expect(await ben.exists('/report')).toBeNull();
  await cut.heal();
  await created;
});

test('healing cancels a planned fault, and changes nothing after close', async () => {
  const zoo = await start();
  const ana = await join(zoo, 'ana');
  await (await zoo.fault('when ana holds /lock: expire ana')).heal();
  await ana.lock('/lock');
  await ana.close();
  const late = await zoo.fault('kill server-1\n1 h: cut server-1');
  await zoo.close();
  const verdict = await zoo.verdict();
  expect(verdict).toMatchObject({ status: 'unknown', why: expect.stringContaining('healed before its time came') });
  await late.heal();
  expect(await zoo.verdict()).toEqual(verdict);
});

test.each([
  ['/orders/* under /locks/*', '/locks/1', '/locks/2'],
  ['/orders/* under /locks/order-*', '/locks/order-1', '/locks/order-2'],
  ['/orders/* under /orders/*/lock', '/orders/1/lock', '/orders/2/lock'],
])('%s pairs each item with its lock', async (pattern, first, second) => {
  const zoo = await start({ check: pattern });
  const [ana, ben] = [await join(zoo, 'ana'), await join(zoo, 'ben')];
  for (const path of ['/orders', '/orders/1', '/orders/2']) await ana.create(path);
  await zoo.fault(`when ben holds the lock: pause them for 1 ms\nwhen ana writes ${pattern}: pause them for 1 ms`);
  await ben.lock(second);
  await ana.lock(first);
  await ben.setData('/orders/2', 'ben');
  await ana.setData('/orders/1', 'ana');
  const atMs = expect.any(Number);
  expect(await zoo.verdict()).toMatchObject({ status: 'unknown', faults: [{ atMs }, { atMs }] });
  await ana.setData('/orders/2', 'ana');
  expect((await zoo.verdict()).why).toContain(`one write to /orders/2 without ${second}, by ana while ben held it`);
  expect(await zoo.figure()).toContain(`<title>${second},`);
  expect(await zoo.figure('html')).not.toContain('/orders/1');
});

test('a pattern whose locks and items never pair up names a lock that nobody used', async () => {
  const zoo = await start({ check: '/order-* under /locks/*' });
  const ana = await join(zoo, 'ana');
  await ana.lock('/locks/order-7');
  await ana.create('/order-7');
  expect((await zoo.verdict()).claims).toMatchObject([{ verdict: 'unknown', unused: '/locks/7' }]);
  expect((await zoo.verdict()).why).toContain('ana wrote /order-7 without holding /locks/7');
});

test('behind a proxy, the steps tell taking a lock from releasing it', async () => {
  const zoo = await startEnsemble({ upstream: (await start()).connectString });
  onTestFinished(zoo.close);
  const ana = await join(zoo, 'ana');
  const lock = await ana.lock('/lock');
  await ana.setData(await ana.create('/report'), 'done');
  await lock.release();
  const steps = (await zoo.figure('html'))!.split('<ol>')[1];
  expect(steps).toMatch(/asks for \/lock\..*to create \/report.*to write \/report.*to leave \/lock\./s);
});

test('a probe is no write and no step, and its reply is not the one that gets lost', async () => {
  const zoo = await start();
  const ana = await connect(zoo.connectString, { name: 'ana', timeoutMs: 40_000 });
  onTestFinished(() => ana.close());
  await zoo.fault('lose a reply to ana\nwhen ana writes /: expire ana');
  const steps = await zoo.figure('html');
  await ana.multi([{ op: 'check', path: '/', version: -1 }]);
  expect(await zoo.figure('html')).toBe(steps);
  await expect(ana.multi([{ op: 'check', path: '/', version: 0 }])).rejects.toMatchObject({ name: 'ConnectionLoss' });
});
