/** The figures of the testing guides. Their runs take real time, so each drawing differs a little from the last. */
import { copyFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { followPage } from '../../manual/examples.ts';
import { readPage } from '../../manual/read-page.ts';

const attachment = 'test-results/*/zootrope-figure.svg';
const pictures = [
  { page: 'docs/start/playwright.md', drawn: attachment, saved: 'docs/start/playwright-report.svg' },
  { page: 'docs/test/replicas.md', drawn: attachment, saved: 'docs/test/replicas.svg' },
  { page: 'docs/test/node.md', drawn: 'run.svg', saved: 'docs/test/node-run.svg' },
];

for (const { page, drawn, saved } of pictures) {
  const problems = await followPage(readPage(page), false, {}, (cwd) => {
    for (const file of globSync(drawn, { cwd, absolute: true })) copyFileSync(file, saved);
  });
  if (problems.length > 0) throw new Error(problems.join('\n'));
}
