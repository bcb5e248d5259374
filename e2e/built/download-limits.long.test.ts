import { readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { lessons } from '../../lessons/index.ts';
import { downloadLimits } from './download-limits.ts';

const site = 'dist/site';

function compressedBytes(files: string[]) {
  return files.reduce((sum, file) => sum + gzipSync(readFileSync(`${site}/${file}`)).length, 0);
}

/** Vite names a page's entry and all of its static imports in the HTML. */
function firstScripts(page: string) {
  return [...new Set(readFileSync(`${site}/${page}`, 'utf8').match(/assets\/[\w.-]+\.js\b/g))];
}

test('no lesson’s first embedded figure is over the limit', () => {
  for (const { id } of lessons) {
    const bytes = compressedBytes(['embed/zootrope-figure.js', `embed/${id}.js`]);
    expect.soft(bytes, id).toBeLessThanOrEqual(downloadLimits.firstFigure);
  }
});

test('no page’s first scripts are over the limit', () => {
  expect(firstScripts('two-holders.html').length).toBeGreaterThan(1);
  for (const page of readdirSync(site).filter((file) => file.endsWith('.html')))
    expect.soft(compressedBytes(firstScripts(page)), page).toBeLessThanOrEqual(downloadLimits.firstScripts);
});
