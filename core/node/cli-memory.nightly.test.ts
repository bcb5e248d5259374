import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { zootrope } from './fixtures/zootrope.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('a trace is checked in less memory than it would fill', async () => {
  const large = ['--set', 'callers=200', '--set', 'serviceMs=600', '--set', 'sessionTimeoutMs=4000'];
  await zootrope('run', 'timing-not-load/lock', ...large, '--out', join(folder, 'large.ndjson'));
  vi.stubEnv('NODE_OPTIONS', '--max-old-space-size=48');
  expect(await zootrope('check', join(folder, 'large.ndjson'))).toMatchObject({ exit: 0, stderr: '' });
  vi.unstubAllEnvs();
});
