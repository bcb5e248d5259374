import { describe, expect, test } from 'vitest';
import { meansFor } from '../fixtures/means.ts';
import lesson from '../../two-holders/lesson.ts';
import { storyOf } from './story-of.ts';
import type { RemediesBeat } from './story.ts';

const means = { ...meansFor(lesson), scores: 'as-written 6 0 44\nlong-session 24 0 26\ncorrected 50 0 0' };

const whole = `axis: 30 s
# Who writes?
Find the second writer.

::: They take turns. {#0}
:::
::: ask: Who writes? {#1}
set: silenceMs 0 s
press ana: Freeze Ana for {silenceMs}
set: silenceMs 20 s
One morning it's wrong.
- Only Bo [the lock protects the report]: No: it does not.
- Bo, and Ana over it ✓: After {~ bo-takes-the-lock - ana-freezes}.
- at 1 s before late-write [ana code]: She wakes after {silenceMs}.
:::
::: end: Check the number. {#3}
- as-written [Frozen]: Late.
- corrected: Refused at {~ write-refused}.
:::
`;

/** Compiles one more beat, whose heading is on line 16. */
const beatIn = (text: string) =>
  storyOf(lesson, whole.replace('::: end', `${text.replace(/$/m, ' {#2}')}\n:::\n::: end`), means).beats[2];

test('a question quotes the run of its press, and leaves the numbers of its stops to the reader’s run', () => {
  const { beats, description } = storyOf(lesson, whole, means);
  expect(description).toBe('Find the second writer.');
  expect(beats[1]).toMatchObject({
    choices: [
      { text: 'Only Bo', right: false, reply: 'No: it does not.' },
      { text: 'Bo, and Ana over it', right: true, reply: 'After 10\u00a0s.' },
    ],
    script: {
      knobs: { silenceMs: 0 },
      options: [{ box: 'ana', label: 'Freeze Ana for 20\u00a0s', knobs: { silenceMs: 20_000 } }],
      stops: [{ at: '1 s before late-write', look: ['ana', 'code'], html: 'She wakes after {silenceMs}.' }],
    },
  });
});

test('a beat has the story’s settings unless it has its own', () => {
  expect(beatIn('::: Look.')).toMatchObject({
    panels: ['timeline', 'code'],
    script: { axisMs: 30_000, variant: 'as-written' },
  });
  expect(beatIn('::: Look.\naxis: 9 s\nrun: corrected\nfrom: 1 s after ana-freezes\ntree: ana/lock#1')).toMatchObject({
    script: { axisMs: 9000, variant: 'corrected', fromMs: 3000 },
    tree: 'ana/lock#1',
  });
});

test('a formatter may put an empty line under a heading', () => {
  const formatted = whole.replace(/^(::: .*)$/gm, '$1\n').replace('\n- Only', '\n\n- Only');
  expect(storyOf(lesson, formatted, means)).toEqual(storyOf(lesson, whole, means));
});

test('a run at the end has its own numbers, and its variant’s title unless it is given one', () => {
  const { title } = lesson.variants.find(({ id }) => id === 'corrected')!;
  expect(storyOf(lesson, whole, means).beats[2]).toMatchObject({
    runs: [{ title: 'Frozen' }, { title, note: 'Refused at 22\u00a0s.', script: { axisMs: 30_000 } }],
  });
});

test('the end of a session is an event of ZooKeeper’s, long before its client is told', () => {
  expect(beatIn('::: Look.\n{ana-is-expired} and {ana-is-told}')!.html).toMatch(/^12\u00a0s and 22\.\d\u00a0s/);
});

