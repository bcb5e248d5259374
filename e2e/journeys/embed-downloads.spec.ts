import { join } from 'node:path';
import { expect, test } from 'playwright/test';
import { downloadLimits } from '../built/download-limits.ts';
import { downloadsOf, embedKinds } from './embed-downloads.ts';

const site = join(import.meta.dirname, '../../dist/site');

/** @returns the files besides the element, `views.js`, and chunks with a hash. */
function namedIn(files: readonly string[]): string[] {
  return files.filter((file) => !/^(zootrope-figure|views|shared-)/.test(file)).sort();
}

for (const [kind, input] of [
  ['timeline', 'two-holders-timeline.js'],
  ['ending', 'two-holders-ending.js'],
  ['machine', 'chart-session.js'],
] as const)
  test(`an embedded ${kind} loads its data, and no simulator`, { tag: '@ci' }, async ({ page, baseURL }) => {
    const { files, bytes, isDrawn } = await downloadsOf(page, baseURL!, site, embedKinds[kind]);
    expect(isDrawn).toBe(true);
    expect(namedIn(files)).toEqual([input]);
    expect(bytes).toBeLessThanOrEqual(downloadLimits.prebuiltView);
  });

for (const [kind, named] of [
  ['stage', ['lesson-view.js', 'two-holders-catalog.js', 'view-stage.js']],
  ['statechart', ['chart-session.js', 'lesson-view.js', 'two-holders-catalog.js', 'view-statechart.js']],
  ['text as messages', ['text-view.js', 'view-messages.js']],
] as const)
  test(`an embedded ${kind} loads one view and its input`, async ({ page, baseURL }) => {
    const { files, isDrawn } = await downloadsOf(page, baseURL!, site, embedKinds[kind]);
    expect(isDrawn).toBe(true);
    expect(namedIn(files)).toEqual(named);
  });
