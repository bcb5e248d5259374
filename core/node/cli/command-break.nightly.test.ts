import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { zootrope } from '../fixtures/zootrope.ts';

test('names the smallest fault, and the command that brings it back', async () => {
  const { exit, stdout, stderr } = await zootrope('break', 'two-holders');
  expect(exit).toBe(1);
  // The early answer is the best after three seconds, so its length depends on the machine.
  expect(stderr).toMatch(/^Freeze Ana for (.*\n){3}zootrope: still looking for a smaller fault; Ctrl-C stops\n$/);
  expect(stdout).toMatch(/^Freeze Ana for 11.8 s at 290 ms \(asks for the lock\): Ana writes over Bo/);
  const [, command = ''] = /^ {2}zootrope (run .*)$/m.exec(stdout) ?? [];
  const again = await zootrope(...command.split(' '), '--json');
  expect(JSON.parse(again.stdout)).toHaveProperty(
    'claims',
    expect.arrayContaining([expect.objectContaining({ id: 'late-write-taken', verdict: 'holds' })]),
  );
});

test('with --json, says all that was found, and how much was tried', async () => {
  const { exit, stdout, stderr } = await zootrope('break', 'two-holders/intruder', '--json');
  expect([exit, stderr]).toEqual([1, '']);
  const { found, runs, isDone } = JSON.parse(stdout) as {
    found: { lastsMs: number; command: string }[];
    runs: number;
    isDone: boolean;
  };
  expect(found.map(({ lastsMs }) => lastsMs)).toEqual([1800, 1800, 1800]);
  expect([runs > 100, isDone]).toEqual([true, true]);
});

test('finds nothing against a fencing token, and says that this is no proof', async () => {
  const { exit, stdout } = await zootrope('break', 'two-holders/corrected');
  expect(exit).toBe(0);
  expect(stdout).toMatch(/^Nothing broke it in [\d,]+ runs with one fault, and 400 with two: .* That’s no proof\./);
});

test('--another gives another harm, not more of the same', async () => {
  expect((await zootrope('break', 'did-it-happen')).stdout).toContain('there are 2 charges');
  expect((await zootrope('break', 'did-it-happen', '--another')).stdout).toContain('there is no charge');
});

test('a text gets its line, a link and what was tried, and another harm if asked', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-break-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'pay.txt');
  writeFileSync(file, 'shop pays stripe, gives up after 2 s, tries 3 times\nexpect 1 charge');
  expect((await zootrope('break', file)).stdout).toMatch(
    /^There are 2 charges.*\n {2}0 s: lose a reply to shop\nOr open write\.html#text=shop.*lose\+a\+reply.*\nTried \d+ runs/,
  );
  const { exit, stdout } = await zootrope('break', file, '--another');
  expect([exit, stdout]).toEqual([1, expect.stringContaining('no charge')]);
});

test.each([
  [['break'], '"break" takes one lesson: zootrope break LESSON[/VARIANT]'],
  [['break', 'two-holder'], 'there is no lesson "two-holder"'],
  [['break', 'two-holders', '--set', 'workMs=fast'], 'knob "workMs" takes a whole number'],
  [['break', 'two-holders', '--decide', 'drop:1'], '"break" takes no --decide'],
])('%j is answered in one line', async (args, says) => {
  const { exit, stderr } = await callZootrope(...args);
  expect(exit).toBe(2);
  expect(stderr).toContain(says);
  expect(stderr.trim().split('\n')).toHaveLength(1);
});
