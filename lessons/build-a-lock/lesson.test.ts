import { expect, test } from 'vitest';
import { pictureOf } from '../../core/pictures/stage/paint/picture.ts';
import { planStage } from '../../core/pictures/stage/paint/plan.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { draw } from '../kit/run.ts';
import { stageFor } from '../kit/stage.ts';
import lesson from './lesson.ts';

test('a watch is drawn, although its owner will create the same znode later', () => {
  const stage = stageFor(lesson, runOf(lesson, 'watching'));
  const step = stage.steps.findIndex(({ text }) => text.includes('sets a watch'));
  const picture = pictureOf(stage, planStage(stage, { width: 700, height: 500 }), { step });
  expect(JSON.stringify(picture)).toContain('Bo’s watch');
});

test('the figure says what comes of each wake-up', () => {
  const notesOn = (variant: string, who: string) =>
    draw(lesson, runOf(lesson, variant))
      .lanes.find(({ id }) => id === who)!
      .notes!.map(({ text }) => text);
  expect(notesOn('corrected', 'bo')).toEqual(['gives up']);
  expect(notesOn('corrected', 'cleo')).toEqual(['wakes up, waits again', 'wakes up, goes in']);
  expect(notesOn('looks-once', 'cleo')).toEqual(['wakes up, goes in', 'two workers hold the lock at once']);
});
