import { expect, test } from 'vitest';
import { runLazily } from '../../../core/authoring/language/lazy.ts';
import { exampleTexts } from '../../../lessons/extras/example-texts.ts';
import { answerText } from './answer.ts';
import { answerOf, judgeRun } from './answer-of.ts';

const others = [
  'checkout registers /services/checkout\n6 s: kill checkout for 3 s',
  'shop pays the bank, gives up after 2 s\nthe bank takes 2.5 s',
  'ana and bo take /lock with a TTL of 10 s, work 15 s, write the order',
];

test.each([...exampleTexts.map(({ text }) => text), ...others])(
  'the first answer is the whole one: %j',
  async (text) => {
    expect(answerOf(text, judgeRun((await runLazily(text))!))).toEqual(answerText(text).answer);
  },
);

test.each(['ana and bo tke /lock', 'ana takes /lock\nana pays the bank', 'expect a rainy day', ''])(
  'a text with mistakes waits for the corrections: %j',
  async (text) => {
    expect(await runLazily(text)).toBeUndefined();
  },
);
