import { expect, test } from 'vitest';
import { withClosingQuestions } from './closing-questions.ts';
import { columnPartsIn } from './column-text.ts';

const question = 'What if [she wakes up](./two-holders.html)?';
const ending = '::: end: A rule. {#end}\n:::';

function proseIn(...paragraphs: string[]): (string | undefined)[][] {
  return withClosingQuestions(columnPartsIn(['# A title', ...paragraphs].join('\n\n')))
    .filter(({ is }) => is === 'prose')
    .map(({ lines, leadsTo }) => [lines.map(({ text }) => text).join(''), leadsTo]);
}

test('a closing question is set apart from the paragraphs around it', () => {
  expect(proseIn(ending, 'One.', 'Two.', question, 'Three.')).toEqual([
    ['One.Two.', undefined],
    [question, 'two-holders'],
    ['Three.', undefined],
  ]);
});

test.for([
  ['above the ending', [question, ending]],
  ['in an aside', [ending, '### More', question]],
  ['with a second link', [ending, `${question} Or [hangs](./dead-holder.html)?`]],
  ['that is too long for the card', [ending, 'Well. '.repeat(40) + question]],
] as const)('a paragraph %s stays where it is', ([, paragraphs]) => {
  expect(proseIn(...paragraphs)).toEqual([[expect.stringContaining(question), undefined]]);
});
