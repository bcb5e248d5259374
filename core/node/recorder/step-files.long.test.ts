import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { collectWarnings } from '../fixtures/warnings.ts';
import { circuitBreaker, retry } from '../machines/index.ts';
import { temporaryFolder } from '../recording/temporary-folder.ts';
import { linesIn, ofKind, recordedLines } from './fixtures/recorded-lines.ts';
import { threadRecorder } from './recorder.ts';
import { StepFiles } from './step-files.ts';

const warnings = collectWarnings();
const isLinux = process.platform === 'linux';
const machines = new URL('../../../dist/core/node/machines/index.js', import.meta.url).href;

function removed(folder: string): string {
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

const onDisk = () => removed(mkdtempSync(join(tmpdir(), 'zootrope-steps-')));
const inMemory = () => removed(temporaryFolder());

function recordTo(folder: string): void {
  const files = new StepFiles(folder);
  threadRecorder().add(files);
  onTestFinished(() => threadRecorder().remove(files));
}

/** Each call takes about 900 bytes. */
async function makeCalls(count: number): Promise<void> {
  const call = retry(() => setImmediate());
  for (let made = 0; made < count; made++) await call();
}

function run(folder: string, program: string) {
  const source = `const { retry } = await import('${machines}'); ${program}`;
  const env = { ...process.env, ZOOTROPE_RECORD: folder };
  return spawnSync(process.execPath, ['--input-type=module', '-e', source], {
    env,
    encoding: 'utf8',
    timeout: 120_000,
  });
}

test.runIf(isLinux)('only the newest files are kept, and each says again what is not at rest', async () => {
  const folder = inMemory();
  recordTo(folder);
  const breaker = circuitBreaker(() => {});
  breaker.isolate();
  await makeCalls(14_000);
  const names = readdirSync(folder);
  expect(names).toHaveLength(4);
  expect(names.filter((name) => name.endsWith('.0.steps'))).toEqual([]);
  for (const name of names) expect(statSync(join(folder, name)).size).toBeLessThan(2.5e6);
  const lines = linesIn(folder);
  expect(ofKind(lines, 'process')).toHaveLength(4);
  expect(ofKind(lines, 'machine').filter(({ state }) => state === 'isolated')).toHaveLength(4);
  const declared = new Set<number>();
  const undeclared = lines.filter((line) => {
    if (line.kind === 'process') declared.clear();
    if (line.kind === 'machine') declared.add(line.id);
    return line.kind === 'step' && !declared.has(line.id);
  });
  expect(undeclared).toEqual([]);
  breaker.reset();
});

test('what a missing folder could not take is a gap, with its period and the states after it', async () => {
  warnings.length = 0;
  const folder = join(onDisk(), 'later');
  recordTo(folder);
  const breaker = circuitBreaker(() => {});
  await makeCalls(2000);
  breaker.disable();
  mkdirSync(folder);
  await expect.poll(() => ofKind(linesIn(folder), 'machine').some(({ state }) => state === 'disabled')).toBe(true);
  const lines = linesIn(folder);
  const [gap] = ofKind(lines, 'gap');
  expect(gap!.fromMs).toBe(lines[lines.indexOf(gap!) - 1]!.at);
  expect(gap!.dropped).toBeGreaterThan(1000);
  expect(warnings).toEqual([expect.stringContaining("ZOOTROPE_RECORD: the recording can't be written")]);
  breaker.reset();
});

test.runIf(isLinux).each([
  ['a full disk', onDisk, (path: string) => symlinkSync('/dev/full', path)],
  ['full memory', inMemory, (path: string) => symlinkSync('/dev/full', path)],
  ['a pipe that nobody reads', inMemory, (path: string) => void execFileSync('mkfifo', [path])],
])('calls go on with %s, readers are told, and recording resumes', async (_, folderOf, obstruct) => {
  const folder = folderOf();
  recordTo(folder);
  await makeCalls(1);
  await expect.poll(() => readdirSync(folder)).toHaveLength(1);
  const stem = join(folder, readdirSync(folder)[0]!.replace('.0.steps', ''));
  obstruct(`${stem}.1.steps`);
  while (!existsSync(`${stem}.behind`)) await makeCalls(200);
  await makeCalls(2000);
  rmSync(`${stem}.1.steps`);
  await expect.poll(() => existsSync(`${stem}.behind`)).toBe(false);
  await expect.poll(() => ofKind(linesIn(folder), 'gap').length).toBeGreaterThan(0);
});

test.runIf(isLinux)('a process that is killed inside a try has recorded that try', () => {
  const folder = inMemory();
  expect(run(folder, `retry(() => process.kill(process.pid, 'SIGKILL'))()`).signal).toBe('SIGKILL');
  expect(linesIn(folder).at(-1)).toMatchObject({ kind: 'try', call: 'call#1.1' });
});

test('a process that exits at once has recorded everything, and one that only imports the package nothing', () => {
  const folder = onDisk();
  run(folder, '');
  expect(readdirSync(folder)).toEqual([]);
  expect(run(folder, 'await retry(() => {})(); process.exit(3)').status).toBe(3);
  const kinds = linesIn(folder).map(({ kind }) => kind);
  expect(kinds.join(' ')).toBe('process machine step call step try step exit');
});

test('a missing folder costs one warning, and does not keep the process alive', () => {
  const { status, stderr } = run(join(onDisk(), 'missing'), 'for (let n = 0; n < 9; n++) await retry(() => {})()');
  expect(status).toBe(0);
  expect(stderr.match(/ZOOTROPE_RECORD/g)).toHaveLength(1);
});

test('a second copy of the package joins the recording of the first', () => {
  const folder = onDisk();
  const copy = onDisk();
  cpSync(new URL('..', machines), join(copy, 'node'), { recursive: true, filter: (name) => !name.endsWith('.ts') });
  writeFileSync(join(copy, 'package.json'), '{ "type": "module" }');
  symlinkSync(resolve('node_modules'), join(copy, 'node_modules'), 'junction');
  const other = pathToFileURL(join(copy, 'node/machines/index.js')).href;
  run(folder, `const other = await import('${other}'); await retry(() => other.retry(() => {})())()`);
  const [outer, inner] = ofKind(linesIn(folder), 'call');
  expect(readdirSync(folder)).toHaveLength(1);
  expect(inner).toMatchObject({ within: { stack: outer!.stack, call: 'call#1.1' } });
});

test('fake timers stop neither the clock of a recording nor its beats', async () => {
  const lines = recordedLines();
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  await retry(() => {})();
  vi.advanceTimersByTime(1e9);
  vi.useRealTimers();
  await expect.poll(() => ofKind(lines, 'beat').length).toBeGreaterThan(0);
  expect(lines.at(-1)!.at - lines[0]!.at).toBeLessThan(1e6);
  expect(ofKind(lines, 'beat').length).toBeLessThan(1000);
});

test('a worker thread has a recording of its own', () => {
  const folder = onDisk();
  const inWorker = JSON.stringify(`import('${machines}').then(({ retry }) => retry(() => {})())`);
  const start = `const { Worker } = await import('node:worker_threads'); new Worker(${inWorker}, { eval: true })`;
  run(folder, `await retry(() => {})(); ${start}`);
  const lines = linesIn(folder);
  expect(new Set(ofKind(lines, 'process').map(({ thread }) => thread === 0))).toEqual(new Set([true, false]));
  expect(ofKind(lines, 'exit')).toHaveLength(2);
});
