import type { Figure } from '../../core/frame/figure/figure.ts';
import { findLesson } from '../../lessons/kit/choose.ts';
import { game } from '../../lessons/extras/gateway/incidents.ts';
import { lessons } from '../../lessons/index.ts';
import type { CourseCard } from '../../lessons/kit/lesson-data.ts';
import { variantOf } from '../../lessons/kit/model.ts';
import { locks } from '../../lessons/extras/playground/locks.ts';
import { beatsOf, idleDay, svgHtml } from './home/gallery.ts';
import { posterOf } from './run-of.ts';
import { writtenRun } from './written-run.ts';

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
