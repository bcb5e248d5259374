import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { beatsIn } from '../story/markdown.ts';
import { beatStops } from './lesson-figures.ts';

const root = join(import.meta.dirname, '../../..');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const stop = () => ({ atMs: 0, text: '' });

test('a beat that no figure shows opens at the stop before it, or else at the first', () => {
  const beats = [
    { kind: 'watch', number: 6, was: [7], isOfOwnRun: false },
    { kind: 'ask', number: 1, isOfOwnRun: true },
    { kind: 'watch', number: 3, was: [2], isOfOwnRun: true },
    { kind: 'your-turn', number: 5, was: [4], isOfOwnRun: false },
  ];
  expect(beatStops(beats, stop)).toMatchObject([
    { beat: 1, was: [6, 7] },
    { beat: 3, was: [2, 5, 4] },
  ]);
});

test.each(globSync('e2e/fixtures/kept/*/beats.json', { cwd: root }))(
  'every beat in %s has one stop, whichever run it plays',
  (file) => {
    for (const [lesson, released] of Object.entries(JSON.parse(read(file)) as Record<string, number[]>))
      for (const isOfOwnRun of [true, false]) {
        const beats = beatsIn(read(`lessons/${lesson}/story.md`)).map((beat) => ({ ...beat, isOfOwnRun }));
        const opened = beatStops(beats, stop).flatMap(({ beat, was = [] }) => [beat!, ...was]);
        expect(opened.filter((beat) => released.includes(beat)).sort(), lesson).toEqual(released.toSorted());
      }
  },
);
