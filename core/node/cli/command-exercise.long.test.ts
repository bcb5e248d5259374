import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { didItHappenExercise } from '../../../lessons/did-it-happen/exercise.ts';
import { twoHoldersExercise } from '../../../lessons/two-holders/exercise.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-exercise-'));
afterAll(() => rmSync(folder, { recursive: true }));

let files = 0;
function saved(content: string | Buffer): string {
  const file = join(folder, `${++files}.js`);
  writeFileSync(file, content);
  return file;
}

const { start, edits } = didItHappenExercise;
const judge = (content: string | Buffer, ...options: string[]) =>
  callZootrope('exercise', 'did-it-happen', saved(content), ...options);

test('lists the exercises, and prints a task that can be judged as it is', async () => {
  expect((await callZootrope('exercise')).stdout).toMatch(/^did-it-happen +Each order/m);
  const { stdout } = await judge((await callZootrope('exercise', 'did-it-happen')).stdout);
  expect(stdout).toMatch(/^Broken\. .* 2 charges for order-17\.\n.*await bank\.charge\(order\); +← /);
});

test.each([
  ['holds', 0, edits.find(({ holds }) => holds)!.source.code],
  ['broken', 1, start.code],
  ['incomplete', 1, ''],
  ['error', 2, 'await ('],
])('%s exits with %i', async (verdict, status, code) => {
  const { exit, stdout, stderr } = await judge(code, '--json');
  expect([exit, JSON.parse(stdout), stderr]).toMatchObject([status, { verdict }, '']);
});

test('code whose runs with a fault never finish is not tested', { tags: 'nightly' }, async () => {
  const code =
    "try { await bank.charge(order, { key: order.id }); } catch { for (;;) await sleep(1); }\nreturn 'paid';";
  const { exit, stdout } = await judge(code, '--json');
  expect([exit, JSON.parse(stdout)]).toMatchObject([
    1,
    { verdict: 'unknown', text: expect.stringMatching(/^Not tested\. .* didn’t finish\. .*Make the code finish/) },
  ]);
});

test('reads a file as Windows saves it, with no-break spaces from a web page', async () => {
  const mangled = Buffer.from(`\ufeff${start.code.replaceAll('\n', '\r\n').replaceAll(' ', '\u00a0')}\r\n`, 'utf16le');
  expect(await judge(mangled, '--steps')).toEqual(await judge(start.code, '--steps'));
});

test('saves a trace that check replays, unless its code is altered', async () => {
  const out = join(folder, 'run.ndjson');
  await callZootrope(
    'exercise',
    'two-holders',
    saved(twoHoldersExercise.start.code),
    '--store',
    saved('return 1;'),
    '--out',
    out,
  );
  expect(await callZootrope('check', out)).toMatchObject({
    exit: 1,
    stdout: expect.stringContaining('Ana writes over Bo'),
  });
  writeFileSync(out, readFileSync(out, 'utf8').replace('return 1;', 'return false;'));
  expect(await callZootrope('check', out)).toMatchObject({ exit: 2, stderr: expect.stringContaining('was altered') });
});

test('opens another version’s trace whose code makes a mistake today', async () => {
  const out = join(folder, 'earlier.ndjson');
  await judge('await sleep(1).then(() => Promise.reject()).then(console.log, () => {});', '--out', out);
  const trace = readFileSync(out, 'utf8').replace(/"writtenBy":"[^"]*",/, '');
  writeFileSync(out, trace.replace('Promise.reject()', 'order.typo()'));
  expect(await callZootrope('check', out)).toMatchObject({ exit: 1, stderr: expect.stringContaining('as recorded') });
});

const file = saved('await (');

test.each([
  [['did-it-happen', file], 'Line 1: SyntaxError'],
  [['build-a-lock'], 'unknown exercise "build-a-lock"; the exercises are build-a-lock-1'],
  [['did-it-happen', join(folder, 'missing.js')], 'cannot read'],
  [['did-it-happen', file, '--store', file], 'has no store'],
  [['did-it-happen', file, '--on', '127.0.0.1:1'], 'doesn’t use ZooKeeper'],
  [['two-holders', '--steps'], '--steps needs your code'],
  [['two-holders', saved(''), '--store', file, '--out', file], 'would overwrite an input'],
])('refuses %j in one line', async (operands, message) => {
  const { exit, stdout, stderr } = await callZootrope('exercise', ...operands);
  expect([exit, stdout, stderr.trimEnd().split('\n')]).toEqual([2, '', [expect.stringContaining(message)]]);
});
