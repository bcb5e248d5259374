import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { serverFilesIn } from '../../incident/files.ts';
import { filesAt } from './find-files.ts';

const log = join(import.meta.dirname, '../fixtures/two-jobs/log.1');

let folder = '';
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'zootrope-'))));
afterEach(() => rmSync(folder, { recursive: true }));

function logsIn(path: string) {
  const notes: string[] = [];
  const { servers } = serverFilesIn(filesAt([path], (note) => notes.push(note)));
  expect(notes).toEqual([]);
  return servers.flatMap((logs) => logs.map(({ name }) => name.slice(folder.length + 1)));
}

test('links to another disk are followed, also those that lead back', () => {
  mkdirSync(join(folder, 'data'));
  mkdirSync(join(folder, 'disk'));
  copyFileSync(log, join(folder, 'disk/log.1'));
  symlinkSync('../disk', join(folder, 'data/version-2'));
  symlinkSync('..', join(folder, 'disk/back'));
  symlinkSync('nowhere', join(folder, 'data/lost'));
  expect(logsIn(join(folder, 'data'))).toEqual(['data/version-2/log.1']);
});

test('a packed log is unpacked, as far as it goes', () => {
  const packed = gzipSync(readFileSync(log));
  writeFileSync(join(folder, 'log.1.gz'), packed.subarray(0, packed.length - 20));
  expect(logsIn(folder)).toEqual(['log.1.gz']);
  const [file] = filesAt([join(folder, 'log.1.gz')], () => undefined);
  const [start] = [...file!.pieces()];
  expect(Buffer.from(start!.subarray(0, 4)).toString()).toBe('ZKLG');
});
