import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(content: string, name = 'text.txt'): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const paused = (seconds: number, claim: string): string =>
  `ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for ${seconds} s\nexpect ${claim}`;
const close = paused(9, 'ana never expires');

test('run names a seed that gives the other answer, and keeps its exit status', async () => {
  const file = saved(`20 callers call the model at once, try 5 times, back off from 1 s, use jitter
the model serves 5 calls at a time
expect nobody waits longer than 6.5 s`);
  const { exit, stdout } = await callZootrope('run', file);
  expect([exit, stdout]).toEqual([0, expect.stringMatching(/^True\..* depends on the seed/)]);
  const other = await callZootrope('run', file, '--json', '--seed', /--seed (\d+)/.exec(stdout)![1]!);
  expect(other.exit).toBe(1);
  expect(JSON.parse(other.stdout)).toMatchObject({ warnings: [{ line: 3, code: 'depends-on-seed' }] });
});

test('run says so if a text is too large to repeat', { tags: 'long' }, async () => {
  const file = saved('web calls api 80 times a second, gives up after 1 s\nexpect no failed call');
  const { exit, stdout } = await callZootrope('run', file, '--json');
  expect([exit, JSON.parse(stdout)]).toMatchObject([0, { warnings: [{ code: 'few-seeds' }] }]);
});

test.each([
  ['text.txt', close, 3],
  ['servers.txt', `3 servers\n${close}`, 4],
  ['handover.txt', paused(20, 'bo never holds the lock before 11 s'), 3],
  ['page.md', `# Locks\n\n~~~zootrope\nseed: 3\n${close}\n~~~`, 7],
  ['page.html', `<zootrope-figure>\n${close}\n</zootrope-figure>`, 4],
])('check --strict warns that %s depends on the tick, and passes', async (name, content, line) => {
  const { exit, stdout } = await callZootrope('check', saved(content, name), '--strict', '--seeds', '1', '--json');
  const warnings = [{ line, code: 'depends-on-tick' }];
  expect([exit, JSON.parse(stdout)]).toMatchObject([0, { texts: [{ expect: [true], warnings }] }]);
});

test.each([paused(3, 'ana never expires'), paused(20, 'a late write')])('%j gets no warning', async (text) => {
  for (const command of ['run', 'check']) {
    const { exit, stdout } = await callZootrope(command, saved(text), '--json');
    expect([exit, stdout]).toEqual([0, expect.not.stringContaining('warnings')]);
  }
});
