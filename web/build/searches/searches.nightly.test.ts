/** To accept new results: npm run searches */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { exercises } from '../../../lessons/exercises.ts';
import { fiveMaps } from '../../../lessons/extras/services/five-maps.ts';
import { lessons } from '../../../lessons/index.ts';
import { variantOf } from '../../../lessons/kit/model.ts';
import { BeatPlay } from '../../../lessons/kit/source/open/beat-play.ts';
import { primers } from '../../../lessons/primers.ts';
import { preparedSources } from '../../exercise/outcome.ts';
import { exampleAtlas } from '../maps.ts';
import { chartSearch, readBeats } from '../primers.ts';
import { inputsHash, resultOf } from './saved.ts';
import { exerciseSearch, lockTrials, mapSearch, textMapSearches } from './searches.ts';

const root = join(import.meta.dirname, '../../..');

test(
  'every saved result is what its search finds now; if not, run `npm run searches`',
  { timeout: 600_000 },
  async () => {
    const searches = [
      ...lessons
        .filter(({ story }) => story.map)
        .flatMap((lesson) => lesson.story.remedies.map((id) => mapSearch(lesson, variantOf(lesson, id)))),
      ...exercises.flatMap((exercise) => preparedSources(exercise).map((_, at) => exerciseSearch(exercise, at))),
      ...primers.flatMap((primer) =>
        readBeats(root, primer).flatMap((beat) => chartSearch(new BeatPlay(primer, beat)) ?? []),
      ),
      lockTrials,
      ...[exampleAtlas(), fiveMaps(resultOf(lockTrials))].flatMap(textMapSearches),
    ];
    const lines = [];
    for (const search of searches)
      lines.push(`"${search.name}": ${JSON.stringify({ inputs: inputsHash(search), result: await search.run() })}`);
    await expect(`{\n${lines.join(',\n')}\n}\n`).toMatchFileSnapshot('results.json');
  },
);

test('a search runs if it is new, or its inputs have changed', () => {
  const run = () => 'searched';
  expect(resultOf({ ...lockTrials, run, name: 'new' })).toBe('searched');
  expect(resultOf({ ...lockTrials, run, inputs: () => 'changed' })).toBe('searched');
});
