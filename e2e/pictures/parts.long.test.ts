/** Pins the kinds of part that no story shows, because its own drawing takes their place. Explore still shows them. */
import { expect, test } from 'vitest';
import { lessons } from '../../lessons/index.ts';
import { variantOf } from '../../lessons/kit/model.ts';
import { choicesOf, play } from '../../lessons/kit/run.ts';
import { stageFor } from '../../lessons/kit/stage.ts';
import { expectPinnedHashes } from './pin.ts';
import { sizes, spread, stagePicture } from './stage-pictures.ts';

test.each([
  ['gauge', 'timing-not-load', 'as-written'],
  ['meters', 'timing-not-load', 'local'],
  ['retries', 'retry-storm', 'crowd'],
])('the %s part looks as pinned', async (kind, id, variant) => {
  const lesson = lessons.find((candidate) => candidate.id === id)!;
  const stage = stageFor(lesson, play(lesson, choicesOf(lesson, variantOf(lesson, variant))));
  const kinds = stage.boxes.flatMap((box) => ('parts' in box ? box.parts.map(({ is }) => is) : []));
  expect(kinds).toContain(kind);
  const steps = spread(0, stage.steps.length - 1).map(Math.round);
  const pictures = sizes.flatMap((size) => steps.map((step) => stagePicture(stage, size, { step, progress: 1 })));
  await expectPinnedHashes(`parts/${kind}`, [[`${id} ${variant}`, pictures]]);
});
