import { expect, test } from 'vitest';
import { phasesAt, tallyOf } from '../../core/frame/stage/doorway-words.ts';
import { planStage } from '../../core/frame/stage/plan.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { storyStage } from '../kit/stage.ts';
import lesson from './lesson.ts';

const callers = 16;
const stageOf = (variant: string) => storyStage(lesson, runOf(lesson, variant, lesson.seed, { callers }), { speed: 1 });

function placesIn(variant: string) {
  const { frames } = planStage(stageOf(variant), { width: 680, height: 380 }, { code: false });
  return ['callers', 'doorway', 'model'].map((id) => frames.get(id)!.x);
}

test.each([
  ['burst', 'none', '16 got in, 0 waiting, 0 errors'],
  ['three-tries', 'quota', '15 got in, 0 waiting, 1 error'],
  ['paced-three-tries', 'pace', '16 got in, 0 waiting, 0 errors'],
  ['local-three-tries', 'local', '15 got in, 0 waiting, 1 error'],
  ['holder-dies', 'shared', '15 got in, 0 waiting, 1 dead'],
])('%s has its doorway in the same place, and a tally that always counts everybody', (variant, kind, outcome) => {
  const { doorway, steps } = stageOf(variant);
  const tallies = steps.map((step) => tallyOf(doorway!, phasesAt(doorway!, step)));
  expect(doorway!.limit.is).toBe(kind);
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
  const { doorway, flights } = stageOf('three-tries');
  const ways = flights!.filter(({ isReply }) => !isReply).map(({ from }) => doorway!.detours[from.seq] ?? 'through');
  expect(ways).toEqual([...Array<string>(callers).fill('through'), ...Array<string>(11 + 6).fill('bypass')]);
});
