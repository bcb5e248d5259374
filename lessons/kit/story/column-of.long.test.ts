import { describe, expect, test } from 'vitest';
import lesson from '../../lease/lesson.ts';
import { meansFor } from '../fixtures/means.ts';
import { checkProofs } from '../fixtures/proofs.ts';
import { lessonRuns } from '../fixtures/shared-runs.ts';
import { storyOf } from './story-of.ts';

const means = { ...meansFor(lesson), scores: 'as-written 20 7 23\n' };

const whole = `set: workMs 2.3 s
set: lost 4

# When does a lease end?
A lease has a *time limit*.

OPENING

## One slow reply

::: watch: Ana's grant is slow. {#slow #0 #4}
fault: delay at 0.2 s for 2 s
- at ana-has-the-lease: She has it.
:::

MIDDLE

::: watch: It is slower still. {#slower}
fault: delay at 0.2 s for 3 s
panels: none
:::

## What to take with you

::: end: Count from the request. {#end}
- as-written: Lost
- corrected: Safe
- proof: harm in as-written; not harm in corrected
:::

### How long?

::: watch: A short lease. {#short}
set: termMs 5 s
:::

ASIDE

---
The source waits for 30 s.
`;

const compile = (markdown: string) => storyOf(lesson, markdown, means);

/** @returns the paragraph that stands at this place, with plain spaces. */
function paragraphAt(place: string, text: string): string {
  const { blocks } = compile(whole.replace(place, `«${text}»`)).column;
  return String(JSON.parse(`"${/«(.*)»/.exec(JSON.stringify(blocks))![1]}"`)).replaceAll('\u00a0', ' ');
}

test('a column keeps the order of its text, folds an aside, and lists its ending last among the beats', () => {
  const { column, beats, description } = compile(whole);
  expect([column.heading, description]).toEqual(['When does a lease end?', 'A lease has a time limit.']);
  expect(column.blocks).toMatchObject([
    { is: 'prose' },
    { is: 'chapter', id: 'one-slow-reply' },
    { is: 'beat', id: 'slow' },
    { is: 'prose' },
    { is: 'beat', id: 'slower' },
    { is: 'chapter', text: 'What to take with you' },
    { is: 'beat', id: 'end' },
    { is: 'aside', id: 'how-long', blocks: [{ is: 'beat', id: 'short' }, { is: 'prose' }] },
    { is: 'note' },
  ]);
  expect(beats).toMatchObject([{ was: ['0', '4'] }, { panels: [] }, { id: 'short' }, { kind: 'end' }]);
});

test('a file with a byte order mark and Windows line ends is the same story', () => {
  expect(compile(`\uFEFF${whole.replaceAll('\n', '\r\n')}`)).toEqual(compile(whole));
});

describe('a number in the prose', () => {
  test.for([
    ['OPENING', '{fault-length}', '2 seconds'],
    ['MIDDLE', '{fault-length}', '2 seconds'],
    ['ASIDE', '{termMs}', '5 seconds'],
    ['MIDDLE', '{fault-length in #slower}', '3 seconds'],
    ['MIDDLE', '{lateMs in corrected with fault for 1 s}', '1 second'],
    ['MIDDLE', '{termMs in #short: corrected}', '5 seconds'],
    ['MIDDLE', '{harm of as-written} of fifty', '23 of fifty'],
  ])('at %s, %s is %s', ([place, written, shown]) => {
    expect(paragraphAt(place!, written!)).toBe(shown);
  });

  test.for(['`{ key: 1 s }`', '\n```py\n# wait {x} for 2 s\n## not a chapter\n```\n'])('%j stays code', (code) => {
    expect(paragraphAt('MIDDLE', code)).toBe(code);
  });
});

test.for([
  ['MIDDLE', 'She waits for 2 seconds.', ':16: "2 seconds" is typed'],
  ['MIDDLE', '{termMs in #shrot}', ':16: unknown figure "shrot"; did you mean "short"?'],
  ['MIDDLE', '{trmMs}', ':16: unknown number "trmMs"; did you mean "termMs"?'],
  ['MIDDLE', '## Slower', ':16: a figure or a heading has the id "slower" too'],
  ['MIDDLE', '::: code', ':16: name the figure whose code this is'],
  ['She has it.\n:::', 'She has it.', ':11: close this block with a line ":::"'],
  ['panels: none', 'panels: timelien', ':20: unknown panel "timelien"; did you mean "timeline"?'],
  ['A lease has a *time limit*.\n', '', ':4: describe the lesson on the line under its title'],
])('with %j as %j, the author reads the line and the reason', ([right, wrong, problem]) => {
  expect(() => compile(whole.replace(right!, wrong!))).toThrow(`lessons/lease/story.md${problem}`);
});

test('a proof under a paragraph is run under the settings of the figure above it', () => {
  const withProof = (proof: string) => whole.replace('MIDDLE', `<!-- proof: ${proof} -->`);
  expect(() => checkProofs(lessonRuns(lesson), withProof('not harm in as-written; not harm in corrected'))).toThrow(
    ':16: "not harm in as-written" is false',
  );
});
