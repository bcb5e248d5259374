/** Programs with untidy options: extra fields, shared objects, odd values. Each asserts what its release did. */
import { resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startEnsemble } from '../../core/node/serve/start-ensemble.ts';
import { createProject } from './project.ts';
import { releases } from './release.ts';

for (const release of releases)
  for (const file of release.filesIn('options'))
    test(`${release.name} options/${file} still works`, async () => {
      const project = createProject(release, resolve(import.meta.dirname, '../..'));
      onTestFinished(() => project.close());
      const zoo = await startEnsemble();
      project.defer(() => zoo.close());
      const { exit, said } = await project.node(`options/${file}`, zoo.connectString);
      expect(exit, said).toBe(0);
    });
