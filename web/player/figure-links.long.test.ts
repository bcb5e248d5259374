import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { memoize } from '../../core/collections/memoize.ts';
import { sampleOf } from '../../e2e/suite/sampled.ts';
import { lessons } from '../../lessons/index.ts';
import { meansFor } from '../../lessons/kit/fixtures/means.ts';
import { takeOf } from '../../lessons/kit/source/finished/take.ts';
import { storyOf } from '../../lessons/kit/story/story-of.ts';
import type { ReaderPick } from '../../lessons/kit/story/story.ts';
import type { TakeSource } from '../run/takes.ts';
import { FigureSource } from './figure-source.ts';

/** What a link has to bring back. */
function onScreen(source: FigureSource): unknown {
  const { sentences, captions, isAsking, controls, slider } = source.status();
  const { progress = 0, position } = source.frame(true)!;
  return {
    run: source.bookmark().explore.replace(/&at=\d+/, ''),
    place: [progress, 'step' in position && position.step],
    words: [sentences?.find(({ isCurrent }) => isCurrent)?.html, captions, isAsking],
    controls: [controls.map(({ label }) => label), slider?.value],
  };
}

test.for(sampleOf(lessons, 1))('a link opens every figure of $id as it was, after any move', async (lesson) => {
  const read = (name: string): string =>
    readFileSync(new URL(`../../lessons/${lesson.id}/${name}`, import.meta.url), 'utf8');
  const means = meansFor(lesson);
  for (const beat of storyOf(lesson, read('story.md'), means).beats.filter((each) => 'script' in each)) {
    const take = memoize((pick: ReaderPick) => takeOf(lesson, beat.script, pick, means.simulate));
    const takes: TakeSource = (_, pick) => Promise.resolve(take(pick));
    const open = async (query: string): Promise<FigureSource> => {
      const source = new FigureSource(beat, { lesson: lesson.id, takes, isAtRest: false, query });
      await source.open();
      return source;
    };
    const source = await open('');
    const step = () => source.step(1).type === 'stepBegan' && source.settle();
    const play = () => source.advance(777);
    const press = (is: 'showMe' | 'conclude') => () => source.press({ is });
    const toggle = () =>
      beat.script.switch && source.press({ is: 'control', id: source.status().controls[0]!.id, isPaused: false });
    const back = () => source.step(-1);
    const untouched = [() => undefined, step, play, () => source.seek(Infinity), () => source.seek(-Infinity)];
    for (const move of [...untouched, toggle, step, press('showMe'), step, step, play, press('conclude'), back]) {
      await move();
      const link = source.bookmark().link!;
      const expected = onScreen(source) as { place: [number, number] };
      const place = [expect.closeTo(expected.place[0], 2), expected.place[1]];
      expect.soft(onScreen(await open(link.split('?')[1]!)), link).toEqual({ ...expected, place });
    }
  }
});
