import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { meansFor, runOf } from './fixtures/means.ts';
import { verdicts } from './run.ts';
import { begun, listed, newLesson } from './new-lesson.ts';
import type { Lesson } from './lesson.ts';
import { storyOf } from './story/story-of.ts';

const asked = { id: 'did-it-happen', question: 'The payment call timed out. Did it happen?' };
const index = readFileSync(new URL('../index.ts', import.meta.url), 'utf8');

/** The lesson that the text makes, from anywhere. */
async function loaded(text: string): Promise<Lesson> {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-lesson-'));
  try {
    const file = join(folder, 'lesson.ts');
    const there = text.replaceAll("'../../../", `'${join(import.meta.dirname, '../..')}/`);
    writeFileSync(file, there.replaceAll("'../../", `'${import.meta.dirname}/`));
    return ((await import(/* @vite-ignore */ file)) as { default: Lesson }).default;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test('its two files make a story, and its claims hold under fifty seeds', async () => {
  const files = newLesson(asked);
  const lesson = await loaded(files['lesson.ts']);
  expect(storyOf(lesson, files['story.md'], meansFor(lesson)).beats.map(({ kind }) => kind)).toEqual([
    'ask',
    'watch',
    'remedies',
    'end',
  ]);
  const seeds = Array.from({ length: 50 }, (_, at) => at + 1);
  const found = lesson.variants.flatMap((variant) =>
    seeds.flatMap((seed) => verdicts(variant, runOf(lesson, variant.id, seed))),
  );
  expect(found).toHaveLength(100);
  expect(found.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
}, 60_000);

test('it is put on the list, after the others', () => {
  const list = listed(index, asked);
  expect(list).toContain("import didItHappen from './did-it-happen/lesson.ts';\n");
  expect(list).toMatch(/,\n {2}didItHappen,\n\];\n$/);
});

test('a quotation mark in the question does no harm', () => {
  const { question } = { ...asked, question: "Who doesn’t, and who doesn't?" };
  expect(newLesson({ ...asked, question })['lesson.ts']).toContain("'Who doesn’t, and who doesn\\'t?'");
});

describe('what cannot be begun is said in one line', () => {
  test.each([
    [[], /"" is no id/],
    [['Did It', 'Why?'], /"Did It" is no id/],
    [['two-holders', 'Why?'], /already/],
    [['fresh', 'A statement.'], /is no question/],
  ])('%j', (words, problem) => {
    expect(() => begun(words, ['two-holders'])).toThrow(problem);
    expect(() => begun(words, ['two-holders'])).not.toThrow(/\n/);
  });
});
