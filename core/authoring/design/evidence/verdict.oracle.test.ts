import { expect, test } from 'vitest';
import { designOf } from '../fixtures/design-of.ts';
import { judgeKnownDesigns } from '../fixtures/known-designs.ts';

test('no verdict is the opposite of the truth, and whole evidence always gets one', { timeout: 120_000 }, async () => {
  expect(await judgeKnownDesigns(42, designOf)).toEqual({ wrong: [], undecided: [] });
});
