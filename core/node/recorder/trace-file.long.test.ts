import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  closeSync,
  existsSync,
  openSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { readTrace } from '../../trace/ndjson.ts';
import { connect } from '../client.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { collectWarnings } from '../fixtures/warnings.ts';
import { startEnsemble, type TestEnsemble } from '../testing.ts';
import { recording } from './recorder.ts';

const warnings = collectWarnings();
const built = new URL('../../../dist/core/node/', import.meta.url).href;
let zoo: TestEnsemble;
let folder = '';
let trace = '';

beforeAll(async () => void (zoo = await startEnsemble({ tickTimeMs: 2000 })));
afterAll(() => zoo.close());
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'zootrope-trace-'));
  trace = join(folder, 'ana.ndjson');
  warnings.length = 0;
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

async function takeTurn(name: string, file: string): Promise<void> {
  const zk = await connect(zoo.connectString, { name, trace: file, timeoutMs: 40_000, closeWithinMs: 60_000 });
  await (await zk.lock('/job')).release();
  await zk.close();
}

/** The actors that have entered a state, once for each time. */
function entering(state: string, file = trace): string[] {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  const { records } = text === '' ? { records: [] } : readTrace(text);
  return records.flatMap((step) =>
    step.kind === 'step' && step.to === state && step.from !== state ? step.actor : [],
  );
}

function start(program: string) {
  const source = `const [server, trace] = process.argv.slice(1); ${program}`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', source, zoo.connectString, trace]);
  onTestFinished(() => void child.kill('SIGKILL'));
  return child;
}

test('a closed client has left a trace that the commands open, and recording has stopped', async () => {
  await takeTurn('ana', trace);
  expect(entering('held')).toEqual(['ana/lock']);
  expect(recording.active).toBeUndefined();
  expect(readdirSync(folder)).toEqual(['ana.ndjson']);
  expect((await callZootrope('check', trace)).stdout).toContain('No recorded process had to wait');
  expect(await callZootrope('figure', trace, '--out', join(folder, 'ana.svg'))).toMatchObject({ exit: 0 });
  expect((await callZootrope('open', trace, '--out', join(folder, 'a.html'))).stdout).toContain('ana gets the lock');
});

test('each file has the sessions that named it, also one after the other', async () => {
  const other = join(folder, 'ben.ndjson');
  await Promise.all([takeTurn('ana', trace), takeTurn('ben', other)]);
  await takeTurn('cy', trace);
  expect(entering('held')).toEqual(['ana/lock', 'cy/lock']);
  expect(entering('held', other)).toEqual(['ben/lock']);
});

test('open tells every lock of a client, and check does not take two locks for one', async () => {
  const options = { trace, timeoutMs: 40_000, closeWithinMs: 60_000 };
  const ana = await connect(zoo.connectString, { ...options, name: 'ana' });
  const ben = await connect(zoo.connectString, { ...options, name: 'ben' });
  const locks = [await ana.lock('/first'), await ben.lock('/second')];
  for (const lock of locks) await lock.release();
  await Promise.all([ana.close(), ben.close()]);
  const { stdout } = await callZootrope('open', trace, '--json');
  const { incidents } = JSON.parse(stdout) as { incidents: { holdings: { name: string }[] }[] };
  expect(incidents.map(({ holdings }) => holdings.map(({ name }) => name).join()).sort()).toEqual(['ana', 'ben']);
  expect((await callZootrope('check', trace)).stdout).toContain('Not tested');
});

test('an earlier file is kept under a number', async () => {
  writeFileSync(trace, 'second');
  writeFileSync(join(folder, 'ana.1.ndjson'), 'first');
  await takeTurn('ana', trace);
  const earlier = [1, 2].map((number) => readFileSync(join(folder, `ana.${number}.ndjson`), 'utf8'));
  expect(earlier).toEqual(['first', 'second']);
});

test('a process whose file another takes over carries on under a number, and a kill leaves a whole trace', async () => {
  const child = start(`
    const zk = await (await import('${built}client.js')).connect(server, { name: 'old', trace, timeoutMs: 40000 });
    const lock = await zk.lock('/other');
    process.stdin.once('data', lock.release);`);
  await expect.poll(() => entering('held')).toEqual(['old/lock']);
  await takeTurn('new', trace);
  child.stdin.write('release');
  const moved = join(folder, 'ana.1.ndjson');
  await expect.poll(() => entering('releasing', moved)).toEqual(['old/lock']);
  child.kill('SIGKILL');
  await once(child, 'exit');
  expect([entering('held'), entering('held', moved)]).toEqual([['new/lock'], ['old/lock']]);
});

test('sessionOn writes a trace with the retries under its lock, even if the process exits at once', async () => {
  const child = start(`
    import { createActor } from 'xstate';
    import { withRetry } from '${built}machines/index.js';
    import { sessionOn, withLock } from '${built}machines/zookeeper.js';
    const work = withRetry(() => process.exit(3));
    createActor(withLock(sessionOn(server, { name: 'ana', trace, timeoutMs: 40000 }), '/exit', work)).start();`);
  expect(await once(child, 'exit')).toEqual([3, null]);
  expect([entering('held'), entering('trying')]).toEqual([['ana/lock'], ['ana/retry']]);
  expect(readdirSync(folder)).toEqual(['ana.ndjson']);
});

test.runIf(process.platform === 'linux')('a full device or an unread pipe costs only a warning', async () => {
  execFileSync('mkfifo', [trace]);
  await takeTurn('ana', '/dev/full');
  await takeTurn('ana', trace);
  await expect.poll(() => warnings).toEqual([expect.stringContaining('ENOSPC'), expect.stringContaining('ENXIO')]);
  expect(statSync(trace).isFIFO()).toBe(true);
});

test.runIf(process.platform === 'linux')('output that is redirected to a file is added to, not replaced', async () => {
  const descriptor = openSync(trace, 'a');
  onTestFinished(() => closeSync(descriptor));
  writeFileSync(descriptor, 'before\n');
  await takeTurn('ana', `/dev/fd/${descriptor}`);
  writeFileSync(descriptor, 'after\n');
  expect(readFileSync(trace, 'utf8')).toMatch(/^before\n\{"schema".*ana\/lock.*\nafter\n$/s);
  expect(readdirSync(folder)).toEqual(['ana.ndjson']);
});

test.skipIf(process.platform === 'win32')('a private file stays private', async () => {
  writeFileSync(trace, 'earlier', { mode: 0o600 });
  await takeTurn('ana', trace);
  expect([entering('held'), statSync(trace).mode & 0o777]).toEqual([['ana/lock'], 0o600]);
});
