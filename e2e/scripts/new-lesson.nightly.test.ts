import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';

const root = join(import.meta.dirname, '../..');
const scripts = ['run.js', 'scripts', 'lessons', 'pictures', 'servers', 'suite'].map((path) => `e2e/${path}`);

test('in a copy of the repository, a new lesson with the guide’s edits passes its tests, and none of it is frozen', async () => {
  const copy = realpathSync(mkdtempSync(join(tmpdir(), 'zootrope-lesson-')));
  onTestFinished(() => rmSync(copy, { recursive: true }));
  for (const path of ['core', 'lessons', 'web', 'docs', 'package.json', 'tsconfig.json', '.oxfmtrc.json', ...scripts])
    cpSync(join(root, path), join(copy, path), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');

  // A sample of the lessons would leave out the new one.
  const env = { ...process.env, ZOOTROPE_SWEEPS: undefined };
  const run = (...command: string[]) =>
    promisify(execFile)(process.execPath, ['e2e/run.js', ...command], { cwd: copy, env });
  const read = (file: string) => readFileSync(join(copy, file), 'utf8');
  const edit = (file: string, before: string, added: string) =>
    writeFileSync(join(copy, file), read(file).replace(before, `${added}\n${before}`));
  const question = "Two leaders. Who doesn't win $1?";
  await run('scripts/new-lesson.ts', 'split-brain', question);
  const guide = read('lessons/README.md');
  edit('lessons/split-brain/story.md', '## What to take', /^::: remedies:[^`]+/m.exec(guide)![0]);
  edit('lessons/split-brain/lesson.ts', 'retry: {', /^patient: .*/m.exec(guide)![0]);
  edit('lessons/split-brain/lesson.ts', 'calm:', /^danger: .*/m.exec(guide)![0]);

  expect((await run('scripts/update-lesson.ts', 'split-brain')).stdout).toContain(
    'lessons/split-brain passes its tests',
  );
  for (const file of ['lesson.ts', 'story.md']) expect(read(`lessons/split-brain/${file}`)).toContain(question);
  expect(read('lessons/split-brain/scores.txt')).toMatch(/^patient /m);
  for (const file of ['lessons/kit/fixtures/stored-names.json', 'e2e/lessons/__snapshots__/m-to-z.long.test.ts.snap'])
    expect(read(file)).toBe(readFileSync(join(root, file), 'utf8'));
});
