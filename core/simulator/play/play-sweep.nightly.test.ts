import { test } from 'vitest';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { expectPlayToReplay } from './fixtures/random-plays.ts';

test.each(sampleOf([100, 200, 300, 400, 500], 1))(
  '100 random plays with rewinds, from seed %i, equal their simulations',
  (first) => {
    for (let seed = first; seed < first + 100; seed++) expectPlayToReplay(seed);
  },
  60_000,
);
