import { expect, test } from 'vitest';
import { sampledSeeds } from '../../../../e2e/suite/sampled.ts';
import { designOf } from '../fixtures/design-of.ts';
import { judgeKnownDesigns } from '../fixtures/known-designs.ts';

test('no verdict is the opposite of the truth, and whole evidence always gets one', { timeout: 900_000 }, async () => {
  expect(await judgeKnownDesigns(sampledSeeds(1000, 42), designOf)).toEqual({ wrong: [], undecided: [] });
});
