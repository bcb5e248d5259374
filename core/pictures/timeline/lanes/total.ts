import { effectsIn, stepsOf } from '../../../analysis/facts/steps.ts';
import type { Lane } from '../timeline.ts';
import type { LaneOf } from '../run-view.ts';

/** Increments closer together than this fraction of the elapsed time are drawn as one. */
const tooClose = 1 / 1000;

/**
 * A running total.
 *
 * @param counts what is counted: `requests`.
 * @param effect the type of the effects that are counted: `submit`.
 */
export function total(id: string, name: string, counts: string, effect: string): LaneOf {
  return (run) => {
    const stairs: Lane['stairs'] = [];
    for (const [i, { atMs }] of effectsIn(stepsOf(run.trace), effect).entries()) {
      const last = stairs.at(-1);
      if (last && atMs - last.atMs < atMs * tooClose) last.count = i + 1;
      else stairs.push({ atMs, count: i + 1 });
    }
    return { id, name, stairs, stairsAre: `${counts} so far`, counts };
  };
}
