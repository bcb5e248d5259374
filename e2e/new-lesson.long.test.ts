import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';

const root = join(import.meta.dirname, '..');
const scripts = ['run.js', 'new-lesson.ts', 'create-lesson.ts', 'lesson-tests.ts', 'write-formatted.ts'].map(
  (file) => `e2e/${file}`,
);

test('in a copy of the repository, a new lesson passes the tests that every lesson must pass', async () => {
  const copy = realpathSync(mkdtempSync(join(tmpdir(), 'zootrope-lesson-')));
  onTestFinished(() => rmSync(copy, { recursive: true }));
  for (const path of ['core', 'lessons', 'docs', 'package.json', 'tsconfig.json', '.oxfmtrc.json', ...scripts])
    cpSync(join(root, path), join(copy, path), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');

  // The script runs the real tests, and exits with 1 unless every file passes.
  const question = "Two leaders. Who doesn't win $1?";
  const command = ['e2e/run.js', 'new-lesson.ts', 'split-brain', question];
  const { stdout } = await promisify(execFile)(process.execPath, command, { cwd: copy });

  const read = (file: string) => readFileSync(join(copy, file), 'utf8');
  expect(stdout).toContain('lessons/split-brain is ready');
  expect(read('docs/lessons.md')).toContain(`| ${question} `);
  expect(read('lessons/split-brain/scores.txt')).toMatch(/^long-session /m);
  expect(read('lessons/kit/fixtures/stored-names.json')).toContain('"split-brain"');
  const hashes = 'lessons/kit/tests/__snapshots__/hashes.long.test.ts.snap';
  expect(read(hashes)).toContain('split-brain/as-written');
  expect(read(hashes).replace(/^.*split-brain.*\n\n/gm, '')).toBe(readFileSync(join(root, hashes), 'utf8'));
});
