import { expect, test } from 'vitest';
import { answerText, prepareFor } from '../answer.ts';
import { mistakesIn } from './mistakes.ts';

const first = 'ana and bo take /lock, work 4.5 s, write the report';
const mistakesOf = (text: string) => mistakesIn(text, answerText(text).answer.diagnostics);

test.each([
  ['2 s: freeze ana for 20 s', 'freeze'],
  ['expect a rainy day', 'a rainy day'],
  ['  it rains (a lot)  ', 'it rains (a lot)'],
])('%j is underlined at %j', (line, words) => {
  const text = `${first}\n\n${line}`;
  expect(mistakesOf(text).map(({ line, from, to }) => [line, text.slice(from, to)])).toEqual([[3, words]]);
});

test('a correction changes only its own line', () => {
  const [mistake] = mistakesOf(`${first}\n2 s: freeze ana for 20 s\n3 s: freeze bo for 2 s`);
  expect(mistake.correction.text).toBe(`${first}\n2 s: pause ana for 20 s\n3 s: freeze bo for 2 s`);
});

test('a pasted configuration has no wrong words', async () => {
  await prepareFor('slidingWindowSize: 10');
  expect(mistakesOf('slidingWindowSize: 10')).toEqual([]);
});
