import { expect, test } from 'vitest';
import { wordsOf } from '../../text/verdict.ts';
import { breaking, type JudgedSearch } from './search-faults.ts';

/** @returns what the search knows after so many runs. */
function searched(lines: string, runs: number): JudgedSearch {
  const steps = breaking(lines.replaceAll(' | ', '\n'));
  for (;;) {
    const { value, done } = steps.next();
    if (done || value.runs >= runs) return value!;
  }
}

const fenced = 'ana and bo take /lock, work 1 s, write the report | the report checks tokens';

test('a search that is stopped names only the kinds of fault that it has run', () => {
  const { kinds, notes } = searched(`${fenced} | expect no late write`, 2);
  expect(kinds).toEqual(['drop']);
  expect(notes).toContain('Not tried: late messages, partitions, freezes and restarts.');
});

test('a search names what the lock did for the text', () => {
  expect(searched(`${fenced} | expect no late write`, 25).notes!.join(' ')).toContain('In some runs, the lock');
});

test.each([
  [`${fenced} | expect no late write`, 'The search was stopped'],
  [`${fenced} | 60 s: kill ana | expect no late write`, 'Line 3: The fault at 60 s hits nothing'],
  ['ana and bo stand for leader', 'Nothing is written, so no fault can do harm.'],
  ['web calls api | 60 s: kill api for 1 s | expect web succeeds', 'The search couldn’t judge'],
  ['ana takes /lock, works 1 s, writes the report | expect no late write', 'never at risk: only Ana takes part'],
])('a search that finds nothing in “%s” says “%s”', (text, words) => {
  const { verdict } = searched(text, 25);
  expect([verdict.status, wordsOf(verdict)]).toEqual(['unknown', expect.stringContaining(words)]);
});

const keyed = 'shop pays the bank, gives up after 2 s, tries 3 times, uses a key | expect at most 1 charge';

test('a correct text holds once its search has ended', { tags: 'nightly' }, () => {
  expect(searched(keyed, Infinity).verdict).toMatchObject({ status: 'holds' });
});

test('a search whose budget leaves single faults untried is not tested', () => {
  const steps = breaking(keyed.replace(' | ', '\n'), [], 1e-5);
  let step = steps.next();
  while (!step.done) step = steps.next();
  expect(step.value!.verdict).toMatchObject({
    gaps: expect.arrayContaining([expect.objectContaining({ code: 'budget' })]),
  });
});
