import { describe, expect, test } from 'vitest';
import { streams } from '../../../../core/simulator/sim/server/streams.ts';
import { sampleOf } from '../../../../e2e/suite/sampled.ts';
import retries from '../../../how-retries-work/primer.ts';
import { primerModels } from '../../../primer-models.ts';
import { primers } from '../../../primers.ts';
import { choose, findLesson } from '../../choose.ts';
import { beatsOf, openBeat } from '../../fixtures/play-beat.ts';
import { play as simulate } from '../../run.ts';
import { stageFor } from '../../stage.ts';
import { playAtRandom } from './show-me.ts';

const beats = primers.flatMap((primer) => beatsOf(primer).map((beat) => [primer.id, beat.id, primer] as const));

describe.each(sampleOf(beats, 8))('%s/%s', (_, id, primer) => {
  test('“Show me” reaches every goal, from the start and after random presses and a rewind', () => {
    for (const seed of [0, 1, 2]) {
      const play = openBeat(primer, id, { isDrawn: false });
      playAtRandom(play, seed * 6000, streams(seed)(id));
      if (seed === 2) play.seek(play.nowMs - 5000);
      play.showMe();
      play.beat.goals.forEach(() => play.skipToGoal());
      expect(play.progress.met, `seed ${seed}`).toBe(play.beat.goals.length);
      expect(play.progress.reply?.html ?? '', `seed ${seed}`).not.toMatch(/NaN|Infinity|undefined|[{}]/);
    }
  });
});

test('Explore neither counts nor tells the requests that a busy client skips', () => {
  const model = findLesson(primerModels, retries.id);
  const trace = simulate(model, choose(model, { variant: 'storm', decisions: ['service=2@1'] }));
  const told = JSON.stringify(stageFor(model, trace));
  expect(told.match(/refused by client|"label":"refused"/g)).toBeNull();
});
