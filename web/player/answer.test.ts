import { expect, test } from 'vitest';
import { earlierQuestionsIn } from '../../lessons/kit/story/markdown.ts';
import { readAnswer, replyTo } from './answer.svelte.ts';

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
  expect(readAnswer('not-sure-again', choices, earlier)).toEqual({ chosen: 'Not sure' });
});

test.each([
  [true, 'Right. It stays.'],
  [false, 'No. It stays.'],
])('a reply begins with whether the answer is right: %s', (right, expected) => {
  expect(replyTo({ id: 'yes', text: 'Yes', reply: 'It stays.', right }).reply).toBe(expected);
});
