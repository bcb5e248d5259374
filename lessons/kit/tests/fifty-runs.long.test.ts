import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Trace } from '../../../core/trace/record.ts';
import { findLesson } from '../choose.ts';
import { lessons } from '../../index.ts';
import type { Lesson } from '../lesson.ts';
import { variantOf } from '../model.ts';
import { type RunGrade, type Stroke, strokesOf } from '../story/fifty-runs.ts';
import { beatsIn } from '../story/markdown.ts';

/** The fifty runs of one remedy. */
interface Row {
  remedy: string;
  strokes: Stroke[];
  /** How many of them the goal can't judge. Their strokes show them as harm. */
  unknown: number;
}

function rowOf(lesson: Lesson, remedy: string): Row {
  let unknown = 0;
  const goal = (trace: Trace) => {
    const finding = lesson.story.goal(trace);
    if (finding.verdict === 'unknown') unknown++;
    return finding;
  };
  const strokes = [...strokesOf({ ...lesson, story: { ...lesson.story, goal } }, variantOf(lesson, remedy), 50)];
  return { remedy, strokes, unknown };
}

const rowsByLesson = new Map<string, Row[]>();

/** @returns the same runs as on the lesson's page, made once for all tests. */
function rowsOf(id: string): Row[] {
  const lesson = findLesson<Lesson>(lessons, id);
  const rows = rowsByLesson.get(id) ?? lesson.story.remedies.map((remedy) => rowOf(lesson, remedy));
  rowsByLesson.set(id, rows);
  return rows;
}

const countOf = ({ strokes }: Row, wanted: RunGrade) => strokes.filter(({ outcome }) => outcome === wanted).length;
const costsOf = ({ strokes }: Row) => strokes.map(({ cost }) => cost!.amount).sort((a, b) => a - b);
const medianCostOf = (row: Row) => costsOf(row)[25]!;

/** What each lesson's runs show, and for each remedy how many of them go well, are late, and do harm. */
const expected: [id: string, point: string, counts: Record<string, [well: number, late: number, harm: number]>][] = [
  [
    'circuit-breaker',
    'only the failure rate opens when it should',
    { 'as-written': [11, 0, 39], fifty: [21, 0, 29], corrected: [50, 0, 0], 'in-a-row': [31, 0, 19] },
  ],
  [
    'clocks',
    'only a version check and a vector clock always keep the correction',
    {
      'as-written': [21, 0, 29],
      accurate: [44, 0, 6],
      corrected: [50, 0, 0],
      counter: [39, 0, 11],
      vector: [25, 25, 0],
    },
  ],
  [
    'dead-holder',
    'only a timeout on the work hands the lock on at once, and the session timeout makes no difference',
    {
      'as-written': [11, 0, 39],
      'short-session': [11, 0, 39],
      'work-timeout': [50, 0, 0],
      impatient: [11, 0, 39],
      watchdog: [11, 39, 0],
    },
  ],
  [
    'did-it-happen',
    'asking the bank first helps unless it is slow, and only a key always does',
    {
      'as-written': [18, 0, 32],
      'ask-first': [42, 0, 8],
      once: [10, 0, 40],
      corrected: [50, 0, 0],
      patient: [31, 0, 19],
    },
  ],
  [
    'idempotency',
    'a lock fails whenever its holder dies, and only a key that the bank knows always holds',
    {
      'as-written': [21, 0, 29],
      lock: [31, 0, 19],
      'bank-only': [50, 0, 0],
      claim: [38, 0, 12],
      corrected: [50, 0, 0],
      'fast-store': [23, 0, 27],
    },
  ],
  [
    'kazoo-retry',
    'only a timeout on the call itself always ends it in time',
    {
      'as-written': [10, 14, 26],
      'no-retries': [10, 14, 26],
      each: [50, 0, 0],
      sooner: [7, 17, 26],
      session: [10, 18, 22],
    },
  ],
  [
    'latency-aware-cache',
    'only a limit keeps customers from waiting',
    {
      'as-written': [10, 0, 40],
      'one-query': [10, 0, 40],
      faster: [17, 0, 33],
      kept: [16, 0, 34],
      limited: [50, 0, 0],
      both: [50, 0, 0],
    },
  ],
  [
    'leader-election',
    'old orders are obeyed unless everyone hears of the new leader first',
    {
      'as-written': [7, 0, 43],
      timed: [33, 0, 17],
      numbered: [41, 0, 9],
      announced: [50, 0, 0],
      'steps-down': [40, 0, 10],
    },
  ],
  [
    'lease',
    'only counting from the request lets no late write through',
    { 'as-written': [27, 0, 23], margin: [38, 0, 12], corrected: [50, 0, 0], often: [40, 0, 10] },
  ],
  [
    'lock-recipe',
    'only reading the line again is both safe and prompt',
    { 'as-written': [19, 0, 31], patient: [33, 0, 17], corrected: [50, 0, 0], holder: [0, 0, 50], polling: [0, 50, 0] },
  ],
  [
    'lost-watch',
    'only reading in each new session always brings the new price at once',
    {
      'as-written': [8, 0, 42],
      persistent: [8, 0, 42],
      'watch-again': [31, 0, 19],
      corrected: [50, 0, 0],
      poll: [22, 28, 0],
      'long-session': [31, 1, 18],
    },
  ],
  [
    'orphan-lock',
    'only asking until there is an answer always hands the lock on at once',
    { 'as-written': [19, 0, 31], 'short-session': [19, 0, 31], corrected: [50, 0, 0], 'own-session': [19, 31, 0] },
  ],
  [
    'partial-failure',
    'only an undo that names its order always leaves the count right',
    {
      'as-written': [23, 0, 27],
      once: [34, 0, 16],
      repeats: [41, 0, 9],
      corrected: [50, 0, 0],
      capped: [38, 0, 12],
      confirmed: [16, 0, 34],
    },
  ],
  [
    'retry-storm',
    'one layer with a budget recovers far more often than any other',
    {
      'as-written': [25, 0, 25],
      random: [22, 0, 28],
      cancel: [25, 0, 25],
      budget: [28, 0, 22],
      both: [49, 0, 1],
      one: [33, 0, 17],
    },
  ],
  [
    'runs-twice',
    'a note bills everyone once most often',
    {
      'as-written': [0, 0, 50],
      skip: [10, 0, 40],
      'hold-longer': [35, 0, 15],
      corrected: [49, 0, 1],
      leader: [42, 0, 8],
    },
  ],
  [
    'stale-read',
    'only the marked version always ships to the latest address',
    { 'as-written': [14, 0, 36], wait: [18, 0, 32], sync: [37, 0, 13], corrected: [50, 0, 0], version: [37, 0, 13] },
  ],
  [
    'thundering-herd',
    'only a line of idle workers always spares the shop and takes the new task',
    {
      'as-written': [8, 0, 42],
      jitter: [8, 0, 42],
      faster: [41, 0, 9],
      watch: [4, 0, 46],
      corrected: [50, 0, 0],
      rarely: [0, 34, 16],
    },
  ],
  [
    'timing-not-load',
    'only those that count calls in progress are never refused',
    {
      'as-written': [22, 0, 28],
      jitter: [22, 0, 28],
      'five-a-second': [30, 0, 20],
      semaphore: [50, 0, 0],
      'one-a-second': [43, 0, 7],
      lock: [50, 0, 0],
    },
  ],
  [
    'two-holders',
    'only the token saves every report',
    {
      'as-written': [6, 0, 44],
      'short-session': [3, 0, 47],
      'long-session': [24, 0, 26],
      careful: [35, 0, 15],
      corrected: [50, 0, 0],
    },
  ],
  [
    'which-lock',
    'only a check inside the write, with a timeout on the work, always goes well',
    {
      'as-written': [1, 13, 36],
      'long-term': [9, 13, 28],
      etcd: [19, 13, 18],
      postgres: [19, 13, 18],
      corrected: [37, 13, 0],
      both: [50, 0, 0],
    },
  ],
];

