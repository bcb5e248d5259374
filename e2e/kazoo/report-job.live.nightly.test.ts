import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { needs } from '../suite/needs.ts';
import { findKazoo } from './find-kazoo.ts';

const kazoo = findKazoo();

/** @returns the output of an example in docs/examples/python. */
function runPytest(example: string, folder: string): string {
  const options = ['-p', 'no:cacheprovider', '-q', '--basetemp', join(folder, 'tests')];
  const command = ['-W', 'ignore', '-m', 'pytest', ...options, resolve('docs/examples/python', example)];
  const env = {
    ...process.env,
    ZOOTROPE: `${process.execPath} ${resolve('dist/core/node/cli.js')}`,
    PYTHONDONTWRITEBYTECODE: '1',
  };
  return spawnSync(kazoo.found!.python, command, { cwd: folder, encoding: 'utf8', env }).stdout;
}

test('a test finds the job that writes when its lock is gone, and passes the one that does not', needs(kazoo), () => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-example-'));
  expect(runPytest('test_report_job.py', folder)).toContain('1 passed, 1 xfailed');
  const picture = join(folder, 'tests', 'test_one_job_writes_at_a_time_0', 'run.html');
  expect(readFileSync(picture, 'utf8')).toMatch(
    /ana wrongly believed for .* that it held \/lock\..* ana wrote \d+ times/,
  );
  rmSync(folder, { recursive: true });
});

test('a test in Python retries a payment against a served bank', needs(kazoo), () => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-example-'));
  expect(runPytest('test_payment.py', folder)).toContain('1 passed');
  rmSync(folder, { recursive: true });
});
