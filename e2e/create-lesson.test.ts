import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { meansFor } from '../lessons/kit/fixtures/means.ts';
import template from '../lessons/kit/fixtures/template/lesson.ts';
import { storyOf } from '../lessons/kit/story/story-of.ts';
import { createLesson } from './create-lesson.ts';

const root = join(import.meta.dirname, '..');

test('the template’s story builds', () => {
  const read = (file: string) => readFileSync(join(root, 'lessons/kit/fixtures/template', file), 'utf8');
  const { beats } = storyOf(template, read('story.md'), { ...meansFor(template), code: read('lesson.ts') });
  expect(beats.map(({ kind }) => kind)).toEqual(['watch', 'ask', 'watch', 'remedies', 'new-case', 'end']);
});

test.each([
  ['', '', /^Invalid id "".*$/],
  ['Did It', 'Why?', /^Invalid id "Did It".*$/],
  ['two-holders', 'Why?', /^lessons\/two-holders already exists$/],
  ['kit', 'Why?', /^lessons\/kit already exists$/],
  ['explore', 'Why?', /^The site already has a page explore.html$/],
  ['fresh', 'A statement.', /^The question must be.*$/],
  ['fresh', 'Is {this} a value?', /^The question must be.*$/],
])('refuses %j %j in one line', (id, question, message) => {
  expect(() => createLesson(root, id, question)).toThrow(message);
});
