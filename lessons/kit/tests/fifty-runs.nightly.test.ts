/** The fifty runs of every remedy, which the stories quote. To accept new scores: npm run update-lesson ID */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Finding } from '../../../core/analysis/check/verdict.ts';
import { memoizeByKey } from '../../../core/collections/memoize-by-key.ts';
import { oncePerTrace } from '../../../core/analysis/facts/steps.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { findLesson } from '../choose.ts';
import { shipsOnce } from '../../idempotency/checks.ts';
import { lessons } from '../../index.ts';
import { noneTurnedAway } from '../../latency-aware-cache/checks.ts';
import { allServedIn } from '../../timing-not-load/checks.ts';
import { meansFor } from '../fixtures/means.ts';
import type { Lesson } from '../lesson.ts';
import { variantOf } from '../model.ts';
import { columnPartsIn } from '../story/column-text.ts';
import { type RunGrade, type GradedRun, gradedRuns, scoredRuns } from '../story/fifty-runs.ts';
import { storyOf } from '../story/story-of.ts';

/** The fifty runs of one remedy. */
interface Row {
  remedy: string;
  runs: GradedRun[];
  /** How many of them the goal can't judge. They count as harm. */
  unknown: number;
  /** In ascending order. */
  costs: number[];
}

/** What a lesson's remedies differ in, apart from its goal. */
const costChecks: Record<string, (trace: Trace) => Finding> = {
  idempotency: shipsOnce,
  'latency-aware-cache': noneTurnedAway('customers/calls'),
  'timing-not-load': (trace) => allServedIn(trace.header.knobs.callers, [0, Infinity])(trace),
};

function rowOf(lesson: Lesson, remedy: string): Row {
  let unknown = 0;
  const costs: number[] = [];
  const goal = oncePerTrace((trace: Trace) => {
    const finding = lesson.story.goal(trace);
    if (finding.verdict === 'unknown') unknown++;
    if (lesson.id in costChecks) costs.push(costChecks[lesson.id](trace).measured);
    return finding;
  });
  const runs = [...gradedRuns({ ...lesson, story: { ...lesson.story, goal } }, variantOf(lesson, remedy), scoredRuns)];
  return { remedy, runs, unknown, costs: costs.sort((a, b) => a - b) };
}

/** Each beat that names a winner: the code without its remedies, then the remedies. */
const comparisonsIn = memoizeByKey((lesson: Lesson): { ids: string[]; winner: string }[] =>
  storyFor(lesson)
    .beats.filter((beat) => beat.kind === 'remedies')
    .flatMap(({ script, remedies }) => {
      const winner = remedies.find(({ wins }) => wins)?.id;
      return winner ? { ids: [script.ghost, ...remedies.map(({ id }) => id)], winner } : [];
    }),
);

function storyFor(lesson: Lesson) {
  // The prose quotes scores that may not have been written yet. Only the figures matter here, so any will do.
  const scores = ['remedy well late harm', ...lesson.variants.map(({ id }) => `${id} 50 0 0`)].join('\n');
  const read = (name: string) => readFileSync(new URL(`../../${lesson.id}/${name}`, import.meta.url), 'utf8');
  return storyOf(lesson, read('story.md'), { ...meansFor(lesson), scores });
}

/** The variants in a column's charts of fifty runs. */
function chartedIn({ id }: Lesson): string[] {
  const markdown = readFileSync(new URL(`../../${id}/story.md`, import.meta.url), 'utf8');
  return columnPartsIn(markdown)
    .filter(({ is }) => is === 'fifty-runs')
    .flatMap(({ lines }) => lines.flatMap(({ text }) => /^- ([\w-]+):/.exec(text)?.[1] ?? []));
}

const rowsByLesson = new Map<string, Row[]>();

/** @returns a lesson's runs, made once for all tests. */
function rowsOf(id: string): Row[] {
  const lesson = findLesson<Lesson>(lessons, id);
  const remedies = new Set([
    ...lesson.story.remedies,
    ...comparisonsIn(lesson).flatMap(({ ids }) => ids),
    ...chartedIn(lesson),
  ]);
  const rows = rowsByLesson.get(id) ?? [...remedies].map((remedy) => rowOf(lesson, remedy));
  rowsByLesson.set(id, rows);
  return rows;
}

const countOf = ({ runs }: Row, wanted: RunGrade) => runs.filter(({ outcome }) => outcome === wanted).length;

const allScored = lessons.filter(({ story }) => Object.keys(story.danger).length > 0).map(({ id }) => id);
const scored = sampleOf(allScored, 3);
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
    const remedies = rowsOf(id).map(({ remedy }) => remedy);
    const scores = rowsOf(id).map((row) => countOf(row, 'well'));
    // A story may name no winner.
    const winner =
      scores[remedies.indexOf(comparisonsIn(findLesson(lessons, id))[0]?.winner ?? '')] ?? Math.max(...scores);
    expect(winner, `${remedies.join(', ')}: ${scores.join(', ')}`).toBe(Math.max(...scores));
    expect(winner).toBeGreaterThan(scores[0]!);
  },
);

test.each(['leader-election', 'stale-read'].filter((id) => scored.includes(id)))(
  '%s: the goal can judge every run',
  (id) => {
    expect(rowsOf(id).filter(({ unknown }) => unknown > 0)).toEqual([]);
  },
);

describe('what remedies cost', () => {
  const ifScored = (id: string) => test.runIf(scored.includes(id));
  const medianCostOf = ({ costs }: Row) => costs[25]!;

  ifScored('idempotency')(
    'idempotency: the bank’s key alone ships again in all fifty runs, and together with a claim in none',
    () => {
      const shippedAgain = rowsOf('idempotency').map((row) => [
        row.remedy,
        row.costs.filter((cost) => cost > 1).length,
      ]);
      expect(Object.fromEntries(shippedAgain)).toMatchObject({ 'bank-only': 50, corrected: 0 });
    },
  );

  ifScored('latency-aware-cache')(
    'latency-aware-cache: a limit refuses far fewer customers if the answers are kept',
    () => {
      const refused = Object.fromEntries(rowsOf('latency-aware-cache').map((row) => [row.remedy, medianCostOf(row)]));
      expect(refused).toMatchObject({
        limited: 467,
        both: 10,
        'local-limited': 305,
        'local-both': 0,
        'local-stored': 0,
      });
    },
  );

  ifScored('timing-not-load')('timing-not-load: a lock takes longest', () => {
    // Callers with only three tries may never be served, so they have no such time.
    const rows = rowsOf('timing-not-load').filter(({ remedy }) => !remedy.endsWith('three-tries'));
    expect(rows.map((row) => `${row.remedy}: ${Math.round(medianCostOf(row) / 1000)} s`)).toEqual([
      'as-written: 39 s',
      'jitter: 42 s',
      'five-a-second: 39 s',
      'semaphore: 38 s',
      'one-a-second: 50 s',
      'lock: 67 s',
    ]);
  });
});
