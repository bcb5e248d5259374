import { expect, test } from 'vitest';
import { earlierQuestionIn } from '../../../lessons/kit/story/markdown.ts';
import { readAnswer, withNo } from './answer.svelte.ts';

const choices = [{ id: 'only-bo', text: 'Bo alone' }];
const earlier = earlierQuestionIn(`## ask: Who's first? {#1}
- Ana's [order is fair]: No.
- Cleo, of course {#cleo} ✓: Right.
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

test('an answer to today’s question is not taken for an earlier one', () => {
  expect(readAnswer('only-bo', choices, earlier)).toEqual({ chosen: 'Bo alone' });
  expect(readAnswer('not-sure-again', choices, earlier)).toEqual({ chosen: 'Not sure' });
});

test.each([
  ['Nobody tells her.', 'No. Nobody tells her.'],
  ['No message comes.', 'No. No message comes.'],
  ['No: it stays.', 'No: it stays.'],
])('the reply to a wrong answer says no exactly once: %s', (reply, expected) => {
  expect(withNo(reply)).toBe(expected);
});
