import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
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

const flaky = 'web calls api, tries 2 times\napi fails 50 % of calls';

test('run fails if another seed refutes an expectation, and judges a given seed alone', async () => {
  const file = saved(`${flaky}\nexpect no failed call`);
  const { exit, stdout } = await callZootrope('run', file);
  expect([exit, stdout]).toEqual([1, expect.stringMatching(/^Not always true\..* fails in \d+ of 20 runs/)]);
  expect(JSON.parse((await callZootrope('run', file, '--json')).stdout)).toMatchObject({ expect: [false] });
  const refuting = await callZootrope('run', file, '--seed', /seed (\d+)/.exec(stdout)![1]!);
  expect(refuting).toMatchObject({ exit: 1, stdout: expect.stringMatching(/^Not true\./) });
  expect(await callZootrope('run', file, '--seed', '7')).toMatchObject({ exit: 0 });
});

test('an expectation of harm needs only its own run', { tags: 'nightly' }, async () => {
  const file = saved('web calls api every 1 s\napi fails 5 % of calls\nexpect a failed call');
  const { exit, stdout } = await callZootrope('run', file, '--json');
  expect([exit, JSON.parse(stdout)]).toMatchObject([0, { expect: [true], warnings: [{ code: 'depends-on-seed' }] }]);
  expect(await callZootrope('check', file)).toMatchObject({ exit: 0 });
});

test('the instant of an event describes only the text’s own run', { tags: 'nightly' }, async () => {
  for (const command of ['run', 'check'])
    expect(await callZootrope(command, saved(paused(20, 'bo writes at 16.5 s')))).toMatchObject({ exit: 0 });
});

test('a random failure that spares every call under every seed has hit nothing', async () => {
  const file = saved('web calls api, tries 3 times\napi fails 0.1 % of calls\nexpect no failed call');
  const { exit, stdout } = await callZootrope('run', file, '--json');
  const untested = [{ line: 2, code: 'fault-hits-nothing' }];
  expect([exit, JSON.parse(stdout)]).toMatchObject([1, { expect: [null], untested }]);
});

test.each(sampleOf([20, 5, 10], 1))(
  'run and check give one verdict on a text with %i calls a second',
  { timeout: 120_000 },
  async (rate) => {
    const file = saved(
      `web calls api ${rate} times a second, tries 3 times\napi fails 6 % of calls\nexpect no failed call`,
    );
    const answers = [];
    for (const command of ['run', 'check']) {
      const { exit, stdout } = await callZootrope(command, file);
      answers.push([exit, /fails in \d+ of 20 runs, one of them with seed \d+/.exec(stdout)?.[0]]);
    }
    expect(answers[0]).toEqual(answers[1]);
  },
);

test.each([
  ['text.txt', close, 3],
  ['servers.txt', `3 servers\n${close}`, 4],
  ['handover.txt', paused(20, 'bo never holds the lock before 11 s'), 3],
  ['page.md', `# Locks\n\n~~~zootrope\nseed: 3\n${close}\n~~~`, 7],
  ['page.html', `<zootrope-figure>\n${close}\n</zootrope-figure>`, 4],
])('check fails %s, which another timing of the tick refutes', { tags: 'nightly' }, async (name, content, line) => {
  const { exit, stdout } = await callZootrope('check', saved(content, name), '--seeds', '1');
  expect([exit, stdout]).toEqual([1, expect.stringMatching(`:${line}: ✗ .*timings of ZooKeeper’s tick.*leave a tick`)]);
});

test.each([paused(3, 'ana never expires'), paused(20, 'a late write'), paused(11, 'ana expires')])(
  '%j passes without a warning',
  { tags: 'nightly' },
  async (text) => {
    for (const command of ['run', 'check']) {
      const { exit, stdout } = await callZootrope(command, saved(text), '--json');
      expect([exit, stdout]).toEqual([0, expect.not.stringContaining('warnings')]);
    }
  },
);
