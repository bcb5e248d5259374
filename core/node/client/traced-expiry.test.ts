import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { fourLetterWord } from '../../../e2e/servers/four-letter-word.ts';
import { connect } from '../client.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { startEnsemble } from '../testing.ts';

test('open doesn’t blame another client when a trace shows only that the znode was deleted', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-expiry-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const trace = join(folder, 'ana.ndjson');
  const zoo = await startEnsemble({ tickTimeMs: 2000, check: '/report under /lock' });
  onTestFinished(zoo.close);
  const zk = await connect(zoo.connectString, { name: 'ana', trace, timeoutMs: 40_000 });
  onTestFinished(zk.close);
  const { signal } = await zk.lock('/lock');
  await expect.poll(() => fourLetterWord(zoo.connectString, 'wchs')).toContain('watching 1 paths');

  await Promise.all([once(signal, 'abort'), zoo.fault('expire ana')]);
  await zk.close();

  const { stdout } = await callZootrope('open', trace, '--json');
  expect(stdout).toContain('ana lost /lock while holding it: another client or a session expiry deleted its znode');
});
