import { expect, test } from 'vitest';
import { choose } from './choose.ts';
import { lessons } from '../index.ts';
import { draw, play, verdicts } from './run.ts';
import { allSets, sets } from '../extras/playground/sets.ts';
import type { Model } from './model.ts';

/** What only stored links, traces and scripts name. */
const earlier = [...lessons, ...sets].flatMap((lesson: Model) => lesson.earlier ?? []);
const retired = allSets.filter((set) => !sets.includes(set));
const variants = [...earlier, ...retired].flatMap((lesson: Model) =>
  lesson.variants.map(({ id }) => [`${lesson.id}/${id}`, lesson, id] as const),
);

test.each(variants)('%s still runs, has a figure, and keeps its claims', (_, lesson, id) => {
  const choices = choose(lesson, { variant: id });
  const trace = play(lesson, choices);
  expect(trace.records.at(-1)).toMatchObject({ kind: 'end' });
  expect(draw(lesson, trace).lanes.length).toBeGreaterThan(0);
  expect(verdicts(choices.variant, trace).filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});
