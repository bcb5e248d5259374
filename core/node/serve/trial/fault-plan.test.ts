import { afterEach, expect, test } from 'vitest';
import { connect, type ZooKeeper } from '../../client.ts';
import { readFault } from './fault-script.ts';
import { startTrial, type Trial } from './trial.ts';

let trial: Trial;
let ana: ZooKeeper;
afterEach(async () => {
  await ana.close();
  await trial.stop();
});

async function start(servers: 1 | 3, claims: string[] = []): Promise<void> {
  trial = await startTrial({ host: '127.0.0.1', port: 0, servers, tickTimeMs: 200, maxConnections: 0 }, { claims });
  ana = await connect(trial.connectString);
}

const add = (text: string) => trial.plan.add(readFault(text, trial.ensemble.servers));
const serversUp = () => trial.ensemble.servers.filter((server) => trial.ensemble.isUp(server));

async function take(lock: string): Promise<void> {
  await ana.create(lock);
  await ana.create(`${lock}/x-lock-`, 'ana', { mode: 'ephemeralSequential' });
}

test('a restart takes all servers down, and they come back with their data', async () => {
  await start(3);
  await ana.create('/report');
  const reconnected = new Promise((resolve) => ana.on('connected', resolve));
  add('restart the server for 20 ms');
  await Promise.resolve();
  expect(serversUp()).toEqual([]);
  await reconnected;
  expect(await ana.getChildren('/')).toContain('report');
});

test('a failover takes down the server that leads, and no other', async () => {
  await start(3);
  await ana.create('/report');
  const followers = serversUp().filter((server) => trial.ensemble.status(server).mode !== 'leader');
  add('fail over for 20 ms');
  await Promise.resolve();
  expect([serversUp(), followers.length]).toEqual([followers, 2]);
});

test.each([
  ['the only one in use', [], ['/a'], { atMs: expect.any(Number) }],
  ['the one that --check names', ['/report under /b'], ['/a', '/b'], { atMs: expect.any(Number) }],
  ['ambiguous among several', [], ['/a', '/b'], { failed: expect.stringContaining('several locks') }],
])('"the lock" is %s', async (_case, claims, locks, status) => {
  await start(1, claims);
  for (const lock of locks) await take(lock);
  const fault = 'when ana holds the lock: pause server-1 for 1 ms';
  add(fault);
  expect(trial.plan.all).toEqual([{ fault, ...status }]);
});
