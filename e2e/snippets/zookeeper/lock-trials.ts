import { expect } from 'vitest';
import { rulesOut } from '../harm.ts';
import { until } from './program.ts';
import { briefMs, expires, lineOf, type Trial } from './trial.ts';

const report = '/locks/report';

export const twoHolders: Trial = async ({ start }) => {
  const ana = await start(briefMs);
  await ana.says('builds');
  ana.kill('SIGSTOP');

  const bo = await start();
  await bo.says('builds');
  expect(await ana.hasSession()).toBe(false);
  bo.answer('new');
  const highest = Number(await bo.says('saves new'));

  ana.answer('old');
  ana.kill('SIGCONT');
  const late = Number(await ana.says('saves old'));
  await rulesOut('storage cannot tell that a write is late', () => expect(late).toBeLessThan(highest));

  const again = await start();
  await again.says('builds');
  again.answer('newest');
  expect(Number(await again.says('saves newest'))).toBeGreaterThan(highest);
};

export const deadHolder: Trial = async ({ zk, start, lock }) => {
  // Holds Ana back until Bo is in line behind her.
  const gate = await lock(report);
  const ana = await start();
  await lineOf(zk, report, 2);
  const bo = lock(report);
  await lineOf(zk, report, 3);
  await gate.release();

  await ana.says('builds');
  await rulesOut('Bo never gets the lock', () => until(() => bo));
  await ana.says('times out');
  expect((await bo).state).toBe('held');
  expect(await ana.hasSession()).toBe(true);

  // A second worker loses the lock during its job. When it gives up, it must leave the next holder alone.
  const cleo = await start(briefMs);
  await lineOf(zk, report, 2);
  await (await bo).release();
  await cleo.says('builds');
  cleo.kill('SIGSTOP');
  const next = await lock(report);
  cleo.kill('SIGCONT');
  await cleo.says('times out');
  expect(await lineOf(zk, report, 1)).toHaveLength(1);
  expect(next.state).toBe('held');
};

export const orphanLock: Trial = async ({ zk, start, lock }) => {
  const ana = await lock(report);
  const bo = await start();
  const lost = bo.network.loses('delete');
  await bo.says('gives up');

  const cleo = lock(report);
  await ana.release();
  await rulesOut('an orphan blocks the line', () => until(() => cleo));
  await lost;
  expect(await zk.getChildren(report)).toHaveLength(1);
  expect(bo.network.sessions.size).toBe(1);
  expect(await bo.hasSession()).toBe(true);
};

export const lockRecipe: Trial = async ({ zk, start, lock }) => {
  const ana = await lock(report);
  const patience = new AbortController();
  const bo = lock(report, { signal: patience.signal }).catch(String);
  const [anas = '', bos = ''] = await lineOf(zk, report, 2);
  const cleo = await start();
  const { watches } = cleo.network;
  async function waitsFor(znode: string): Promise<void> {
    await until(() => watches(znode) || cleo.said.length > 0);
    await rulesOut('Cleo works while Ana holds the lock', () => expect(cleo.said).toEqual([]));
  }
  await waitsFor(bos);
  expect(watches(anas)).toBe(false);

  patience.abort();
  expect(await bo).toContain('aborted');
  await waitsFor(anas);

  // A second worker loses its place with its session. That is no turn either.
  const dan = await start(briefMs);
  await lineOf(zk, report, 3);
  dan.kill('SIGSTOP');
  await expires(dan);
  dan.kill('SIGCONT');
  await until(() => dan.network.sessions.size > 1 || dan.complaints.length > 0);
  expect(dan.said).toEqual([]);
  await ana.release();
  await cleo.says('works');
};

export const runsTwice: Trial = async ({ start }) => {
  const [ana, bo] = [await start(briefMs), await start()];
  const nights = ['2024-03-01', '2024-03-02'];
  await ana.says('sleeps');
  ana.answer(nights[0]);
  await ana.says('bills cleo');
  ana.kill('SIGKILL');
  const sleeps = () => bo.said.filter((line) => line === 'sleeps').length;
  for (const date of nights) {
    const before = await until(sleeps);
    bo.answer(date);
    await until(() => sleeps() > before || bo.answer());
  }
  const requests = [...ana.said, ...bo.said].filter((line) => line.startsWith('bills')).map((line) => line.split(' '));
  // Bo did repeat Ana's request.
  expect(requests).toHaveLength(5);
  const billedByKey = new Map(requests.map(([, customer, key]) => [key, customer]));
  await rulesOut('a customer is billed twice in a night, or not at all', () =>
    expect([...billedByKey.values()]).toEqual(['cleo', 'dan', 'cleo', 'dan']),
  );
};

export const leaderElection: Trial = async ({ zk, start }) => {
  const ana = await start(briefMs);
  const first = Number(await ana.says('announces'));
  ana.answer();
  await ana.says('calculates');
  const bo = await start(briefMs);
  await lineOf(zk, '/leader', 2);

  ana.network.goesDown();
  await rulesOut('Ana leads on while she is cut off', () => ana.goesOnUntil('logs stepped down'));
  const second = Number(await bo.says('announces'));
  expect(second).toBeGreaterThan(first);
  expect(bo.said).toEqual([`announces ${second}`]);
  bo.answer();
  await bo.says('calculates');

  // A frozen leader cannot step down.
  bo.kill('SIGSTOP');
  ana.said.length = 0;
  ana.network.comesBack();
  const third = Number(await ana.says('announces'));
  expect(await bo.hasSession()).toBe(false);
  bo.answer('old');
  bo.kill('SIGCONT');
  expect(Number(await bo.says('sends old'))).toBeLessThan(third);
  await bo.goesOnUntil('logs stepped down');

  // An error in her work doesn't end Ana's candidacy.
  ana.answer();
  await ana.says('calculates');
  bo.kill('SIGKILL');
  ana.answer('fail');
  await ana.says('backs off');
  ana.said.length = 0;
  await ana.goesOnUntil('announces');
};
