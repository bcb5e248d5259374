import { expect, test } from 'vitest';
import lesson from '../../clocks/lesson.ts';
import { earlierTriesIn } from './earlier-tries.ts';

const replaced = [{ id: '20', was: ['6'] }];

test('a beat that keeps the id of an earlier one is refused, since their links would look the same', () => {
  expect(() => earlierTriesIn('## remedies: Fix it {#6}\n- vector: Count', lesson, [{ id: '6' }])).toThrow(
    'lessons/clocks/earlier/tries.md:1: give this beat\'s replacement in story.md an unused id: "{#NEW #6}"',
  );
});

test('a variant that the lesson has lost is reported with its line', () => {
  expect(() => earlierTriesIn('## remedies: Fix it {#6}\n- sundial: Look', lesson, replaced)).toThrow(
    'tries.md:2: "clocks" has no variant "sundial"',
  );
});
