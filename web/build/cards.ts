import type { Figure } from '../../core/frame/figure/figure.ts';
import { findLesson } from '../../lessons/kit/choose.ts';
import { game } from '../../lessons/extras/gateway/incidents.ts';
import { lessons } from '../../lessons/index.ts';
import type { CourseCard } from '../../lessons/kit/lesson-data.ts';
import { variantOf } from '../../lessons/kit/model.ts';
import { locks } from '../../lessons/extras/playground/locks.ts';
import { beatsOf, idleDay, svgHtml } from './home.ts';
import { posterOf, writtenRun } from './runs.ts';
import type { Ahead } from '../../core/frame/figure/plan.ts';

/** All that can be picked for a course: the lessons, then the other pages. @param root the repository. */
export function courseCards(root: string): CourseCard[] {
  const told = lessons.map((lesson) => {
    const { id, question, path, minutes } = lesson;
    return { id, question, path, minutes, beats: beatsOf(root, id), poster: svgHtml(posterOf(lesson)) };
  });
  const holders = findLesson(lessons, 'two-holders');
  const run = (variant: string) => posterOf(holders, variantOf(holders, variant));
  return [
    ...told,
    page(`${game.id}.html`, game.question, idleDay(), 5),
    page('fallacies.html', 'Eight things nobody doubts. Which of them bit you?', run('intruder'), 3),
    page('write.html', 'Your own run, in a few sentences', writtenRun('A semaphore')),
    page('incident.html', 'What happened to our lock last night?', run('partitioned')),
    page('explore.html#/playground', 'The playground', posterOf(locks)),
    page('explore.html#/glossary', 'The glossary', run('corrected')),
  ];
}

function page(id: string, question: string, figure: Figure, minutes = 0): CourseCard {
  return { id, question, path: 'Other pages', minutes, beats: [], poster: svgHtml(figure) };
}

/** One event short of the answer, which is the first harm; with a question mark in its place. */
export function untilAnswer({ lanes, arrows, endMs }: Figure): { nowMs: number; ahead: Ahead[] } {
  const grid = lanes.find(({ cells }) => cells !== undefined);
  if (grid) return { nowMs: (grid.cells!.answers[0]?.atMs ?? endMs) - 1, ahead: [{ lanes: [grid.id], label: '?' }] };
  const [stack] = lanes.filter(({ rows }) => rows > 1);
  // Of many calls no single one is the answer.
  if (stack) return { nowMs: endMs / 2, ahead: [{ lanes: [stack.id], label: '?' }] };
  const harms = [
    ...arrows.filter(({ tone }) => tone === 'harm').map(({ sentMs, to }) => ({ atMs: sentMs, lane: to })),
    ...lanes.flatMap(({ id, spans }) =>
      spans.filter(({ tone }) => tone === 'harm').map(({ fromMs }) => ({ atMs: fromMs, lane: id })),
    ),
  ].sort((a, b) => a.atMs - b.atMs);
  const { atMs, lane } = harms[0] ?? { atMs: endMs * 0.8, lane: lanes.at(-1)!.id };
  return { nowMs: atMs - 1, ahead: [{ lanes: [lane], label: '?' }] };
}
