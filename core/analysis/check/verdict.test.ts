import { expect, test } from 'vitest';
import { story } from './fixtures/story.ts';
import { all, type Check, type Finding } from './verdict.ts';

const says =
  (verdict: Finding['verdict']): Check =>
  () => ({ verdict, why: verdict });
const [holds, unknown, broken] = [says('holds'), says('unknown'), says('broken')];

test.each<[[Check, ...Check[]], string]>([
  [[holds, holds], 'holds'],
  [[holds, unknown], 'unknown'],
  [[holds, unknown, broken], 'broken'],
])('several checks hold together, and what is broken speaks first', (checks, verdict) => {
  expect(all(...checks)(story([])).why).toBe(verdict);
});
