import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../../../core/trace/record.ts';
import leaderElection from '../../leader-election/lesson.ts';
import type { Lesson } from '../lesson.ts';
import { variantOf } from '../model.ts';
import twoHolders from '../../two-holders/lesson.ts';
import { runsOf } from './atlas.ts';
import type { Sides, MapPoint } from './danger-map.ts';
import { type RunAt, surveyMap } from './survey-map.ts';
import { writtenRuns } from './written-run.ts';

const sides: Sides = { begins: ['fromMs', 0, 10_000], lasts: ['forMs', 0, 36_000] };
const textOn = (service: string, ...more: string[]) =>
  [`ana and bo take the lock on ${service}, work 4.5 s, write the report`, '2 s: pause ana for 20 s', ...more].join(
    '\n',
  );

function ofLesson(lesson: Lesson, variant: string): [string, Sides, () => RunAt] {
  const map = lesson.story.map!;
  return [`${lesson.id}/${variant}`, map, () => runsOf(lesson, map, variantOf(lesson, variant))];
}

function ofText(name: string, text: string): [string, Sides, () => RunAt] {
  return [name, sides, () => writtenRuns(text, sides)];
}

/** What the actors did and when, without the news of the fault itself. */
function stepsIn(records: readonly TraceRecord[]): string {
  const steps = records.flatMap((record) => (record.kind === 'step' && record.event.type !== 'fault' ? [record] : []));
  return JSON.stringify(steps.map(({ atMs, actor, event, to, effects }) => [atMs, actor, event, to, effects]));
}

describe.each([
  ofLesson(twoHolders, 'careful'),
  ofLesson(leaderElection, 'timed'),
  ...['ZooKeeper', 'Redis', 'etcd', 'Kubernetes', 'Postgres'].map((on) => ofText(`a text on ${on}`, textOn(on))),
  ofText('a text with another fault', textOn('ZooKeeper', '3 s: partition ana for 2 s')),
])('the map of %s', (_, map, runs) => {
  test('is the same whether equivalent runs are skipped or not, and takes fewer runs', () => {
    const runAt = runs();
    const surveyed = (keyOf: RunAt['keyOf']) => {
      let made = 0;
      const counted: RunAt = (spot, seed) => (made++, runAt(spot, seed));
      if (keyOf) counted.keyOf = keyOf;
      return { surveys: [...surveyMap(map, counted, 7, 8)], made };
    };
    const [skipping, whole] = [surveyed(runAt.keyOf), surveyed(undefined)];
    expect(skipping.surveys).toEqual(whole.surveys);
    expect(skipping.made).toBeLessThan(whole.made);
  });

  test('has the same steps at spots with the same key', () => {
    const runAt = runs();
    const beginnings = [1000, 1100, 1500, 3000, 3600, 4000, 5000, 5500, 6000];
    const spots = [9000, 22_000].flatMap((toMs) =>
      beginnings.map((beginsMs): MapPoint => ({ beginsMs, lastsMs: toMs - beginsMs })),
    );
    const byKey = new Map<string, string>();
    for (const spot of spots) {
      const [key, steps] = [runAt.keyOf!(spot, 7), stepsIn(runAt(spot, 7).records)];
      expect(steps, JSON.stringify(spot)).toBe(byKey.get(key) ?? steps);
      byKey.set(key, steps);
    }
    expect(byKey.size).toBeLessThan(spots.length);
  });
});

test.each(['expect a false holder', 'expect bo holds the lock before 5 s'])(
  'no run is skipped for “%s”, which may depend on when the freeze begins',
  (expected) => {
    expect(writtenRuns(textOn('Redis', expected), sides).keyOf).toBeUndefined();
  },
);
