/** Compares `who` and the ensemble's check with what kazoo and Curator themselves grant. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { connect } from '../../core/node/client.ts';
import { callZootrope } from '../../core/node/fixtures/call-zootrope.ts';
import { startEnsemble } from '../../core/node/testing.ts';
import { findKazooPython } from '../contenders/find-contender.ts';
import { findJUnit } from '../junit/find-junit.ts';
import { briefJvm } from '../servers/java.ts';
import { needs } from '../suite/needs.ts';

const python = findKazooPython();
const java = findJUnit();
const kazoo = (): string[] => [python.found!.python, '-W', 'ignore', join(import.meta.dirname, 'threads.py')];
const curator = (): string[] => ['java', ...briefJvm, '-cp', java.found!, join(import.meta.dirname, 'Threads.java')];

async function start([command, ...args]: string[]) {
  const zoo = await startEnsemble({ tickTimeMs: 2000, check: '/data under /rw' });
  const zk = await connect(zoo.connectString, { timeoutMs: 40_000 });
  await zk.create('/data');
  const child = spawn(command!, [...args, zoo.connectString], { stdio: ['pipe', 'pipe', 'inherit'] });
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await zk.close();
    await zoo.close();
  });
  const done: string[] = [];
  createInterface(child.stdout).on('line', (line) => done.push(line));
  const until = (isMet: () => boolean | Promise<boolean>) => vi.waitUntil(isMet, { timeout: 60_000 });
  const finished = (line: string) => until(() => done.includes(line));

  async function run(line: string): Promise<void> {
    child.stdin.write(`${line}\n`);
    await finished(line);
  }

  async function enqueue(line: string, path: string): Promise<void> {
    const { length } = await zk.getChildren(path);
    child.stdin.write(`${line}\n`);
    await until(async () => (await zk.getChildren(path)).length > length);
  }

  const who = async (path: string) => (await callZootrope('who', zoo.connectString, path, '--data')).stdout;
  return { zoo, done, finished, run, enqueue, who };
}

describe.each([
  { name: 'kazoo', tools: needs(python), program: kazoo, first: '/pool-__lock__', rest: '/pool-__lock__' },
  { name: 'Curator', tools: needs(java), program: curator, first: '/pool/leases', rest: '/pool/locks' },
])('$name', ({ tools, program, first, rest }) => {
  test('a reader in another thread of the writer’s client waits its turn', tools, async () => {
    const { zoo, done, finished, run, enqueue, who } = await start(program());
    await run('ana 1 lock-write');
    await enqueue('ben 1 lock-write', '/rw');
    await enqueue('ana 2 lock-read', '/rw');
    await run('ana 1 unlock-write');
    await finished('ben 1 lock-write');
    await run('ben 1 write');
    expect(await who('/rw')).toMatch(/^ben holds \/rw; 1 is/);
    expect(done).not.toContain('ana 2 lock-read');
    await run('ben 1 unlock-write');
    await finished('ana 2 lock-read');
    expect(await zoo.verdict()).toMatchObject({ status: 'holds', why: '' });
    expect(await zoo.figure()).not.toMatch(/downgrade|perhaps/);
  });

  test('each waiter for a semaphore counts once', tools, async () => {
    const { run, enqueue, who } = await start(program());
    await run('ana 1 lease');
    expect(await who('/pool')).toMatch(/^ana holds \/pool; nobody is waiting/);
    await enqueue('ben 1 lease', first);
    expect(await who('/pool')).toMatch(/^ana holds \/pool; 1 is waiting/);
    await enqueue('ana 2 lease', rest);
    expect(await who('/pool')).toMatch(/^ana holds \/pool; 2 are waiting\.\n.*\n *waits +ben.*\n *waits +ana/);
  });
});

test('Curator 5.4 lets a queued writer in after a downgrade', needs(java), async () => {
  const { zoo, finished, run, enqueue, who } = await start(curator());
  await run('ana 1 lock-write');
  await enqueue('ben 1 lock-write', '/rw');
  await run('ana 1 lock-read');
  await run('ana 1 unlock-write');
  await finished('ben 1 lock-write');
  await run('ben 1 write');
  expect(await who('/rw')).toMatch(/^ben holds \/rw; .* ana may hold the read lock already/);
  expect((await zoo.verdict()).why).toContain('is broken: one write by ben while ana held it as a reader');
  expect(await zoo.figure()).not.toContain('without the lock');
});
