import { expect, test } from 'vitest';
import { describeStage } from '../../../core/frame/stage/describe.ts';
import type { Stage } from '../../../core/frame/stage/stage.ts';
import lesson from '../../timing-not-load/lesson.ts';
import { choicesOf, play } from '../run.ts';
import { stageFor } from '../stage.ts';
import { compactStage } from './compact-stage.ts';

test('a compact stage is smaller, and shows the same at every step', () => {
  const stage = stageFor(lesson, play(lesson, choicesOf(lesson, lesson.variants[0]!)));
  const compact = compactStage(stage);
  const described = (shown: Stage) => shown.steps.map((step) => describeStage(shown, step));
  expect(described(compact)).toEqual(described(stage));
  expect(JSON.stringify(compact).length).toBeLessThan(0.8 * JSON.stringify(stage).length);
});
