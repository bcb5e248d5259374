import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { zooConfig } from './zoo-config.ts';

test('the recordings of ended processes don’t pile up while tests pass', async () => {
  const temporary = mkdtempSync(join(tmpdir(), 'zootrope-config-'));
  vi.stubEnv('TMPDIR', temporary);
  vi.stubEnv('ZOOTROPE_RECORD', undefined);
  zooConfig();
  const recordings = process.env['ZOOTROPE_RECORD']!;
  // They are removed on exit, which a worker of Vitest never reaches.
  onTestFinished(() => {
    vi.unstubAllEnvs();
    for (const folder of [recordings, temporary]) rmSync(folder, { recursive: true, force: true });
  });
  const { pid } = spawnSync(process.execPath, ['--version']);
  for (let id = 0; id < 130; id++) writeFileSync(join(recordings, `${pid}-r${id}.0.steps`), '');
  await expect.poll(() => readdirSync(recordings).length).toBe(100);
});
