/** Users' code that compiled against a release. It implements, wraps and consumes the published types. */
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createProject } from './project.ts';
import { releases } from './release.ts';

const product = resolve(import.meta.dirname, '../..');
const tsc = join(product, 'node_modules/@typescript/native/bin/tsc');
const flags = '--noEmit --strict --skipLibCheck --module nodenext --target esnext --types node'.split(' ');

for (const release of releases.filter((release) => release.has('types')))
  test(`code typed against ${release.name} still compiles`, async () => {
    const project = createProject(release, product);
    onTestFinished(() => project.close());
    const files = release.filesIn('types').map((file) => `types/${file}`);
    const ended = await project.node(tsc, ...flags, '--typeRoots', join(product, 'node_modules/@types'), ...files);
    expect(ended).toMatchObject({ exit: 0, stdout: '' });
  });

for (const release of releases.filter((release) => release.has('designs/jsconfig.json')))
  test(`designs typed against ${release.name} still compile with its jsconfig.json`, async () => {
    const project = createProject(release, product);
    onTestFinished(() => project.close());
    expect(await project.node(tsc, '--project', 'designs/jsconfig.json')).toMatchObject({ exit: 0, stdout: '' });
  });
