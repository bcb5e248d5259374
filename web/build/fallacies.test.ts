import { expect, test } from 'vitest';
import { fallacies } from '../../lessons/extras/fallacies.ts';
import { shownBy } from './fallacies.ts';

const shown = (word: string) => shownBy(fallacies.find(({ believed }) => believed.includes(word))!);

test('transport has a cost: one question takes 27 calls', () => {
  expect(shown('Transport').words).toMatch(/27\scalls/);
});

test('the network isn’t homogeneous: one client gives up during the outage, and the other hears after it', () => {
  const { lanes } = shown('homogeneous').figure;
  const [told, givesUp] = lanes.map(({ marks }) => marks.find(({ look }) => look === 'stop')?.atMs);
  const healedMs = 20_000;
  expect(told).toBeGreaterThan(healedMs);
  expect(givesUp).toBeLessThan(healedMs);
});
