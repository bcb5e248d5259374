import { expect } from 'vitest';
import { rulesOut } from '../harm.ts';
import { until, type Program } from './program.ts';
import { briefMs, type Trial } from './trial.ts';

export const kazooRetry: Trial = async ({ zk, start }) => {
  await zk.create('/tasks');
  await zk.create('/tasks/resize');
  const ana = await start();
  await ana.network.stalls('getChildren');
  await rulesOut('the call never ends', () => ana.says('backs off'));
  expect(ana.said).toEqual(['backs off']);
  // Nothing has retried the call.
  expect(ana.network.sent.filter(({ op }) => op === 'getChildren')).toHaveLength(1);

  // Without a connection, too.
  ana.network.goesDown();
  ana.network.cut();
  for (const calls of [2, 3]) {
    ana.answer();
    await until(() => ana.said.length === calls);
  }
  expect(ana.said).toEqual(['backs off', 'backs off', 'backs off']);

  ana.network.comesBack();
  expect(await ana.goesOnUntil('works on')).toBe('resize');
};

export const thunderingHerd: Trial = async ({ zk, start }) => {
  for (const path of ['/tasks', '/tasks/a', '/tasks/b', '/claims', '/claims/a', '/claims/b']) await zk.create(path);
  const workers: Program[] = [];
  while (workers.length < 3) {
    const worker = await start(briefMs);
    workers.push(worker);
    // It has its place in the line once it watches something.
    await until(() => worker.network.sent.some(({ setsWatch }) => setsWatch));
  }
  const [ana, bo, cleo] = workers as [Program, Program, Program];
  const requestsOf = ({ network }: Program) => network.sent.filter(({ op }) => op !== 'ping');
  // A client pings only when it has had nothing else to send.
  await until(() => workers.every(({ network }) => network.sent.slice(-3).every(({ op }) => op === 'ping')));
  const watching = workers.map(({ network }) => network.watches('/tasks'));
  await rulesOut('a new task wakes every worker', () => expect(watching).toEqual([true, false, false]));
  expect(workers.flatMap(requestsOf).filter(({ path }) => path.includes('/claims/'))).toEqual([]);

  const before = requestsOf(cleo);
  await zk.create('/tasks/c');
  await ana.says('takes c');
  await until(() => bo.network.watches('/tasks'));
  expect(requestsOf(cleo)).toEqual(before);
  await zk.delete('/claims/b');
  await bo.says('takes b');
};

/** Each process has four callers. */
export const timingNotLoad: Trial = async ({ start }) => {
  const ana = await start();
  await until(() => ana.said.length === 4);
  const bo = await start(briefMs);
  await bo.says('calls');
  // A client pings only when it has had nothing else to send.
  const { sent } = bo.network;
  const before = sent.length;
  await until(() => sent.length > before && sent.at(-1)!.op === 'ping');
  await rulesOut('the model gets more calls than it has slots', () => expect(bo.said).toHaveLength(1));

  ana.answer('fail');
  await until(() => bo.said.length === 2);

  // Bo dies with two permits, and both come back.
  bo.kill('SIGKILL');
  const cleo = await start();
  await until(() => ana.said.length - 4 + cleo.said.length >= 2);
  // Nobody finishes, so her other callers never get one.
  await cleo.says('gives up');
};

export const staleRead: Trial = async ({ zk, start }) => {
  await zk.create('/orders');
  const order = await zk.create('/orders/17', 'Old Street');
  const workers = [await start(), await start()];
  for (const worker of workers) await worker.says('packs for Old Street');
  await zk.setData(order, 'New Street');
  for (const worker of workers) await worker.goesOnUntil('is done');
  const parcels = workers.flatMap(({ said }) => said.filter((line) => line.startsWith('ships')));
  await rulesOut('the parcel goes to the old address, or twice', () =>
    expect(parcels).toEqual(['ships to New Street']),
  );
  expect(String((await zk.getData(order)).data)).toBe('New Street, shipped');
};
