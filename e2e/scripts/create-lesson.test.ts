import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createLesson } from './create-lesson.ts';

const root = join(import.meta.dirname, '../..');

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
