import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';

const cwd = join(import.meta.dirname, '../..');
/** The last two hold users' projects, which other tests copy and run. */
const ignore = ['**/node_modules/**', 'dist/**', 'test-results/**', 'docs/examples/**', 'e2e/fixtures/**'];
const testFiles = globSync('**/*.{test,spec}.{ts,tsx,mts,cts,js,mjs,cjs}', { cwd, ignore });

// A test that no runner picks up passes for ever.
test('every test file has a name and a place that Vitest or Playwright looks for', () => {
  expect(testFiles.length).toBeGreaterThan(700);
  const isFound = /^(e2e\/journeys\/.*\.spec|((core|lessons|web|e2e)\/.*|[^/]*)\.test)\.ts$/;
  expect(testFiles.filter((file) => !isFound.test(file))).toEqual([]);
});
