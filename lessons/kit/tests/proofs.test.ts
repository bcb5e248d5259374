import { expect, test } from 'vitest';
import twoHolders from '../../two-holders/lesson.ts';
import { checkProofs } from '../fixtures/proofs.ts';

const blame = '- proof of the blamed line: harm in as-written; not harm in corrected';
const freeze = 'fault: freeze at 2 s for 20 s';

/** The items of the first beat begin on line 4. */
function problemsIn(items: string, ending = blame) {
  const story = `set: silenceMs 0 s\n## A freeze {#0}\n${freeze}\n${items}\n\n## end: Use a token. {#1}\n${freeze}\n- corrected [Token]: Fine\n${ending}`;
  try {
    checkProofs(twoHolders, story);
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

test.each([
  ['- rule: A token works.', 'states a rule'],
  ['- at 2 s: It fails because she is frozen.', 'says "because"'],
])('%s needs a proof', (item, reason) => {
  expect(problemsIn(item)).toEqual([expect.stringContaining(`2: this beat ${reason}`)]);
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
  expect(problemsIn('', proof)).toEqual([expect.stringContaining(problem)]);
});
