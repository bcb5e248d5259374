/** The fifty runs of every remedy, which the stories quote. To accept new scores: npm run update-lesson ID */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Trace } from '../../../core/trace/record.ts';
import { findLesson } from '../choose.ts';
import { lessons } from '../../index.ts';
import type { Lesson } from '../lesson.ts';
import { variantOf } from '../model.ts';
import { type RunGrade, type GradedRun, gradedRuns } from '../story/fifty-runs.ts';
import { beatsIn } from '../story/markdown.ts';

/** The fifty runs of one remedy. */
interface Row {
  remedy: string;
  runs: GradedRun[];
  /** How many of them the goal can't judge. They count as harm. */
  unknown: number;
}

function rowOf(lesson: Lesson, remedy: string): Row {
  let unknown = 0;
  const goal = (trace: Trace) => {
    const finding = lesson.story.goal(trace);
    if (finding.verdict === 'unknown') unknown++;
    return finding;
  };
  const runs = [...gradedRuns({ ...lesson, story: { ...lesson.story, goal } }, variantOf(lesson, remedy), 50)];
  return { remedy, runs, unknown };
}

const rowsByLesson = new Map<string, Row[]>();

/** @returns a lesson's runs, made once for all tests. */
function rowsOf(id: string): Row[] {
  const lesson = findLesson<Lesson>(lessons, id);
  const rows = rowsByLesson.get(id) ?? lesson.story.remedies.map((remedy) => rowOf(lesson, remedy));
  rowsByLesson.set(id, rows);
  return rows;
}

const countOf = ({ runs }: Row, wanted: RunGrade) => runs.filter(({ outcome }) => outcome === wanted).length;

const scored = lessons.filter(({ story }) => Object.keys(story.danger).length > 0).map(({ id }) => id);
const grades: readonly RunGrade[] = ['well', 'late', 'harm'];

test.each(scored)('%s: the scores are those in its scores.txt', async (id) => {
  const line = (name: string, cells: readonly (string | number)[]) =>
    `${name.padEnd(20)}${cells.map((cell) => String(cell).padStart(6)).join('')}\n`;
  const rows = rowsOf(id).map((row) =>
    line(
      row.remedy,
      grades.map((grade) => countOf(row, grade)),
    ),
  );
  await expect([line('remedy', grades), ...rows].join('')).toMatchFileSnapshot(`../../${id}/scores.txt`);
});

test.each(scored)(
  '%s: no remedy goes well more often than the story’s winner, and the winner beats the code as it is',
  (id) => {
    const beats = beatsIn(readFileSync(new URL(`../../${id}/story.md`, import.meta.url), 'utf8'), () => undefined);
    const ticked = beats
      .flatMap(({ kind, items }) => (kind === 'remedies' ? items : []))
      .find(({ key }) => key.endsWith(' ✓'));
    const remedies = rowsOf(id).map(({ remedy }) => remedy);
    const scores = rowsOf(id).map((row) => countOf(row, 'well'));
    // A story may name no winner, or one that isn't scored.
    const winner = scores[remedies.indexOf(ticked?.key.split(' ')[0] ?? '')] ?? Math.max(...scores);
    expect(winner, `${remedies.join(', ')}: ${scores.join(', ')}`).toBe(Math.max(...scores));
    expect(winner).toBeGreaterThan(scores[0]!);
  },
);

test.each(['leader-election', 'stale-read'])('%s: the goal can judge every run', (id) => {
  expect(rowsOf(id).filter(({ unknown }) => unknown > 0)).toEqual([]);
});
