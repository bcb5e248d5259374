import { describe, expect, test } from 'vitest';
import twoHolders from '../../two-holders/lesson.ts';
import { figureTextOf } from '../element/figure-text.ts';
import { figureTries, luckProblems } from '../fixtures/figure-replies.ts';
import { checkFigureProofs, checkProofs, ruleProblems } from '../fixtures/proofs.ts';
import { lessonRuns } from '../fixtures/shared-runs.ts';

const runs = lessonRuns(twoHolders);
const blame = '- proof of the blamed line: harm in as-written; not harm in corrected';
const freeze = 'fault: freeze at 2 s for 20 s';

/** The items of the first beat begin on line 4. */
function problemsIn(items: string, ending = blame) {
  const story = `set: silenceMs 0 s\n::: A freeze {#0}\n${freeze}\n${items}\n:::\n::: end: Use a token. {#1}\n${freeze}\n- corrected [Token]: Fine\n${ending}\n:::`;
  try {
    checkProofs(runs, story);
    return [];
  } catch (error) {
    return (error as Error).message.replaceAll('lessons/two-holders/story.md:', '').split('\n');
  }
}

test.each([
  'harm in as-written; not harm in as-written with no fault',
  'harm in as-written with seed 3; not harm in as-written with fault at 2 s for 3 s and seed 3',
  'harm in 50 of fifty seeds of as-written',
  'harm in 0 of the fifty runs of corrected',
  '{ana-wakes-up - ana-freezes} grows in as-written with fault for 5 s, 10 s, 20 s',
  '{bo-takes-the-lock} stays in as-written with fault for 15 s, 20 s, 25 s',
])('a true proof passes: %s', (proof) => {
  expect(problemsIn(`- proof: ${proof}`)).toEqual([]);
});

test.each([
  ['harm in as-written; not harm in careful', '"not harm in careful" is false: the run shows the opposite'],
  ['harm in 0 to 5 of fifty seeds of as-written', 'is false: the count is 50'],
  ['{bo-takes-the-lock} grows in as-written with fault for 15 s, 20 s, 25 s', 'is false: the values are 120'],
  ['harm in as-written', 'a proof compares runs'],
  ['harm in as-written; not harm in corected', 'did you mean "corrected"?'],
  ['harm in as-written; not hram in corrected', 'did you mean "harm"?'],
  ['harm in as-written; not harm in as-written with fault soon', 'as in "fault at 2 s for 20 s"'],
  ['{bo-takes-the-lock} grows in as-written with fault for 15 s, 20 s', 'three values or more'],
])('a false or malformed proof is reported at its line: %s', (proof, problem) => {
  expect(problemsIn(`- proof: ${proof}`)).toEqual([expect.stringMatching(/^4: /)]);
  expect(problemsIn(`- proof: ${proof}`)[0]).toContain(problem);
});

test('a sentence that says “because” needs a proof', () => {
  const problems = problemsIn('- at 2 s: It fails because she is frozen.');
  expect(problems).toContainEqual(expect.stringContaining('4: "because" needs a proof'));
});

test('the ending and the blamed line each need a proof', () => {
  expect(problemsIn('', '')).toEqual([
    expect.stringContaining('6: this beat states a rule'),
    expect.stringContaining('6: the stage blames a line'),
  ]);
});

test.each([
  ['not harm in long-session', 'blame another line'],
  ['not harm in corrected with no fault', 'give both runs the same settings'],
])('a blamed line is not proved by "%s"', (clause, problem) => {
  const proof = `- proof of the blamed line: harm in as-written; ${clause}`;
  expect(problemsIn('', proof)[0]).toContain(problem);
});

describe('in a column', () => {
  /** The text begins on line 8, under a figure that has no proof. */
  const columnWith = (text: string): string =>
    `set: silenceMs 0 s\n# Title\nSummary.\n\n::: Watch. {#freeze #0}\n${freeze}\n:::\n${text}\n\n::: end: Use a token. {#end #1}\n${freeze}\n- corrected [Token]: Fine\n${blame}\n:::`;
  const check = (text: string) => () => checkProofs(runs, columnWith(text));

  test.each(['because', 'Only', 'unless', 'never', 'always'])(
    '“%s” needs a proof in the figure that it quotes',
    (word) => {
      expect(check(`${word} she froze.`)).toThrow(`story.md:8: "${word}" needs a proof in #freeze`);
      expect(
        check(`${word} she froze.\n<!-- proof: harm in as-written; not harm in as-written with no fault -->`),
      ).not.toThrow();
    },
  );

  test('the runs of a proof differ in one thing at a time', () => {
    const clauses = 'harm in as-written; not harm in corrected with no fault';
    expect(check(`<!-- proof: ${clauses} -->`)).toThrow(/story.md:8: .* differ in the variant and the fault;/);
    expect(check(`<!-- proof: ${clauses}; not harm in corrected -->`)).not.toThrow();
  });

  test('a review rule names a figure with a proof, also by the id of a slide that it replaced', () => {
    const problemsOf = (figure: string, proof?: string) =>
      ruleProblems(runs, columnWith(''), { figure, ...(proof && { proof }) });
    expect([problemsOf('end'), problemsOf('1')]).toEqual([[], []]);
    expect(problemsOf('freeze')).toEqual([expect.stringContaining('a figure that has a proof')]);
    expect(problemsOf('end', 'harm in as-written; not harm in careful')).toEqual([expect.stringContaining('is false')]);
  });
});

describe('in figure.md', () => {
  test('a false proof is reported at its line', () => {
    const figure = '## Proofs\n- proof: harm in as-written; not harm in careful';
    expect(() => checkFigureProofs(runs, figure)).toThrow('figure.md:2: "not harm in careful" is false');
  });

  test('a reply must credit luck where the judge does', () => {
    const figure = `## Stops\n- 1 [0 s]: Watch.\n## Handle\n- drag: silenceMs from 9 s to 10 s\n## Replies\n- else: No harm done.`;
    const tries = figureTries(twoHolders, figureTextOf(twoHolders, '', figure), runs.simulate);
    expect(luckProblems(tries).at(-1)).toMatch(/^at silenceMs 10\ss, .* the judge says "Lucky: /);
  });
});
