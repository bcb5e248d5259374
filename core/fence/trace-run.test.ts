/** The fixtures are from `run --on --out` on Apache ZooKeeper 3.8. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { markupOf } from '../frame/figure/svg.ts';
import { resolveRun, staticView } from '../node/views/index.ts';
import { readTrace } from '../trace/ndjson.ts';

function recorded(name: string) {
  const bytes = readFileSync(new URL(`fixtures/${name}.ndjson.gz`, import.meta.url));
  return resolveRun({ trace: readTrace(gunzipSync(bytes).toString()) });
}

/** What a file of this view shows, with the sentences of its steps. */
function wordsOf(name: string, view: string): string {
  const { draw, initial, stops } = staticView(recorded(name), { view });
  const picture = markupOf(draw(initial, 'file')).replace(/<title>.*?<\/title>|<[^>]*>/g, ' ');
  return [picture, ...stops.map(({ text }) => text)].join(' ').replace(/\s+/g, ' ');
}

test('a real run of a lesson is introduced by what happened in it', () => {
  expect(recorded('real-lesson').lead).toBe(
    'Ana writes over Bo, at 20 s. Run with silenceMs=0 and pause:ana@2000-20000.',
  );
  const freezes = wordsOf('real-lesson', 'timeline').match(/frozen for \S+ m?s/g);
  expect(new Set(freezes)).toEqual(new Set(['frozen for 18 s']));
});

test.each(['timeline', 'stage', 'messages'])('the %s says that it is real, and has no freeze of length 0', (view) => {
  const words = wordsOf('real-no-freeze', view);
  expect(words).toContain('on a real ZooKeeper');
  expect(words).not.toMatch(/frozen|freezes|wakes/);
});

test('only the lesson’s own simulation is introduced by its question', () => {
  expect(resolveRun({ lesson: 'two-holders' }).lead).toContain('freezes for 20 s');
  expect(resolveRun({ lesson: 'two-holders/partitioned' }).lead).not.toContain('freezes');
  expect(resolveRun({ lesson: 'two-holders', set: [['silenceMs', '18000']] }).lead).toBe(
    'Ana writes over Bo, at 20 s. Run with silenceMs=18000.',
  );
});
