/** Astro 5 and 6 swallow an error in a collection's Markdown, which the current release doesn't. */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sampleOf } from '../../suite/sampled.ts';
import { designFile, testCache, testDevServer } from '../named-files.ts';
import { testSite } from '../test-site.ts';

const [build, folder] = ['astro build', 'src/docs'];
const placements = [{ caption: 'In a collection', page: '/lock/' }, designFile(folder, '/files/')];
const site = testSite({ folder: import.meta.dirname, build, output: 'dist', placements, sample: 0 });

const commands = [
  build,
  `NODE_ENV=development ${build}`,
  `node --input-type=module -e "await (await import('astro')).build({})"`,
];

test.for(sampleOf(commands, 1))('a false claim stops %s twice, and no page is written', async (command) => {
  const { project } = site;
  const page = `${folder}/lock.md`;
  rmSync(join(project.folder, 'dist'), { recursive: true, force: true });
  await project.withFiles({ [page]: project.read(page).replace('a late', 'no late') }, async () => {
    for (const attempt of ['first', 'second']) {
      const { status, output } = await project.run(command);
      expect(status, `the ${attempt} build: ${output}`).toBe(1);
      expect(output).toContain('lock.md:9: ✗ expect no late write');
    }
  });
  expect(existsSync(join(project.folder, 'dist/lock'))).toBe(false);
});

test('Astro keeps its cache while nothing changes', async () => {
  await site.project.run(build);
  const { status, output } = await site.project.run(build);
  expect(status, output).toBe(0);
  expect(output).toContain('Synced content');
  expect(output).not.toContain('Clearing content store');
});

testCache(site, { build, folder, builtPage: 'dist/files/index.html' });
testDevServer(site, folder, 'astro dev', '/files/');
