import { expect, test } from 'vitest';
import { runOf } from '../../../../lessons/kit/fixtures/means.ts';
import type { Lesson } from '../../../../lessons/kit/lesson.ts';
import lostWatch from '../../../../lessons/lost-watch/lesson.ts';
import registration from '../../../../lessons/registration/lesson.ts';
import session from '../../../../lessons/session/lesson.ts';
import { storyStage } from '../../../../lessons/kit/story-stage.ts';
import { pacingOf } from '../paint/pacing.ts';
import { pictureOf } from '../paint/picture.ts';
import { planStage } from '../paint/plan.ts';

function wordsAt(lesson: Lesson, variant: string, atMs: number): string[] {
  const stage = storyStage(lesson, runOf(lesson, variant), { speed: 2 });
  const pacing = pacingOf(stage, 2);
  const plan = planStage(stage, { width: 680, height: 384 }, { code: false });
  const { shapes } = pictureOf(stage, plan, pacing.positionAt(pacing.screenMsAt({ atMs })));
  return shapes.flatMap((shape) => (shape.is === 'text' ? shape.text : []));
}

test.each([
  ['busy-kazoo', session, 21_900, ['CONNECTED', '18 requests unanswered', 'cut for 18 s', 'can’t find Ana']],
  ['busy-kazoo', session, 21_900, ['patience: 6.0 s left', '6.7 s', '0', 'time', '24 s']],
  ['one-at-a-time', session, 21_900, ['paused after 1 unanswered', 'hung up', 'find Ana']],
  ['dead-and-listed', session, 21_900, ['dead Ana']],
  ['as-written', registration, 24_000, ['crashed at 6 s', 'NodeExists', 'ignored', 'no znode']],
  ['corrected', registration, 24_000, ['NodeExists', 'watch fired', 'recreated']],
  ['as-written', lostWatch, 32_000, ['watch lost', 'no watch', 'was $10']],
  ['corrected', lostWatch, 32_000, ['watch lost', 'read again', 'watch']],
])('%s (%#): the cause is still on the stage long after', (variant, lesson, atMs, words) => {
  expect(wordsAt(lesson, variant, atMs)).toEqual(expect.arrayContaining(words));
});
