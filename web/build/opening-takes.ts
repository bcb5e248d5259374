/** The run with which each lesson opens, simulated in advance, so that it can start without the simulator. */
import { uneval } from 'devalue';
import { lessons } from '../../lessons/index.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import { firstPickOf } from '../../lessons/kit/source/finished/pick.ts';
import { takeOf } from '../../lessons/kit/source/finished/take.ts';
import { cached } from './generator/cache.ts';
import { simulatorFor } from './runs.ts';
import { makeStory, storyStep } from './stories.ts';
import { lazyImports, type Targets, targetsFor } from './target.ts';

const moduleOf = (id: string): string => `zootrope:opening-take/opening-${id}`;

/** `zootrope:opening-takes` exports a lazy import for each lesson's id. @param root the repository. */
export function openingTakeTargets(root: string): Targets {
  const ids = lessons.map(({ id }) => id);
  return {
    'zootrope:opening-takes': {
      kind: 'module',
      make: () => `export const openingTakes = ${lazyImports(ids, moduleOf)};`,
    },
    ...targetsFor(lessons, (lesson) => ({
      [moduleOf(lesson.id)]: {
        kind: 'module',
        group: lesson.id,
        needs: [storyStep(lesson)],
        make: () => `export const take = ${takeCode(root, lesson)};`,
      },
    })),
  };
}

/** JSON would lose `Infinity`, and which objects are the same. */
function takeCode(root: string, lesson: Lesson): string {
  const [beat] = makeStory(root, lesson).beats;
  if (!beat || !('script' in beat)) return 'undefined';
  const pick = firstPickOf(beat);
  return cached(['opening take', lesson.id, beat.script, pick], lesson.id, () =>
    uneval(structuredClone(takeOf(lesson, beat.script, pick, simulatorFor(lesson)))),
  );
}
