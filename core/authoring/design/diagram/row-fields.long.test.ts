import { expect, test } from 'vitest';
import { designOf } from '../fixtures/design-of.ts';
import { designSequence } from './design-sequence.ts';
import { rowFields } from './row-fields.ts';

/** Each row with the fields after it. A changed one ends in `!`. */
async function stepsOf(code: string): Promise<string[]> {
  const runs = (await designOf(code)).cases.map((source) => ({ source, run: source.asWritten }));
  const sequence = designSequence(runs.map(({ run }) => run));
  return rowFields(sequence, runs).map((columns, index) => {
    const texts = columns.flatMap(({ name, fields }) =>
      fields.map(({ text, isChanged }) => `${name}.${text}${isChanged ? '!' : ''}`),
    );
    return `${sequence.rows[index]!.text}: ${texts.join(', ')}`;
  });
}

test('a request shows its effect on its own receiver only, and a crash resets memory', async () => {
  expect(
    await stepsOf(`const p = participant('P');
      const all = ['A', 'B'].map((name) =>
        participant(name, { promised: 0, memory: { by: [] }, prepare(n) { this.promised = n; this.memory.by.push(caller()); } }));
      at(0, p, () => Promise.all(all.map((each) => each.prepare(2))));
      at(50, () => fault.kill('A'));`),
  ).toEqual([
    'prepare 2: A.promised = 2!, A.memory.by = [P]!, B.promised = 0, B.memory.by = []',
    'prepare 2: A.promised = 2, A.memory.by = [P], B.promised = 2!, B.memory.by = [P]!',
    expect.stringMatching(/: A.promised = 2, A.memory.by = \[\]!, B.promised = 2, B.memory.by = \[P\]$/),
  ]);
});

test('each case has its own values', async () => {
  expect(
    await stepsOf(`const n = cases({ One: 1, Two: 2 }); const a = participant('A'); const redis = store('R');
      at(0, a, async () => { await redis.set('k', 0); await redis.set('j', 0); await redis.set('k', n); });`),
  ).toEqual([
    'SET k = 0: R.k = 0!',
    'SET j = 0: R.k = 0, R.j = 0!',
    'SET k = 1: R.k = 1!, R.j = 0',
    'SET k = 2: R.k = 2!, R.j = 0',
  ]);
});
