import { join } from 'node:path';
import { expect } from 'vitest';
import { readFigureText } from '../../../core/node/views/package-data.ts';
import { figureTries, luckProblems } from '../../../lessons/kit/fixtures/figure-replies.ts';
import { replyTable } from '../../../lessons/kit/fixtures/reply-table.ts';
import type { LessonRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';

/** What readers are told across the whole range of each control. To accept a new table: npm run update-lesson ID */
export async function expectPinnedReplies({ lesson, beats, simulate }: LessonRuns): Promise<void> {
  const figure = readFigureText(lesson);
  const tries = figureTries(lesson, figure, simulate);
  expect.soft(luckProblems(tries), `lessons/${lesson.id}/figure.md`).toEqual([]);
  const table = replyTable(lesson, beats(), { tries, replies: figure.replies }, simulate);
  await expect(table).toMatchFileSnapshot(join(import.meta.dirname, `../../../lessons/${lesson.id}/replies.txt`));
}
