import { expect, test } from 'vitest';
import { runOf } from '../../kit/fixtures/means.ts';
import { storyStage } from '../../kit/story-stage.ts';
import lesson from '../lesson.ts';
import { planStage } from '../../../core/pictures/stage/paint/plan.ts';
import { dataOf } from '../../../core/pictures/fixtures/drawing-data.ts';
import painter from './paint.ts';
import { tallyOf } from './words.ts';

const callers = 16;
const stageOf = (variant: string) => storyStage(lesson, runOf(lesson, variant, lesson.seed, { callers }), { speed: 1 });

function placesIn(variant: string) {
  const { frames } = planStage(stageOf(variant), { width: 680, height: 380 }, { code: false, painter });
  return ['callers', 'doorway', 'model'].map((id) => frames.get(id)!.x);
}

test.each([
  ['burst', 'none', '16 got in, 0 waiting, 0 errors'],
  ['three-tries', 'quota', '15 got in, 0 waiting, 1 error'],
  ['paced-three-tries', 'pace', '16 got in, 0 waiting, 0 errors'],
  ['local-three-tries', 'local', '15 got in, 0 waiting, 1 error'],
  ['holder-dies', 'shared', '15 got in, 0 waiting, 1 dead'],
])('%s has its doorway in the same place, and a tally that always counts everybody', (variant, kind, outcome) => {
  const stage = stageOf(variant);
  const doorway = dataOf('doorway', stage);
  const tallies = stage.steps.map((step) => tallyOf(doorway, step));
  expect(doorway.limit.is).toBe(kind);
  expect(placesIn(variant)).toEqual(placesIn('as-written'));
  for (const tally of tallies) expect(tally.reduce((sum, { count }) => sum + count, 0)).toBe(callers);
  expect(
    tallies
      .at(-1)!
      .map(({ count, label }) => `${count} ${label}`)
      .join(', '),
  ).toBe(outcome);
});

test('first tries go through a limiter, and retries go around it', () => {
  const stage = stageOf('three-tries');
  const doorway = dataOf('doorway', stage);
  const ways = stage
    .flights!.filter(({ isReply }) => !isReply)
    .map(({ from }) => doorway.detours[from.seq] ?? 'through');
  expect(ways).toEqual([...Array<string>(callers).fill('through'), ...Array<string>(11 + 6).fill('bypass')]);
});
