import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { pacingOf } from '../../core/pictures/stage/paint/pacing.ts';
import { meansFor } from '../kit/fixtures/means.ts';
import { takeOf } from '../kit/source/finished/take.ts';
import { storyOf } from '../kit/story/story-of.ts';
import lesson from './lesson.ts';

const read = (file: string): string => readFileSync(new URL(file, import.meta.url), 'utf8');

test('the cursor rests on the axis when Bo ships after the last message', () => {
  const { beats } = storyOf(lesson, read('story.md'), { ...meansFor(lesson), code: read('lesson.ts') });
  const scripts = beats.flatMap((beat) => (beat.kind === 'remedies' ? [beat.script] : []));
  expect(scripts).toHaveLength(2);
  for (const script of scripts) {
    const { stage, until, figure } = takeOf(lesson, script, { ...script.shown, option: 'corrected' });
    const pacing = pacingOf(stage, script.speed);
    expect(pacing.atMs(pacing.screenMsAt(until))).toBeLessThan(figure.endMs);
  }
});

test('a block of code that would be empty is reported', () => {
  // The scene hides Ana's code, and hers is the first card.
  const story = read('story.md').replace('::: code bo {#guess}', '::: code {#guess}');
  expect(() => storyOf(lesson, story, meansFor(lesson))).toThrow(
    'story.md:50: the figure "guess" has no code for "ana"',
  );
});
