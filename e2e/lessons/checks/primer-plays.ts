import { expect } from 'vitest';
import { choose, findLesson } from '../../../lessons/kit/choose.ts';
import { play } from '../../../lessons/kit/run.ts';
import type { Primer } from '../../../lessons/kit/source/open/primer.ts';
import { stageFor } from '../../../lessons/kit/stage.ts';
import { primerModels } from '../../../lessons/primer-models.ts';
import { expectPinnedHashes, type PictureSeries } from '../../pictures/pin.ts';
import { stateNamesIn } from '../../pictures/state-names.ts';
import type { ShownBeat } from '../shown-beat.ts';

export async function expectPinnedBeats(primer: Primer, beats: readonly ShownBeat[]): Promise<void> {
  for (const { id, pictures, words } of beats) expect.soft(stateNamesIn([pictures, words]), `#${id}`).toEqual([]);
  const series = beats.map(({ id, pictures }): PictureSeries => [`beat ${id}`, pictures]);
  await expectPinnedHashes(`primers/${primer.id}`, series);
}

/** Explore has only the decisions, and simulates the run from them. */
export function expectRunsInExplore(primer: Primer, beats: readonly ShownBeat[]): void {
  const model = findLesson(primerModels, primer.id);
  for (const { id, decisions } of beats) {
    const trace = play(model, choose(model, { variant: id, decisions }));
    expect.soft(stageFor(model, trace).steps.length, `#${id}`).toBeGreaterThan(1);
  }
}
