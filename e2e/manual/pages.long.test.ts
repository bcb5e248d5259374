import { expect, test } from 'vitest';
import { lintPage } from './lint-page.ts';
import { pageFiles, readPage } from './read-page.ts';

test.each(pageFiles())('%s has no dead link, unknown flag or false excerpt', (file) => {
  expect(lintPage(readPage(file))).toEqual([]);
});

test.each([
  ['[a](nowhere.md)', "nowhere.md doesn't exist"],
  ['[a](README.md#nowhere)', 'has no such anchor'],
  ['```sh\nnpx zootrope site --prot 1\n```', '"zootrope site" has no --prot'],
  ['```json\n{ a: 1 }\n```', 'JSON'],
  ['```ts outline\nfunction (\n```', 'valid TypeScript'],
  ['```python from="examples/python/report_job.py"\nimport antigravity\n```', "doesn't have these lines"],
])('%j is reported', (markdown, problem) => {
  expect(lintPage(readPage('docs/draft.md', markdown))).toEqual([expect.stringContaining(problem)]);
});
