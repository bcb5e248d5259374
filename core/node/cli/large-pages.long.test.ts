import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { sampleOf } from '../../../e2e/suite/sampled.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(folder, { recursive: true }));

const fence = '\n\n```zootrope\nshop pays the bank\nexpect 1 charge\n```\n';
const element = '<zootrope-figure>shop pays the bank. expect 1 charge</zootrope-figure>';
const pageBytes = 16_000_000;

const pages = [
  ['check', 'paragraphs.md', '', 'A short paragraph\n\n', fence, '1 passed'],
  ['figure', 'blank-lines.md', '', '\n', fence, '<svg'],
  ['run', 'quotations.md', '', '>>>>>>> a\n', fence, 'is a page with sentences'],
  ['check', 'one-line.html', '<a ', 'word ', element, '1 passed'],
];

test.each(sampleOf(pages, 1))(
  '%s reads 16 MB of %s in a 512 MB heap',
  (command, name, start, filler, end, expected) => {
    const file = join(folder, name);
    writeFileSync(file, start + filler.repeat(pageBytes / filler.length) + end);
    const args = ['--max-old-space-size=512', 'dist/core/node/cli.js', command, file];
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', maxBuffer: Infinity });
    expect((stdout + stderr).includes(expected), stderr).toBe(true);
  },
);
