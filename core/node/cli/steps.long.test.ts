import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-steps-'));
const text = join(folder, 'late-write.txt');
writeFileSync(text, 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s\n');
afterAll(() => rmSync(folder, { recursive: true }));

describe.each([
  ['a lesson', 'two-holders'],
  ['a text', text],
])('run --steps, for %s', (_, what) => {
  test('prints the steps before the usual report', async () => {
    const plain = await callZootrope('run', what);
    const { exit, stdout } = await callZootrope('run', what, '--steps');
    expect(stdout).toMatch(/^ *\d+ +2\.00 s {2}Ana freezes\.$/m);
    expect(stdout).toMatch(/ s {2}Harm: Ana writes to the report/);
    expect([exit, stdout.slice(stdout.indexOf('\n\n') + 2)]).toEqual([plain.exit, plain.stdout]);
  });

  test('adds them to the JSON, and changes nothing else', async () => {
    const plain = await callZootrope('run', what, '--json');
    const { steps, ...rest } = JSON.parse((await callZootrope('run', what, '--json', '--steps')).stdout);
    expect(steps).toContainEqual({ seq: expect.any(Number), atMs: expect.closeTo(2000, 1), text: 'Ana freezes.' });
    expect(rest).toEqual(JSON.parse(plain.stdout));
  });
});
