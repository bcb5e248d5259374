import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lessons } from '../../index.ts';
import { primers } from '../../primers.ts';
import { isReleased } from '../fixtures/released.ts';
import { columnPartsIn } from '../story/column-text.ts';
import { earlierQuestionsIn, beatsIn, type BeatText, choiceIn, idOfChoice, type Item } from '../story/markdown.ts';
import { scriptItemIn } from '../story/script-items.ts';

const textOf = (lesson: string): string => readFileSync(new URL(`../../${lesson}/story.md`, import.meta.url), 'utf8');
const beatsOf = (lesson: string): BeatText[] => beatsIn(textOf(lesson));
const released = lessons.map(({ id }) => id).filter(isReleased);

function beatOf(lesson: string, kind: BeatText['kind']): BeatText | undefined {
  return beatsOf(lesson).find((beat) => beat.kind === kind);
}

const isChoice = (item: Item) => !scriptItemIn(item.key, '');
const isTicked = ({ key }: { key: string }) => key.endsWith('✓');

test('no place has more than half of the right answers, counted from the top or from the bottom', () => {
  const asked = lessons
    .filter(({ id }) => isReleased(id))
    .flatMap(({ id }) => beatOf(id, 'ask') ?? [])
    .map(({ items }) => items.filter(isChoice));
  for (const lists of [asked, asked.map((items) => items.toReversed())]) {
    const places = lists.map((items) => items.findIndex(isTicked));
    const counts = places.map((place) => places.filter((other) => other === place).length);
    expect(Math.max(...counts), places.join(' ')).toBeLessThanOrEqual(asked.length / 2);
  }
});

test('the remedy that a lesson ends on is listed last in at most half of the lists', () => {
  const idsIn = ({ items }: BeatText) =>
    items.filter((item) => isChoice(item) && !/^\S+\//.test(item.key)).map(({ key }) => key.split(' ')[0]);
  const areLast = lessons.flatMap(({ id }) => {
    const fix = idsIn(beatOf(id, 'end')!).at(-1);
    const lists = beatsOf(id)
      .filter(({ kind }) => kind === 'remedies')
      .map(idsIn);
    return lists.filter((ids) => ids.length > 1 && ids.includes(fix)).map((ids) => ids.at(-1) === fix);
  });
  expect(areLast.length).toBeGreaterThan(20);
  expect(areLast.filter(Boolean).length).toBeLessThanOrEqual(areLast.length / 2);
});

test.each(released)(
  '%s opens on an incident, has a question and a new case, and names its sources only in its closing note',
  (id) => {
    const parts = columnPartsIn(textOf(id)).filter(({ is }) => !['settings', 'remark'].includes(is));
    expect(parts.slice(0, 3).map(({ is }) => is)).toEqual(['title', 'prose', 'incident']);
    expect(beatsOf(id).map(({ kind }) => kind)).toEqual(expect.arrayContaining(['ask', 'new case']));
    expect(parts.at(-1)!.is).toBe('note');
    expect(JSON.stringify(parts.slice(0, -1))).not.toMatch(/\bthe article\b/i);
  },
);

describe.each([...lessons, ...primers].map(({ id }) => id))('%s', (id) => {
  test('no count over the fifty runs is typed, since it would outlive its score', () => {
    expect(JSON.stringify(beatsOf(id))).not.toMatch(/(of|all)\s(50|fifty)\s(random|runs)/i);
  });

  const earlier = new URL(`../../${id}/earlier/question.md`, import.meta.url);
  if (existsSync(earlier))
    test('keeps the answers to its earlier question apart from today’s', () => {
      const before = earlierQuestionsIn(readFileSync(earlier, 'utf8')).flatMap(({ choices }) =>
        choices.map((choice) => choice.id),
      );
      const today = beatOf(id, 'ask')!
        .items.filter(isChoice)
        .map(({ key }) => choiceIn(key));
      expect(today.filter((choice) => before.includes(choice.id ?? idOfChoice(choice.answer ?? '')))).toEqual([]);
    });
});

test('a reply that credits luck is not shown as a success', () => {
  const replies = lessons
    .flatMap(({ id }) => beatsOf(id))
    .flatMap(({ items }) => items)
    .filter(({ key }) => /^(?:[^/]+\/)?(?:if|else)\b/.test(key));
  expect(replies.filter(({ key, text }) => /\blucky?\b/i.test(`${key} ${text}`) && !key.includes('✗'))).toEqual([]);
});
