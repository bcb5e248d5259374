import { expect, test } from 'vitest';
import { breaking, type Broken } from './search-faults.ts';

/** @returns what the search knows after so many runs. */
function searched(lines: string, runs: number): Broken {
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

test.each([
  [`${fenced} | expect no late write`, 'In some runs, the lock'],
  [`${fenced} | 60 s: kill ana | expect no late write`, 'Line 3 is not tested. The fault at 60 s hits nothing'],
  ['ana and bo stand for leader', 'no fault can do harm. Add a line such as “expect no false leader”.'],
  ['web calls api | 60 s: kill api for 1 s | expect web succeeds', 'It couldn’t judge'],
])('a search that finds nothing in “%s” says “%s”', (text, note) => {
  const { harm, notes = [] } = searched(text, 25);
  expect([harm, notes.join(' ')]).toEqual([undefined, expect.stringContaining(note)]);
});
