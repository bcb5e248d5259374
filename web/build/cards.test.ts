import { join } from 'node:path';
import { expect, test } from 'vitest';
import { essentials, pathSteps } from '../../lessons/extras/path.ts';
import { storyCard } from './cards.ts';

test('the essentials follow the path through four chapters, in about an hour', () => {
  const steps = pathSteps.filter(({ story }) => essentials.includes(story.id));
  const cards = steps.map((step) => storyCard(join(import.meta.dirname, '../..'), step));
  expect(cards.map(({ id }) => id)).toEqual(essentials);
  expect([...new Set(steps.map(({ chapter }) => chapter.id))]).toEqual(['sessions', 'locks', 'retries', 'breakers']);
  expect(Math.abs(cards.reduce((sum, { minutes }) => sum + minutes, 0) - 60)).toBeLessThanOrEqual(10);
});
