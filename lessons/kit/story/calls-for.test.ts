import { expect, test } from 'vitest';
import { runOf } from '../fixtures/means.ts';
import { variantOf } from '../model.ts';
import { verdicts } from '../run.ts';
import { callsFor } from './calls-for.ts';
import lesson from '../../retry-storm/lesson.ts';

test('a question sets off as many calls as the claims have counted, and as many of them for nobody', () => {
  for (const variant of ['as-written', 'agent']) {
    const run = runOf(lesson, variant);
    const calls = callsFor('ana/asker#1', run).filter(({ from }) => from === 'library');
    const measured = verdicts(variantOf(lesson, variant), run).map((claim) => claim.measured);
    expect([calls.length, calls.filter(({ isForNobody }) => isForNobody).length]).toEqual([...measured, 0].slice(0, 2));
  }
});

test('a question is not taken for another one that begins like it', () => {
  const run = runOf(lesson, 'crowd');
  const first = callsFor('users/client#1', run).map(({ id }) => id);
  expect(first).toContain('users/client#1.1');
  expect(first).not.toContain('users/client#10');
  expect(() => callsFor('bo/asker#1', run)).toThrow('nobody asks "bo/asker#1"');
});
