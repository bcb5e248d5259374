import { expect, test } from 'vitest';
import { moduleList } from './module-list.ts';

test('a list matches its files and what is in its folders, but not its exceptions', () => {
  const isListed = moduleList(['core/text/', 'web/worker.ts'], ['core/text/did-you-mean.ts']);
  const ids = ['core/text/stamp.ts', 'core/text/did-you-mean.ts', 'web/worker.ts', 'web/html.ts'];
  expect(ids.filter((id) => isListed(`/checkout/${id}`))).toEqual(['core/text/stamp.ts', 'web/worker.ts']);
});

test.each([
  [['core/moved.ts'], []],
  [['core/text/'], ['core/moved.ts']],
])('a path that doesn’t exist is refused: %j except %j', (paths, exceptions) => {
  expect(() => moduleList(paths, exceptions)).toThrow(/names core\/moved\.ts, which doesn't exist/);
});

test('every path that the site’s build names exists', async () => {
  await expect(import('../../../vite.config.ts')).resolves.toHaveProperty('default.plugins');
});
