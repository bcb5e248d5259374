import { expect } from 'vitest';
import type { LessonRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';
import { draggedValue, shownTries } from '../../../lessons/kit/source/finished/pick.ts';
import type { StagedBeat } from '../../../lessons/kit/story/story.ts';
import { type BeatReader, readerOf } from '../../../web/player/fixtures/reader.ts';

/** Does what each open goal says. For “drag until”, the reader overshoots to the end of the rail. */
async function followGoals(reader: BeatReader, { script }: StagedBeat): Promise<void> {
  for (const [goal, picks] of shownTries(script).entries())
    for (const pick of picks) {
      if (reader.status().goals[goal]!.isMet) break;
      if (pick.option !== undefined) await reader.choose(pick.option);
      const wanted = draggedValue(script, pick);
      if (wanted === undefined) continue;
      const current = reader.status().slider?.value ?? wanted;
      const end = wanted > current ? script.drag?.max : script.drag?.min;
      await reader.setValue(script.goals[goal]!.isMetInPassing && wanted !== current ? end! : wanted);
    }
}

/** Plays a lesson's goals as readers do, without a browser. */
export async function expectReachableGoals({ lesson, beats, simulate }: LessonRuns): Promise<void> {
  for (const beat of beats()
    .filter((each) => 'script' in each)
    .filter(({ script }) => script.goals.length > 0)) {
    const open = readerOf(lesson, beat, simulate);
    const ids = beat.script.options.map((option) => option.id);
    // Only the last choice stays selected, so rotations cover the orders that differ.
    const orders = [[], ...ids.map((_, at) => [...ids.slice(at), ...ids.slice(0, at)])];
    for (const order of orders) {
      const where = `#${beat.id}, after ${order.join(', ')}`;
      const reader = await open();
      expect
        .soft(
          reader.status().goals.filter(({ isMet }) => isMet),
          where,
        )
        .toEqual([]);
      if (beat.script.switch) await reader.press({ is: 'showMe' });
      for (const option of order) await reader.choose(option);
      await followGoals(reader, beat);
      expect
        .soft(
          reader.status().goals.filter(({ isMet }) => !isMet),
          where,
        )
        .toEqual([]);
      const { verdict } = reader.status();
      // Under attack, a remedy's cost appears once the figure is solved, and a link doesn't carry the tries that solved it.
      const expected = verdict && beat.script.drag ? { ...verdict, cost: undefined } : verdict;
      const linked = (await open(reader.query())).status().verdict;
      expect.soft(linked && beat.script.drag ? { ...linked, cost: undefined } : linked, where).toEqual(expected);
    }
  }
}
