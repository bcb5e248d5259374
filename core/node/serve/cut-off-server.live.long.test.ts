import { expect, test, type TestContext } from 'vitest';
import { inTime } from '../../../e2e/servers/in-time.ts';
import { clientPresets, connect, type ZooKeeper } from '../client.ts';
import { startEnsemble } from '../testing.ts';

async function threeServers({ onTestFinished }: TestContext, tickTimeMs: number) {
  const zoo = await startEnsemble({ servers: 3, tickTimeMs, check: '/report under /lock' });
  onTestFinished(zoo.close);
  async function join(server: number, name: string, timeoutMs = 20 * tickTimeMs): Promise<ZooKeeper> {
    const address = zoo.connectString.split(',')[server - 1]!;
    const zk = await connect(address, { name, timeoutMs, behaviour: clientPresets.curator5, probeQuorum: false });
    onTestFinished(() => zk.close());
    return zk;
  }
  return { zoo, join };
}

test('a holder that trusts its cut-off server breaks the check, and the verdict and figures say why', async (context) => {
  async function run() {
    const { zoo, join } = await threeServers(context, 1000);
    const ana = await join(1, 'ana', 2000);
    const ben = await join(2, 'ben');
    const database = await join(2, 'ana');
    const lock = await ana.lock('/lock');
    const cut = await zoo.fault('partition server-1');
    await ben.lock('/lock');
    await ben.create('/report');
    if (!lock.signal.aborted) await database.setData('/report', 'late');
    const result = { verdict: await zoo.verdict(), svg: await zoo.figure(), html: await zoo.figure('html') };
    await cut.heal();
    return result;
  }
  await inTime(run, ({ verdict, svg, html }) => {
    expect(verdict.why).toMatch(/one write by ana while ben held it\n.*ana expired.*partition.*server-1/);
    expect(svg).toContain('>partition server-1<');
    expect(html).toMatch(/ana connects to server-1.*Fault: partition server-1.*ana loses.*Harm: ana writes/s);
  });
});

test('a cut-off server serves stale reads, and commits no probe until every partition is healed', async (context) => {
  const { zoo, join } = await threeServers(context, 10_000);
  const ana = await join(1, 'ana');
  const reader = await join(1, 'reader');
  const ben = await join(2, 'ben');
  const first = await zoo.fault('partition server-1');
  const second = await zoo.fault('partition server-1 for 1 min');
  const probe = ana.multi([{ op: 'check', path: '/', version: -1 }]);
  await ben.create('/new');
  await first.heal();
  await ben.setData('/new', 'again');
  expect(await reader.exists('/new')).toBeFalsy();
  expect(await Promise.race([probe, Promise.resolve('pending')])).toBe('pending');
  await second.heal();
  await probe;
  expect(await reader.exists('/new')).toMatchObject({ version: 1 });
});

test('a cut-off leader can expire nobody, drops its clients, is replaced, and catches up', async (context) => {
  const { zoo, join } = await threeServers(context, 200);
  const ana = await join(3, 'ana');
  const suspended = new Promise((resolve) => ana.on('suspended', resolve));
  const cut = await zoo.fault('partition server-3');
  await expect(zoo.fault('expire ana')).rejects.toThrow(/the leader is cut off|no server leads/);
  await suspended;
  await (await join(1, 'ben')).create('/new');
  await cut.heal();
  expect(await (await join(3, 'cy')).exists('/new')).toBeTruthy();
});
