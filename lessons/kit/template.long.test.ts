/** What `npm run new-lesson` copies. `update-lesson` doesn't replay listings, so the template's is replayed here. */
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { replaysIn } from './fixtures/listings/lesson-replays.ts';
import { differenceIn } from './fixtures/listings/replay.ts';
import { World } from './fixtures/listings/world.ts';
import { runOf } from './fixtures/means.ts';
import { stubs } from './fixtures/template/fixtures/stubs.ts';
import lesson from './fixtures/template/lesson.ts';
import { stagedRun } from './stage.ts';

test.each([
  ['as-written', 2000],
  ['retry', 2000],
  ['retry', 8000],
])('the listing of %s does what its machine does in an outage of %i ms', async (variant, outageMs) => {
  const [replay] = replaysIn(stagedRun(lesson, runOf(lesson, variant, lesson.seed, { outageMs })));
  const world = new World(replay!);
  stubs['retry']!(world);
  for (const event of replay!.events) if (world.deliver(event)) await setImmediate();
  expect(differenceIn(replay!, world.actions)).toBeUndefined();
});
