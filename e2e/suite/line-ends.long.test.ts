import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, onTestFinished, test } from 'vitest';
import { readTrace } from '../../core/trace/ndjson.ts';
import { matchLessons } from '../../lessons/extras/match-lessons.ts';
import { beatsIn, earlierQuestionsIn } from '../../lessons/kit/story/markdown.ts';
import { manualHtml } from '../../web/build/manual/manual-html.ts';
import { readTemplate } from '../../web/build/plugins/templates.ts';
import { readSnippets } from '../../web/build/snippets.ts';
import { createLesson } from '../scripts/create-lesson.ts';

const root = join(import.meta.dirname, '../..');
const read = (file: string, lineEnd: string) => readFileSync(join(root, file), 'utf8').replace(/\r?\n/g, lineEnd);

function crlfCopy(...patterns: string[]): string {
  const copy = mkdtempSync(join(tmpdir(), 'zootrope-crlf-'));
  onTestFinished(() => rmSync(copy, { recursive: true }));
  for (const file of globSync(patterns, { cwd: root })) {
    mkdirSync(dirname(join(copy, file)), { recursive: true });
    writeFileSync(join(copy, file), read(file, '\r\n'));
  }
  return copy;
}

test.each<[string, (text: string) => unknown]>([
  ['lessons/*/story.md', beatsIn],
  ['lessons/*/earlier/question.md', earlierQuestionsIn],
  ['lessons/two-holders/recorded/as-written.ndjson', readTrace],
  [
    'lessons/lease/keywords.txt',
    (keywords) => keywords.split(/,|\r?\n/).map((log) => matchLessons(log, [{ keywords }]).length),
  ],
  ['docs/machines/http.md', (text) => manualHtml(text, { file: 'docs/machines/http.md', pages: new Map() })],
])('%s reads the same with CRLF', (pattern, parse) => {
  expect.hasAssertions();
  for (const file of globSync(pattern, { cwd: root }))
    expect(parse(read(file, '\r\n')), file).toEqual(parse(read(file, '\n')));
});

test('snippets and page templates read the same with CRLF', () => {
  const readFrom = (folder: string) => [
    readSnippets(folder, 'two-holders').map(({ ranWith, summary, lines }) => [ranWith, summary, lines]),
    readTemplate(folder, 'write').split(/\r?\n/),
  ];
  expect(readFrom(crlfCopy('e2e/snippets/two-holders', 'web/pages/write/{page.html,main.ts}'))).toEqual(readFrom(root));
});

test('a new lesson is imported by an index with CRLF', () => {
  const copy = crlfCopy('lessons/index.ts', 'lessons/kit/fixtures/template');
  createLesson(copy, 'split-brain', 'Who wins?');
  expect(readFileSync(join(copy, 'lessons/index.ts'), 'utf8')).toContain('./split-brain/lesson.ts');
});
