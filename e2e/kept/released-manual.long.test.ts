import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readPage, root } from '../manual/read-page.ts';
import { changed } from './release.ts';
import { examplesOf, isInTodaysManual, unpackManual, upgradeSteps } from './released-manual.ts';

const singleSpaced = (text: string): string => text.replace(/\s+/g, ' ');

test('every upgrade step, and every reason for a changed result, is in the changelog', () => {
  const changelog = singleSpaced(readFileSync(join(root, 'CHANGELOG.md'), 'utf8'));
  const steps = [...Object.keys(upgradeSteps), ...Object.keys(changed)];
  expect(steps.filter((step) => !changelog.includes(singleSpaced(step)))).toEqual([]);
});

test('every upgrade step names examples of the released manual', () => {
  const manual = unpackManual();
  onTestFinished(() => manual.remove());
  const names = manual.pages.flatMap(examplesOf).map(({ name }) => name);
  expect(names).toContainEqual(expect.stringMatching(/^README\.md:\d+$/));
  const listed = Object.values(upgradeSteps).flat();
  expect(listed.filter((name) => !names.includes(name))).toEqual([]);
});

test('a released page is left to today’s manual only if its examples are still there', () => {
  const manual = unpackManual();
  onTestFinished(() => manual.remove());
  const { file, markdown } = readPage('docs/api/machines.md');
  const released = (text: string) => ({ ...readPage(file, text), folder: manual.pages[0]!.folder });
  expect(isInTodaysManual(released(`${markdown}\nOther words.`))).toBe(true);
  expect(isInTodaysManual(released(markdown.replace('import {', 'import { gone,')))).toBe(false);
  expect(isInTodaysManual({ ...released(markdown), file: 'docs/gone.md' })).toBe(false);
});
