import { cpSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const repository = join(import.meta.dirname, '../..');
const sources = [
  'core',
  'lessons',
  'web',
  'docs',
  'e2e/snippets',
  'README.md',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
  'THIRD-PARTY-NOTICES.txt',
];
const configs = ['package.json', 'package-lock.json', 'tsconfig.json', 'vite.config.ts', 'build-core.js'];

/** @returns a temporary copy of all that the site is made from, for a test that edits it. It shares the packages and the cached runs. */
export function copyCheckout(): string {
  const copy = realpathSync(mkdtempSync(join(tmpdir(), 'zootrope-checkout-')));
  for (const path of [...sources, ...configs]) cpSync(join(repository, path), join(copy, path), { recursive: true });
  mkdirSync(join(copy, 'node_modules'));
  // A dev server that is running in the checkout would lose its bundled dependencies to the copy's.
  for (const name of readdirSync(join(repository, 'node_modules')).filter((entry) => !entry.startsWith('.vite')))
    symlinkSync(join(repository, 'node_modules', name), join(copy, 'node_modules', name), 'junction');
  return copy;
}
