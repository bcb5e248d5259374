import { expect, test } from 'vitest';
import { breakerRun } from './fixtures/breaker-run.ts';
import { byHand } from './fixtures/by-hand.ts';
import { indexTrace } from './trace-index.ts';

test('each part is computed lazily, and only once', () => {
  const index = indexTrace(breakerRun(), byHand);
  const isMade = (part: string) => 'value' in Object.getOwnPropertyDescriptor(index, part)!;
  expect(index.line).toBe(index.line);
  expect(['activity', 'znodes', 'timers', 'flights'].filter(isMade)).toEqual(['activity']);
});

test('it can be sent to a page', () => {
  expect(structuredClone(indexTrace(breakerRun(), byHand))).toEqual(indexTrace(breakerRun(), byHand));
});
