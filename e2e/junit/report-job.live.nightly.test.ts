import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { briefJvm } from '../servers/java.ts';
import { needs } from '../suite/needs.ts';
import { findJUnit } from './find-junit.ts';

const jUnit = findJUnit();

test('a test finds the job that writes when its lock is gone, and passes the one that does not', needs(jUnit), () => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-example-'));
  const run = (command: string, ...args: string[]) =>
    spawnSync(command, ['-cp', `${folder}:${jUnit.found!}`, ...args], { cwd: folder, encoding: 'utf8' });
  const compiled = run(
    'javac',
    ...briefJvm.map((option) => `-J${option}`),
    '-d',
    folder,
    resolve('docs/examples/java/ReportJobTest.java'),
  );
  expect(compiled).toMatchObject({ status: 0, stderr: '' });
  const zootrope = `-Dzootrope=${process.execPath} ${resolve('dist/core/node/cli.js')}`;
  const { stdout } = run('java', ...briefJvm, zootrope, 'org.junit.runner.JUnitCore', 'ReportJobTest');
  expect(stdout).toContain('OK (2 tests)');
  const picture = readFileSync(join(folder, 'findsTheJobThatWritesWithoutTheLock.html'), 'utf8');
  expect(picture).toMatch(/ana wrongly believed for .* that it held \/lock\..* ana wrote \d+ times/);
  rmSync(folder, { recursive: true });
});
