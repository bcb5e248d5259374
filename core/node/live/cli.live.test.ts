import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { zootrope } from '../fixtures/zootrope.ts';

test('on a real ensemble every claim holds, and its trace checks', needs(anyZooKeeper), async () => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  const out = join(folder, 'live.ndjson');
  // One claim is about time, and allows for the network's delay: with a slow one, a busy machine is quick enough.
  const small = ['callers=6', 'serviceMs=30', 'sessionTimeoutMs=4000', 'latencyMs=500'].flatMap((knob) => [
    '--set',
    knob,
  ]);
  const run = await zootrope('run', 'timing-not-load/lock', ...small, '--on', zookeeper!, '--out', out, '--json');
  expect(run).toMatchObject({ exit: 0, stderr: '' });
  expect(JSON.parse(run.stdout)).toMatchObject({ world: 'live', comparison: { agrees: true } });
  expect(await zootrope('check', out)).toMatchObject({ exit: 0, stderr: '' });
  rmSync(folder, { recursive: true });
});
