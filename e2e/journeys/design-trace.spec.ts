/** The trace of a design's run with `--on`, opened from a file. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'playwright/test';
import { zootrope } from '../../core/node/fixtures/zootrope.ts';
import { startEnsemble } from '../../core/node/testing.ts';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

/** A chroot has no /zookeeper, so the recording and the simulation differ. */
const design = `const app = participant('App', { isFound: false });
const zk = zookeeper();
at(0, app, async (me) => {
  me.isFound = Boolean(await zk.exists('/zookeeper'));
});
claim('It finds the znode.', () => app.isFound);`;

test('the recorded run is stepped beside its code, and an altered one is refused', async ({ page }) => {
  const source = test.info().outputPath('design.js');
  const trace = test.info().outputPath('run.ndjson');
  writeFileSync(source, design);
  const zoo = await startEnsemble();
  await zootrope('run', source, '--on', zoo.connectString, '--out', trace).finally(() => zoo.close());

  const trouble = watchForTrouble(page);
  await page.goto('explore.html#/trace');
  await page.locator('input[type=file]').setInputFiles(trace);
  await page.getByRole('heading', { name: 'It fails on a real ZooKeeper.' }).waitFor();
  const reply = page.getByRole('button', { name: /no such znode/ });
  await expect(reply).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
  await reply.click();
  await expect(page.locator('.cm-current')).toContainText('zk.exists');
  await expect(page.getByRole('textbox', { name: 'The design' })).not.toBeEditable();
  expect(await violations(page)).toEqual([]);

  await page.getByRole('button', { name: 'Switch to the simulation' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('It passes in simulation.');
  await expect(reply).toHaveCount(0);

  writeFileSync(trace, readFileSync(trace, 'utf8').replace('no such znode', 'exists'));
  await page.locator('input[type=file]').setInputFiles(trace);
  await page.getByRole('alert').filter({ hasText: 'the trace was altered' }).waitFor();
  expect(trouble).toEqual([]);
});
