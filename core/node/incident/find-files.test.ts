import { copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { findPosix } from '../../../e2e/servers/find-system-feature.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { filesAt } from './find-files.ts';

const log = join(import.meta.dirname, '../../../docs/examples/incident/two-jobs/log.1');

let folder = '';
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'zootrope-'))));
afterEach(() => rmSync(folder, { recursive: true }));

test(
  'links to another disk are followed, also those that lead back, and a broken one is named',
  needs(findPosix()),
  () => {
    mkdirSync(join(folder, 'data'));
    mkdirSync(join(folder, 'disk'));
    copyFileSync(log, join(folder, 'disk/log.1'));
    symlinkSync('../disk', join(folder, 'data/version-2'));
    symlinkSync('..', join(folder, 'disk/back'));
    symlinkSync('nowhere', join(folder, 'data/lost'));
    const notes: string[] = [];
    const files = filesAt([join(folder, 'data')], (note) => notes.push(note));
    expect(files.map(({ name }) => name)).toEqual([join(folder, 'data/version-2/log.1')]);
    expect(notes).toEqual([`${join(folder, 'data/lost')} was left out: it is a link to a file that does not exist`]);
  },
);

test('a folder that is too deep to be searched is named', () => {
  mkdirSync(join(folder, '1/2/3/4/5/6/7/8'), { recursive: true });
  const notes: string[] = [];
  filesAt([folder], (note) => notes.push(note));
  expect(notes).toEqual([expect.stringContaining('7/8 was left out: it is more than 8 folders deep')]);
});
