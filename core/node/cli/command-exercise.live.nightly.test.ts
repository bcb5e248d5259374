import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { inTime } from '../../../e2e/servers/in-time.ts';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { exercises } from '../../../lessons/exercises.ts';
import { firstSettings } from '../../../lessons/kit/exercise/play.ts';
import type { ProgramSource } from '../../trace/record.ts';
import { connect } from '../client.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-exercise-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** In a process of its own, so that runs can overlap. */
function zootrope(...args: string[]): Promise<{ exit: unknown; output: string }> {
  return new Promise((resolve) =>
    execFile(process.execPath, ['dist/core/node/cli.js', ...args], (error, stdout, stderr) =>
      resolve({ exit: error?.code ?? 0, output: stdout + stderr }),
    ),
  );
}

function runOnEnsemble(id: string, { code, store }: ProgramSource, ...options: string[]) {
  const own = mkdtempSync(join(folder, id));
  writeFileSync(join(own, 'code.js'), code);
  writeFileSync(join(own, 'store.js'), store ?? '');
  const files = [join(own, 'code.js'), ...(store === undefined ? [] : ['--store', join(own, 'store.js')])];
  return zootrope('exercise', id, ...files, '--on', zookeeper!, ...options);
}

const onZooKeeper = exercises.filter((exercise) => firstSettings(exercise).zk);

describe('on a real ZooKeeper', needs(anyZooKeeper), () => {
  test.concurrent.for(sampleOf(onZooKeeper, 2))(
    'the reference solution of $id holds, and its trace replays',
    async ({ id, edits }, context) => {
      const trace = join(folder, `${id}.ndjson`);
      const { exit } = await inTime(
        () => runOnEnsemble(id, edits.find(({ holds }) => holds)!.source, '--out', trace),
        (result) => expect(result).toEqual({ exit: 0, output: expect.stringMatching(/^It held in one run on a real/) }),
        true,
        context,
      );
      expect(await zootrope('check', trace)).toEqual({ exit, output: expect.stringContaining('on a real ensemble') });
    },
  );

  test('wrong code fails, touches no znode of others, and leaves none behind', async () => {
    const zk = await connect(zookeeper!);
    await zk.create('/precious', '', { mode: 'ephemeral' });
    const code = "await zk.delete('/precious').catch(() => {});\nawait work();";
    expect(await runOnEnsemble('build-a-lock-1', { code })).toEqual({
      exit: 1,
      output: expect.stringContaining('still working'),
    });
    const endless = await runOnEnsemble('build-a-lock-1', { code: 'for (;;);' });
    expect(endless).toEqual({ exit: 2, output: 'zootrope: Line 1: This loops without ever waiting for anything.\n' });
    expect((await zk.getChildren('/')).filter((name) => /^(precious|zootrope-)/.test(name))).toEqual(['precious']);
    await zk.close();
  });
});