test.each(expected)('%s: %s', (id, _point, counts) => {
  const found = rowsOf(id).map((row) => [
    row.remedy,
    [countOf(row, 'well'), countOf(row, 'late'), countOf(row, 'harm')],
  ]);
  expect(found).toEqual(Object.entries(counts));
});

test.each(lessons.map(({ id }) => id))(
  '%s: no remedy goes well more often than the story’s winner, and the winner beats the code as it is',
  (id) => {
    const beats = beatsIn(readFileSync(new URL(`../../${id}/story.md`, import.meta.url), 'utf8'), () => undefined);
    const ticked = beats.find(({ kind }) => kind === 'remedies')?.items.find(({ key }) => key.endsWith(' ✓'));
    const remedies = rowsOf(id).map(({ remedy }) => remedy);
    const scores = rowsOf(id).map((row) => countOf(row, 'well'));
    const winner = scores[remedies.findIndex((remedy) => ticked?.key === `${remedy} ✓`)];
    expect(winner, `${remedies.join(', ')}: ${scores.join(', ')}`).toBe(Math.max(...scores));
    expect(winner).toBeGreaterThan(scores[0]!);
  },
);

test.each(['leader-election', 'stale-read'])('%s: the goal can judge every run', (id) => {
  expect(rowsOf(id).filter(({ unknown }) => unknown > 0)).toEqual([]);
});

describe('what remedies cost', () => {
  test('idempotency: the bank’s key alone ships again in all fifty runs, and together with a claim in none', () => {
    const shippedAgain = rowsOf('idempotency').map((row) => [
      row.remedy,
      costsOf(row).filter((cost) => cost > 1).length,
    ]);
    expect(Object.fromEntries(shippedAgain)).toMatchObject({ 'bank-only': 50, corrected: 0 });
  });

  test('latency-aware-cache: stale answers spare most customers an error', () => {
    expect(rowsOf('latency-aware-cache').map((row) => `${row.remedy}: ${medianCostOf(row)} refused`)).toEqual([
      'as-written: 0 refused',
      'one-query: 0 refused',
      'faster: 0 refused',
      'kept: 0 refused',
      'limited: 32 refused',
      'both: 4 refused',
    ]);
  });

  test('timing-not-load: a lock takes longest', () => {
    expect(rowsOf('timing-not-load').map((row) => `${row.remedy}: ${Math.round(medianCostOf(row) / 1000)} s`)).toEqual([
      'as-written: 39 s',
      'jitter: 42 s',
      'five-a-second: 39 s',
      'semaphore: 38 s',
      'one-a-second: 50 s',
      'lock: 67 s',
    ]);
  });
});