describe('remedies', () => {
  const text = `::: remedies: Which helps?
- long-session: Too short.
- corrected [A token] ✓: Always.
- corrected/at write-refused: Refused.`;

  test('each is a button that plays against the beat’s own run, and “Show me” picks the winner', () => {
    expect(beatIn(text)).toMatchObject({
      script: {
        ghost: 'as-written',
        shown: { option: 'corrected' },
        options: [{ variant: 'long-session' }, { variant: 'corrected', label: 'A token' }],
      },
    });
  });

  test('a remedy gets its cost only in a beat that names a winner', () => {
    const costIn = (beat: string) => (beatIn(beat) as RemediesBeat).remedies[0]!.cost;
    expect(costIn(text)).toBe(lesson.variants.find(({ id }) => id === 'long-session')!.summary);
    expect(costIn(text.replace(' ✓', ''))).toBeUndefined();
  });

  test('“Show me” keeps the beat’s own fault, whatever else can be chosen', () => {
    const { script } = beatIn(`${text}\nchoose: silenceMs 20 s, 30 s`) as RemediesBeat;
    expect(script.shown).toEqual({ option: 'corrected' });
  });

  test('each has a diff of the stage’s code, or else of its settings', () => {
    const { remedies } = beatIn(text) as RemediesBeat;
    const [settings, code] = remedies.map(({ diff }) => diff.map((line) => (line.sign ?? '') + line.text));
    expect(settings).toEqual(['-Session timeout: 10\u00a0s', '+Session timeout: 40\u00a0s']);
    expect(code).toContain('+  await report.write(text, lock.token);');
    expect(code!.join()).not.toContain('work()');
    expect(new Set(remedies[1]!.diff.map(({ owner }) => owner)).size).toBe(2);
  });

  test.each([
    ['corrected/at', 'careful/at', /:19: unknown press or remedy "careful"/],
    ['corrected/at', 'long-session/at', /:19: "write-refused" never happens in two-holders\/long-session/],
  ])('%j changed to %j is named with its line', (right, wrong, problem) => {
    expect(() => beatIn(text.replace(right, wrong))).toThrow(problem);
  });
});

describe('new case', () => {
  const question = `::: new case: Which line?
It's a cache.
\`\`\`cache.py
key = b'{id}'
- put(key)
\`\`\`
- line 2 ✓: Right.
- else: It's fine.`;

  test('keeps its block as it is, and has a reply to every line', () => {
    expect(beatIn(question)).toMatchObject({
      html: 'It’s a cache.',
      caption: 'cache.py',
      lines: ["key = b'{id}'", '- put(key)'],
      isByLine: true,
      marked: [1],
      choices: [
        { id: 'line-1', reply: 'It’s fine.', right: false },
        { id: 'line-2', right: true },
      ],
    });
  });

  test('a fix stays out of the question, and moves no answer', () => {
    const fixed = `${question.replace('- put(key)', '+ttl = 60\n-put(key)\n+put(key, ttl)')}\n- fix: It expires.`;
    expect(beatIn(fixed)).toMatchObject({
      lines: ["key = b'{id}'", 'put(key)'],
      choices: [{ id: 'line-1' }, { id: 'line-2', right: true }],
      fix: { lines: ["key = b'{id}'", 'ttl = 60', 'put(key, ttl)'], text: 'It expires.' },
    });
    expect(() => beatIn(`${question.replace('- put', 'put')}\n- fix: None.`)).toThrow('that the fix adds');
  });

  test('a line that has moved keeps its id', () => {
    const moved = question.replace('- put(key)', 'log(key) {#log}\nput(key) {#line-2}').replace('line 2', 'line 3');
    expect(beatIn(moved)).toMatchObject({
      lines: ["key = b'{id}'", 'log(key)', 'put(key)'],
      choices: [{ id: 'line-1' }, { id: 'log', right: false }, { id: 'line-2', text: 'Line 3', right: true }],
    });
  });

  test('a reworded choice keeps its id', () => {
    const reworded = question.replace('line 2', 'The write {#the-put}').replace('else', 'The key [keys clash]');
    expect(beatIn(reworded)).toMatchObject({ choices: [{ id: 'the-put', text: 'The write' }, { id: 'the-key' }] });
  });

  test.each([
    ['put(key)', 'put(key) {#line-1}', /:16: two answers have the id "line-1"/],
    ["\n- else: It's fine.", '', /:16: every line needs a reply/],
    ['✓', '[a cache is safe]', /:16: a choice must be right/],
    ['line?', 'line?\nmark: 3', /:17: "mark" takes line numbers from 1 to 2/],
    ['cache.py', '', /:16: "new case" needs a fenced block with a caption/],
  ])('%j changed to %j is named with its line', (right, wrong, problem) => {
    expect(() => beatIn(question.replace(right, wrong))).toThrow(problem);
  });
});

