import { expect, test } from 'vitest';
import retries from '../../how-retries-work/primer.ts';
import { liveBeatsIn } from './live-beats.ts';

const parse = (lines: string[], primer = retries) =>
  liveBeatsIn(primer, lines.join('\n'), { html: String, lessons: ['lease'] });
const start = ['## A call {#call}', 'Ana calls.', '- goal answered: Call.'];

test('a beat has its code, its goals with their misses, and a question at its place', () => {
  const [beat] = parse([
    ...start.toSpliced(2, 0, '```python', 'old()', '+new()', '```'),
    '- ask: Again?',
    '- answer Yes ✓: It does.',
    '- answer No [once is enough]: It isn’t.',
    '- goal failed: Fail.',
    '- miss gave-up: Too late.',
    '- bad: It took {tookMs}.',
  ]);
  expect(beat).toMatchObject({
    code: [{ isNew: false }, { text: 'new()', isNew: true }],
    goals: [{ misses: [] }, { when: 'failed', misses: [{ when: 'gave-up' }] }],
    ask: {
      after: 1,
      answers: [
        { text: 'Yes', isRight: true },
        { text: 'No', isRight: false },
      ],
    },
    replies: [{ tone: 'bad', quotes: ['tookMs'] }],
  });
});

test('a heading lists the former ids of its beat', () => {
  expect(parse(['## A call {#call #retry #storm}'])).toMatchObject([{ id: 'call', was: ['retry', 'storm'] }]);
});

test.each([
  ['- goal answerd: Call.', '4: unknown condition "answerd"; did you mean "answered"?'],
  ['- good: {tokMs}', '4: unknown number "tokMs"'],
  ['- good: {ghost/calls}', '4: unknown number "ghost/calls"'],
  ['- good: [a](#term:nothing)', '4: the glossary has no term "nothing"'],
  ['- good: [a](#blue)', '4: unknown mark "blue"'],
  ['- lesson leese: More', '4: unknown lesson "leese"'],
  ['- answer Yes ✓: Yes.', '4: an answer follows "- ask:"'],
  ['- gaol failed: Fail.', '4: unknown item "gaol"'],
  ['- good failed: Done.', '1: a beat with goals needs a last reply'],
  ['- ask: Why?', '1: a question needs a goal after it'],
  ['## Again {#call}', '4: two beats have the id "call"'],
  ['## Again {#retry #call}', '4: two beats have the id "call"'],
  ['## Again {#retry #again}', '4: unknown beat "again"'],
  ['## Again', '4: a heading ends with its id'],
])('%s is reported with its file and line', (line, problem) => {
  expect(() => parse([...start, line])).toThrow(`lessons/how-retries-work/story.md:${problem}`);
});

test('“Show me” may press only the controls that its beat has', () => {
  const beats = { call: { ...retries.beats.call, showMe: { answered: ['traffic'] } } };
  expect(() => parse(start, { ...retries, beats })).toThrow('story.md:1: unknown control in primer.ts: "traffic"');
});
