import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type FigureText, figureTextOf } from '../../../lessons/kit/element/figure-text.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import { packageFile } from '../wire/version.ts';

/** @param story the path of the lesson's `story.md`. */
export function readFigureText(
  lesson: Lesson,
  story = fileURLToPath(packageFile(`lessons/${lesson.id}/story.md`)),
): FigureText {
  const file = join(story, '../figure.md');
  return figureTextOf(lesson, readFileSync(story, 'utf8'), existsSync(file) ? readFileSync(file, 'utf8') : undefined);
}
