/**
 * Checks pages of the manual as CI does: links, examples, commands, pictures and the reference. It needs the built package.
 *
 *   npm run manual -- [--update] [PAGE|FOLDER]…
 *
 * --update rewrites the API reference, the commands' pages, and the pictures that a page's commands draw. Run the formatter
 * afterwards.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { commandPageFiles, updatedCommandPage } from './command-pages.ts';
import { followPage } from './examples.ts';
import { lintPage } from './lint-page.ts';
import { pageFiles, readPage, root } from './read-page.ts';

const { values, positionals } = parseArgs({ options: { update: { type: 'boolean' } }, allowPositionals: true });
const update = values.update === true;
const isChosen = (file: string) => positionals.some((path) => `${file}/`.startsWith(path.replace(/\/?$/, '/')));
const files = pageFiles().filter((file) => positionals.length === 0 || isChosen(file));
if (files.length === 0) throw new Error(`No page matches "${positionals.join(' ')}". Name a page or a folder in docs.`);

function report(subject: string, problems: readonly string[]): void {
  console.log([`${problems.length === 0 ? '✓' : '✗'} ${subject}`, ...problems].join('\n'));
  if (problems.length > 0) process.exitCode = 1;
}

if (files.some((file) => file.startsWith('docs/api/'))) {
  // Reading the declarations takes seconds.
  const { gapsIn, generatedPage, referencePages } = await import('./reference.ts');
  const pages = referencePages();
  const chosen = pages.filter(({ file }) => files.includes(file));
  const stale: string[] = [];
  for (const page of chosen) {
    const generated = await generatedPage(page, pages);
    if (generated === page.markdown) continue;
    if (update) writeFileSync(join(root, page.file), generated);
    else stale.push(`${page.file} differs from the doc comments; run "npm run manual -- --update ${page.file}"`);
  }
  report('the API reference', [...stale, ...gapsIn(pages, chosen)]);
}

if (files.some((file) => commandPageFiles.includes(file))) {
  const stale: string[] = [];
  for (const page of commandPageFiles.map((file) => readPage(file))) {
    const updated = updatedCommandPage(page);
    if (updated === page.markdown) continue;
    if (update) writeFileSync(join(root, page.file), updated);
    else stale.push(`${page.file} differs from core/node/cli; run "npm run manual -- --update docs/commands"`);
  }
  report('the pages on commands', stale);
}

for (const file of files) {
  const began = performance.now();
  const page = readPage(file);
  const problems = [...(await followPage(page, update)), ...lintPage(page)];
  report(`${file} (${Math.round((performance.now() - began) / 1000)} s)`, problems);
}
