import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { type ClientOptions, clientPresets, connect, type ZooKeeper } from '../client.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { readFault } from '../serve/trial/fault-script.ts';
import { startTrial, type Trial } from '../serve/trial/trial.ts';

let trial: Trial;
let zk: ZooKeeper | undefined;
beforeEach(async () => {
  trial = await startTrial({ host: '127.0.0.1', port: 0, servers: 1, tickTimeMs: 2000, maxConnections: 0 }, {});
});
afterEach(async () => {
  await zk?.close();
  await trial.stop();
});

async function connectAna(options: ClientOptions = {}, chroot = ''): Promise<ZooKeeper> {
  zk = await connect(trial.connectString + chroot, { name: 'ana', ...options });
  return zk;
}

test('a fault finds a client by its name before it takes a lock, and in its next session', async () => {
  const ana = await connectAna({ behaviour: clientPresets.kazoo28 }, '/app');
  const first = ana.sessionId;
  const [status] = trial.plan.add(readFault('expire ana', trial.ensemble.servers));
  expect(status!.failed).toBeUndefined();
  await new Promise((resolve) => ana.on('connected', resolve));
  await ana.exists('/');
  expect([status!.expired, trial.observer.sessionOf('ana')]).toEqual([first, ana.sessionId]);
});

test('the name and the data of the caller’s znodes don’t replace each other', async () => {
  const ana = await connectAna();
  await ana.register('/web', 'ready');
  const { path } = await ana.create2('/task-', 'mine', { mode: 'ephemeralSequential' });
  expect(String((await ana.getData('/web')).data)).toBe('ready');
  expect(String((await ana.getData(path)).data)).toBe('mine');
  expect(trial.observer.nameOf(ana.sessionId)).toBe('ana');
});

test('who and open call a holder by its name', { timeout: 60_000 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const trace = join(folder, 'locks.ndjson');
  await (await connectAna({ trace })).lock('/lock');
  await expect.poll(() => readFileSync(trace, 'utf8')).toContain('"to":"held"');
  expect((await callZootrope('who', trial.connectString, '/lock', '--data')).stdout).toMatch(/^ana holds \/lock/);
  const { stdout } = await callZootrope('open', trace, '--json');
  expect(JSON.parse(stdout)).toMatchObject({ incidents: [{ holdings: [{ name: 'ana' }] }] });
});

test.each(['', 'a b', 'a/b', 'a'.repeat(41), 7])('%j is not a name', async (name) => {
  await expect(connectAna({ name: name as string })).rejects.toThrow(/^connect: options.name must be/);
});
