import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test, type TestContext } from 'vitest';
import { findKazooPython } from '../../../e2e/contenders/find-contender.ts';
import { findJUnit } from '../../../e2e/junit/find-junit.ts';
import { inTime } from '../../../e2e/servers/in-time.ts';
import { briefJvm } from '../../../e2e/servers/java.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { zootrope } from '../fixtures/zootrope.ts';

const kazoo = findKazooPython();
const jars = findJUnit();

/** Takes as long as forty JVMs do, one after the other, on a busy machine. */
const timeout = 600_000;

async function tried(command: readonly string[]) {
  const { exit, stdout } = await zootrope('try', '--json', '--check', '/report under /lock', '--', ...command);
  return { exit, ...(JSON.parse(stdout) as { faults: { fault: string; runs: number; broken: number }[] }) };
}

/** @param job writes without its lock, unless told to check it. */
async function isToldApart(job: readonly string[], context: TestContext) {
  // The pause must begin within the job's 300 ms of work.
  const brokenEveryTime = inTime(
    () => tried(job),
    ({ faults }) =>
      expect(faults[0]).toMatchObject({ fault: expect.stringContaining('pause them for'), runs: 3, broken: 3 }),
    true,
    context,
  );
  const [naive, checked] = await Promise.all([brokenEveryTime, tried([...job, 'checked'])]);
  expect(naive.exit).toBe(1);
  expect(checked.faults.filter(({ broken }) => broken > 0)).toEqual([]);
  expect([checked.exit, checked.faults.length]).toEqual([0, 10]);
}

describe.concurrent('a pause breaks the job that writes without its lock, and nothing breaks the one that checks it', () => {
  test('with kazoo', { ...needs(kazoo), timeout }, (context) =>
    isToldApart([kazoo.found!.python, 'docs/examples/python/report_job.py', '{hosts}'], context),
  );

  // CI still runs this job, in e2e/junit.
  test('with Curator', { tags: 'nightly', ...needs(jars), timeout }, async (context) => {
    const folder = mkdtempSync(join(tmpdir(), 'zootrope-job-'));
    const compile = [
      ...briefJvm.map((option) => `-J${option}`),
      '-cp',
      jars.found!,
      '-d',
      folder,
      'docs/examples/java/ReportJob.java',
    ];
    expect(spawnSync('javac', compile, { encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
    await isToldApart(['java', ...briefJvm, '-cp', `${jars.found!}:${folder}`, 'ReportJob', '{hosts}'], context);
    rmSync(folder, { recursive: true });
  });
});