describe('your turn', () => {
  const turn = `::: your turn: Freeze her.
choose: workMs 1 s, 8 s
press ana: Freeze
set: silenceMs 9 s
speed: 2
- Freeze/if two-believe ✗: Both.
- else: Fine.`;

  test('has values, presses and replies', () => {
    expect(beatIn(turn)).toMatchObject({
      script: {
        values: { knob: 'workMs', steps: [{ value: 1000, name: '1\u00a0s' }, { value: 8000 }] },
        options: [{ box: 'ana', knobs: { silenceMs: 9000 } }],
        replies: [{ option: 'Freeze', when: 'two-believe', isAmiss: true }, { when: 'else' }],
      },
    });
  });

  test.each([
    ['workMs', 'calls', /:17: unknown knob "calls"; expected one of: /],
    ['8 s', '80 s', /:17: knob "workMs" takes a whole number from 100 to 20000 \(ms\), not "80000"/],
    ['press ana', 'switch ana', /:18: "switch" belongs below "fault:/],
    ['two-believe', 'three-believe', /:21: unknown condition "three-believe"/],
    ['else', 'otherwise', /:22: "otherwise" is no known item/],
  ])('%j changed to %j is named with its line', (right, wrong, problem) => {
    expect(() => beatIn(turn.replace(right, wrong))).toThrow(problem);
  });
});

test('a claim that nothing checks is named with its line', () => {
  const claims = { 'two-believe': [], 'late-write-taken': ['as-wrote'] };
  const code = "export default {\n  claims: {\n    'two-believe': {},\n    'late-write-taken': {},\n";
  const idle = { ...lesson, story: { ...lesson.story, claims } };
  expect(() => storyOf(idle, whole, { ...means, code })).toThrow(
    /lesson\.ts:3: nothing checks the claim "two-believe": it applies to no variant\n.*lesson\.ts:4: .*"as-wrote"; the variants are: as-written/,
  );
});

test.each([
  ['an unknown event', 'late-write', 'ana-sleeps', /^lessons\/two-holders\/story.md:14: unknown event "ana-sleeps"; /],
  ['an event that never happens', 'late-write', 'write-refused', /:14: "write-refused" never happens in /],
  ['a beat without a heading', 'They take turns.', '', /:5: a beat needs a heading/],
  ['an unknown kind of beat', '::: They', '::: quiz: They', /:5: unknown kind of beat "quiz"; expected one of: /],
  ['a setting of another beat', 'set: silenceMs 0 s', 'mark: 1', /:8: there is no setting "mark:" here/],
  ['text before the first beat', 'axis: 30 s', 'Hello.', /:1: only settings may come before/],
  ['an axis that ends at no time', '30 s', 'soon', /:1: write it as in "axis: 30 s"/],
  ['an unknown number', 'after {silenceMs}', '{pauseMs}', /:14: unknown number "pauseMs"/],
  ['an unknown term', 'wrong.', '[wrong](#term:wrong).', /:11: unknown glossary term "wrong"/],
  ['two right answers', '[the lock protects the report]', '✓', /:7: mark exactly one answer/],
  ['an unexplained choice', ' [the lock protects the report]', '', /:12: "Only Bo" is no known item; an answer is/],
  ['a question without a press', 'press ana: Freeze Ana for {silenceMs}\n', '', /:7: add what an answer sets off/],
])('%s is named with its line', (_, right, wrong, problem) => {
  expect(whole).toContain(right);
  expect(() => storyOf(lesson, whole.replace(right, wrong), means)).toThrow(problem);
});
