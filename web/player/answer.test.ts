import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { beatsIn, earlierQuestionsIn } from '../../lessons/kit/story/markdown.ts';
import { answerIn, scriptItemIn } from '../../lessons/kit/story/script-items.ts';
import { idOfAnswer, notSure, readAnswer } from './answer.svelte.ts';

const choices = [{ id: 'only-bo', text: 'Bo alone' }];
const earlier = earlierQuestionsIn(`## ask: Who's first? {#1}
- Ana's [order is fair]: No.
- Cleo, of course {#cleo} ✓: Right.

## ask: Who's last? {#1}
- Dan ✓: Right.
`);

test.each([
  [null, null],
  ['only-bo', 'Bo alone'],
  ['Only Bo', 'Bo alone'],
  ['Not sure', 'Not sure'],
  ['nobody', null],
])('the stored answer %s reads as %s', (text, chosen) => {
  expect(readAnswer(text, choices)).toEqual({ chosen });
});

test.each([
  ['Ana’s', 'Ana’s'],
  ['cleo', 'Cleo, of course'],
  ['Not sure', 'Not sure'],
])('the answer %s to an earlier question stays with that question', (text, chosen) => {
  expect(readAnswer(text, choices, earlier)).toEqual({ chosen: null, earlier: { question: 'Who’s first?', chosen } });
});

test('each earlier question keeps its own answers', () => {
  expect(readAnswer('dan', choices, earlier).earlier).toEqual({ question: 'Who’s last?', chosen: 'Dan' });
});

test('an answer to today’s question is not taken for an earlier one', () => {
  expect(readAnswer('only-bo', choices, earlier)).toEqual({ chosen: 'Bo alone' });
  expect(readAnswer('not-sure-3', choices, earlier)).toEqual({ chosen: 'Not sure' });
});

test('“Not sure” from a release that didn’t number its questions is certain only if the lesson has had two', () => {
  expect(readAnswer('not-sure-again', choices, earlier.slice(0, 1))).toEqual({ chosen: 'Not sure' });
  expect(readAnswer('not-sure-again', choices, earlier)).toEqual({
    chosen: null,
    earlier: { question: 'Who’s last?', chosen: 'Not sure', isAmbiguous: true },
  });
});

const retold = readdirSync('lessons').filter((id) => existsSync(`lessons/${id}/earlier/question.md`));

test.each(retold)('every answer to every question of %s stays with its question', (id) => {
  const { heading, items } = beatsIn(readFileSync(`lessons/${id}/story.md`, 'utf8')).find(
    ({ kind }) => kind === 'ask',
  )!;
  const editions = [
    ...earlierQuestionsIn(readFileSync(`lessons/${id}/earlier/question.md`, 'utf8')),
    { heading, choices: items.filter(({ key }) => !scriptItemIn(key, '')).map((item) => answerIn(item, '')) },
    { heading: 'A future question?', choices: [] },
  ];
  const readIn = (at: number, stored: string) => readAnswer(stored, editions[at].choices, editions.slice(0, at));
  for (const [at, edition] of editions.entries())
    for (const chosen of [notSure, ...edition.choices.map(({ text }) => text)]) {
      const stored = idOfAnswer(chosen, edition.choices, editions.slice(0, at));
      expect(readIn(at, stored).chosen).toBe(chosen);
      for (let later = at + 1; later < editions.length; later++)
        expect(readIn(later, stored).earlier).toEqual({ question: edition.heading, chosen });
    }
});
