import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';

test('in Mermaid, an arrow from a state to its child starts inside the state', async () => {
  const { stdout } = await callZootrope('figure', '--machine', 'session', '--format', 'mermaid', '--full-size');
  expect(stdout).toMatch(/"reaching" as (s\d+) {[^}]* as \1any\n.*\1any --> s\d+: link drops/s);
});

test.each(['timeline', 'stage'])('--narrow fits the %s on a phone', async (view) => {
  const { stdout } = await callZootrope('figure', 'two-holders', '--view', view, '--narrow');
  expect(Number(/ width="([\d.]+)"/.exec(stdout)![1])).toBeLessThanOrEqual(360);
});

test('--machine draws a page’s only fence without --line', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const page = join(folder, 'only.md');
  writeFileSync(page, '# Page\n\n```zootrope\nview: messages\nana takes /lock, works 1 s\n```\n');
  const drawn = await callZootrope('figure', page, '--machine', 'ana/session');
  expect(drawn.exit).toBe(0);
  expect(drawn).toEqual(await callZootrope('figure', page, '--line', '4', '--machine', 'ana/session'));
});

test.each([
  ['breaker', 0],
  ['braeker', 2],
])('figure and check agree on a file that names the machine %s', async (name, exit) => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'diagram.txt');
  writeFileSync(file, `machine: ${name}\n`);
  for (const command of ['figure', 'check']) expect(await callZootrope(command, file)).toMatchObject({ exit });
});
