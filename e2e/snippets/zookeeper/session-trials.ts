import { expect } from 'vitest';
import type { ZooKeeper } from '../../../core/node/client.ts';
import { rulesOut } from '../harm.ts';
import { until, type Program } from './program.ts';
import { briefMs, expires, lineOf, type Stage, type Trial } from './trial.ts';

const list = '/services/web';

/** Waits until the list has one entry, which belongs to the program's latest session. */
async function isListed(zk: ZooKeeper, program: Program): Promise<void> {
  await until(async () => {
    const [entry = ''] = await lineOf(zk, list, 1);
    return (await zk.exists(`${list}/${entry}`))?.ephemeralOwner === program.session();
  });
}

export const registration: Trial = async ({ zk, start }) => {
  const crashed = await start(briefMs);
  await isListed(zk, crashed);
  // The two overlap, so that the new process meets the old entry however long it takes to start.
  const ana = await start(briefMs);
  await until(() => ana.network.sent.some(({ path }) => path.endsWith(`${list}/ana`)));
  await isListed(zk, crashed);
  crashed.kill('SIGKILL');
  await rulesOut('the restarted server is not listed', () => isListed(zk, ana));

  ana.kill('SIGSTOP');
  await expires(ana);
  await lineOf(zk, list, 0);
  ana.kill('SIGCONT');
  await isListed(zk, ana);
};

export const session: Trial = async ({ library, zk, start }) => {
  const ana = await start(briefMs);
  await isListed(zk, ana);
  ana.network.goesDown();
  await ana.says('logs SUSPENDED');
  await expires(ana);
  await lineOf(zk, list, 0);
  if (library === 'kazoo') expect(ana.said).not.toContain('logs LOST');
  else await ana.says('logs LOST');

  ana.network.comesBack();
  await ana.says('logs LOST');
  await rulesOut('the server is back, but not listed', () => isListed(zk, ana));
};

/** kazoo pings after 1.6 to 2 s with nothing to send, so a client that waits for its answer is back with 1.5 s to spare. */
const busySessionMs = 6000;

/** Starts busy_client.py, and silences its connection. @param waits how it waits for each answer. */
async function silencedClient({ zk, start }: Stage, waits: string): Promise<Program> {
  const ana = await start(busySessionMs);
  await ana.says('waits');
  ana.answer(waits);
  await isListed(zk, ana);
  await until(() => listings(ana) > 1);
  ana.network.goesSilent();
  return ana;
}

const listings = ({ network }: Program): number => network.sent.filter(({ op }) => op === 'getChildren').length;

export const busyKazoo =
  (waits: 'never' | 'briefly'): Trial =>
  async (stage) => {
    const ana = await silencedClient(stage, waits);
    await lineOf(stage.zk, list, 0);
    // For longer than an idle client takes to hang up.
    const more = listings(ana) + (waits === 'never' ? 16 : 8);
    await until(() => listings(ana) >= more);
    expect(ana.said).toEqual(['waits', 'logs CONNECTED']);
  };

export const patientKazoo: Trial = async (stage) => {
  const ana = await silencedClient(stage, 'always');
  await until(() => ana.said.length === 4);
  expect(ana.said).toEqual(['waits', 'logs CONNECTED', 'logs SUSPENDED', 'logs CONNECTED']);
  expect(ana.network.sessions.size).toBe(1);
  await isListed(stage.zk, ana);
};

export const lostWatch: Trial = async ({ zk, start }) => {
  await zk.create('/shop');
  const price = await zk.create('/shop/price', 'first');
  const ana = await start(briefMs);
  const bo = await start();
  for (const follower of [ana, bo]) await follower.says('applies first');

  ana.network.goesDown();
  await expires(ana);
  await zk.setData(price, 'missed');
  ana.network.comesBack();
  await rulesOut('Ana keeps an old price', async () => {
    await ana.says('applies missed');
    await zk.setData(price, 'later');
    await ana.says('applies later');
  });
  expect(ana.network.sessions.size).toBeGreaterThan(1);
  await bo.says('applies later');
};

export const plainKazooWatch: Trial = async ({ zk, start }) => {
  const price = await zk.create('/price', 'first');
  const ana = await start(briefMs);
  await ana.says('applies first');

  ana.network.goesDown();
  await ana.says('logs event NONE');
  await expires(ana);
  await zk.setData(price, 'missed');
  ana.network.comesBack();
  await ana.says('logs SessionExpiredError');
  await until(() => ana.network.sessions.size > 1);
  const sentBefore = ana.network.sent.length;
  await until(() => ana.network.sent.slice(sentBefore).some(({ op }) => op === 'ping'));
  expect(ana.said).toEqual(['applies first', 'serves', 'logs event NONE', 'logs SessionExpiredError']);
};
