import { expect, test } from 'vitest';
import retries from '../../how-retries-work/primer.ts';
import { BeatPlay } from '../source/open/beat-play.ts';
import { playGoals } from '../source/open/show-me.ts';
import { liveStoryOf, withFigureWords } from './live-beats.ts';
import { liveColumnOf } from './live-column.ts';

const ending = [':::', '::: end: Retry with care. {#end}', '```js', 'retry()', '```', ':::'];
const storyOf = (lines: string[]): string => [...lines, ...ending].join('\n');
const parse = (lines: string[], primer = retries) => liveStoryOf(primer, storyOf(lines), { html: String });
const start = ['::: your turn: A call {#call}', '', '- goal answered: Call.'];

test('a beat has its goals with their misses, and a question at its place', () => {
  const [beat] = parse([
    ...start,
    '- ask: Again?',
    '- Yes ✓: It does.',
    '- No [once is enough]: It isn’t.',
    '- goal failed: Fail.',
    '- miss gave-up: Too late.',
    '- else ✗: It took {tookMs}.',
  ]).beats;
  expect(beat).toMatchObject({
    goals: [{ misses: [] }, { when: 'failed', misses: [{ when: 'gave-up' }] }],
    ask: {
      after: 1,
      choices: [
        { text: 'Yes', right: true },
        { text: 'No', right: false },
      ],
    },
    replies: [{ tone: 'bad', quotes: ['tookMs'] }],
  });
});

test('a figure marks what its code adds to that of the figures above it', () => {
  const figures = ['storm', 'call', 'backoff', 'waves'].flatMap((id) => [`::: A figure {#${id}}`, ':::']);
  const added = parse(figures.slice(0, -1)).beats.map(({ code }) =>
    code.flatMap(({ text, isNew }) => (isNew ? text.trim() : [])),
  );
  const backoff = ['let waitMs = 1000;', 'await sleep(waitMs);', 'waitMs = Math.min(2 * waitMs, 16_000);'];
  expect(added).toEqual([[], [], backoff, []]);
});

test('the ending has the code to copy, and is not among the beats that play', () => {
  expect(parse(['::: A call {#call}'])).toMatchObject({
    beats: [{ id: 'call' }],
    ending: { id: 'end', heading: 'Retry with care.' },
    code: 'retry()',
  });
});

test('a heading lists the former ids of its beat', () => {
  expect(parse(['::: A call {#call #retry #storm}']).beats).toMatchObject([{ id: 'call', was: ['retry', 'storm'] }]);
});

const twoFigures = [...start, '- else: {tookMs}', ':::', '::: Retry {#retry}'];

test('an embedded figure has the words of figure.md, which has to list every beat', () => {
  const embed = (markdown: string) => withFigureWords(retries, parse(twoFigures).beats, markdown, { html: String });
  expect(embed('## Try again. {#retry}\nAna retries.\n## One call {#call}')).toMatchObject([
    { id: 'retry', heading: 'Try again.', html: 'Ana retries.', snippet: undefined },
    { id: 'call', heading: 'One call', goals: [{ when: 'answered' }], snippet: 'retry()' },
  ]);
  expect(() => embed('## One call {#call}')).toThrow('figure.md:1: add the words of "## HEADING {#retry}"');
});

const columnWith = (prose: string) =>
  liveColumnOf(retries, storyOf(['# Retries', 'Why retry?', '', prose, ...twoFigures]), String).column;

test('a paragraph quotes the number with which “Show me” ends', () => {
  const play = new BeatPlay(retries, parse(twoFigures).beats[0]!, { isDrawn: false });
  playGoals(play);
  const took = play.progress.reply!.html.replace(/s$/, 'seconds');
  expect(took).toMatch(/^\d/);
  expect(columnWith('{tookMs}, {tookMs in #call}').blocks[0]).toEqual({ is: 'prose', html: `\n${took}, ${took}` });
});

test.each([
  ['It takes 3 s.', '"3 s" is typed'],
  ['{tokMs}', 'unknown number "tokMs"'],
  ['{tookMs in #cal}', 'unknown figure "cal"'],
  ['<!-- proof: harm in call -->', `"proof" needs a lesson's finished run`],
  ['::: code {#call}', 'this block needs a lesson’s finished run'],
])('%s is reported between the figures', (prose, problem) => {
  expect(() => columnWith(prose)).toThrow(`story.md:4: ${problem}`);
});

test.each([
  ['- goal answerd: Call.', '4: unknown condition "answerd"; did you mean "answered"?'],
  ['- else ✓: {tokMs}', '4: unknown number "tokMs"'],
  ['- else ✓: {ghost/calls}', '4: unknown number "ghost/calls"'],
  ['- else ✓: [a](#term:nothing)', '4: unknown glossary term "nothing"'],
  ['- else ✓: [a](#blue)', '4: unknown mark "blue"'],
  ['- Yes ✓: Yes.', '4: "Yes ✓" is no known item'],
  ['- gaol failed: Fail.', '4: "gaol failed" is no known item'],
  ['- if failed ✓: Done.', '1: a beat with goals needs a last reply'],
  ['- ask: Why?', '1: a question needs a goal after it'],
  [':::\n::: Again {#call}', '5: line 1 already has the id "call"'],
  [':::\n::: Again {#retry #call}', '5: line 1 already has the id "call"'],
  [':::\n::: Again {#retry #again}', '5: unknown beat "again"'],
  [':::\n::: Again', '5: end this heading with an unused id'],
  ['- at 2 s: Look.', `4: "at 2 s" needs a lesson's finished run`],
  ['- else [Fine]: Done.', '4: a primer keeps no tries'],
  ['- goal failed [2 s]: Fail.', '4: remove the brackets'],
  ['```js\ncall();\n```', '1: move this figure’s code into a file'],
  ['speed: 2', '4: only a lesson has "speed:"'],
  [':::\n::: remedies: Which? {#retry}', '5: only a lesson has "::: remedies:"'],
])('%s is reported with its file and line', (line, problem) => {
  expect(() => parse([...start, line])).toThrow(`lessons/how-retries-work/story.md:${problem}`);
});

test('“Show me” may press only the controls that its beat has', () => {
  const beats = { call: { ...retries.beats.call, showMe: { answered: ['traffic'] } } };
  expect(() => parse(start, { ...retries, beats })).toThrow('story.md:1: unknown control in primer.ts: "traffic"');
});
