import { expect, test } from 'vitest';
import { divergenceOf } from '../../core/pictures/debugger/divergence.ts';
import type { Flight } from '../../core/pictures/debugger/messages.ts';
import { indexWithMoments, type NarratedIndex } from '../../core/pictures/debugger/moments.ts';
import { sampleOf } from '../../e2e/suite/sampled.ts';
import { choose } from '../../lessons/kit/choose.ts';
import { lessons } from '../../lessons/index.ts';
import { draw, play } from '../../lessons/kit/run.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';

/** A run of a few actors: every variant is run some ten times, and each run is kept to be compared. */
function smallKnobs(lesson: Lesson): [id: string, value: string][] {
  const small = { callers: 6, ...lesson.story.small };
  return Object.entries(small).flatMap(([id, value]) => (id in lesson.knobs ? [[id, String(value)]] : []));
}

function indexOf(lesson: Lesson, variant: string, decisions: readonly string[]): NarratedIndex {
  const choices = choose(lesson, { variant, knobs: smallKnobs(lesson), decisions });
  const trace = play(lesson, choices);
  return indexWithMoments(trace, draw(lesson, trace));
}

/** A message that is lost takes its connection with it, and so what is under way on it. */
function sinceOnItsConnection({ flights }: NarratedIndex, lost: Flight): number {
  const ends = [lost.from, lost.to];
  const shared = flights.all.filter(({ from, to }) => ends.includes(from) && ends.includes(to));
  const underWay = shared.filter(({ sentMs, endMs }) => sentMs <= lost.sentMs && (endMs ?? 0) >= lost.sentMs);
  return Math.min(lost.sentMs, ...underWay.map(({ sentMs }) => sentMs));
}

const variants = lessons.flatMap((lesson) =>
  lesson.variants.map(({ id }) => ({ lesson, variant: id, name: lesson.id })),
);

/** What is drawn of an instant may not depend on what comes later: a branch looks like its parent up to the fork. */
test.each(sampleOf(variants, 24))(
  '$name/$variant and its branches look alike up to the decision',
  ({ lesson, variant }) => {
    const run = indexOf(lesson, variant, []);
    const last = run.endMs;
    const calls = run.flights.all.filter(({ background, lost }) => !background && !lost);
    const message = calls[calls.length >> 1];
    const who = run.cast.callers[0] ?? '';
    const atMs = Math.round(0.4 * last);
    // A message is drawn on its way to where it will arrive: one that is under way may be drawn otherwise from its start.
    const underWay = run.flights.all.filter(({ sentMs, endMs }) => sentMs < atMs && (endMs ?? 0) >= atMs);
    const sinceMs = Math.min(atMs, ...underWay.map(({ sentMs }) => sentMs));
    const decisions: [string, number][] = [
      [`pause:${who}@${atMs}-${atMs + 9000}`, sinceMs],
      [`kill:${who}@${atMs}`, sinceMs],
      ...(run.cast.others.includes('server-1')
        ? [[`kill:server-1@${atMs}-${atMs + 9000}`, sinceMs] as [string, number]]
        : []),
      // Of a call behind a breaker it is told at once whether it will ever come back.
      ...(message && !run.cast.others.includes('breaker')
        ? ([
            [`drop:${message.seq}`, sinceOnItsConnection(run, message)],
            [`delay:${message.seq}+700`, message.sentMs],
          ] as [string, number][])
        : []),
    ];
    for (const [decision, fromMs] of decisions) {
      const parted = divergenceOf(indexOf(lesson, variant, [decision]), run);
      const early =
        parted !== undefined && parted.atMs < fromMs ? `${decision} shows at ${parted.atMs}: ${parted.sentence}` : null;
      expect(early).toBeNull();
    }
  },
);
