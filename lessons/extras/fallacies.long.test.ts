import { describe, expect, test } from 'vitest';
import { range } from '../../core/collections/range.ts';
import { textWidth } from '../../core/pictures/shapes/shape.ts';
import { lessons } from '../index.ts';
import { type Fallacy, fallacies, linkedLessons } from './fallacies.ts';
import { administrator, timeoutsOf } from './fallacies/administrator.ts';
import { fallacyClip } from './fallacies/clip.ts';
import { cost, workers } from './fallacies/cost.ts';
import { latency, pageLoad } from './fallacies/latency.ts';
import { reliable } from './fallacies/reliable.ts';
import { runFallacy } from './fallacies/run.ts';
import { figureSizes } from './fallacies/sheet.ts';

/** The headings at the last level: as written, with the fix that fails, and with the cure. They count the work that was done. */
const headings: Record<Fallacy['id'], [string, string, string]> = {
  reliable: [
    '2 orders shipped unconfirmed, and Bo never paid.',
    'Cleo is charged twice.',
    '4 orders shipped, each paid once.',
  ],
  latency: ['3 customers waited 640 ms.', '1 customer waited 640 ms.', 'Every page loads within 80 ms.'],
  bandwidth: [
    '4 orders waited for more than 1 s.',
    '4 orders waited for more than 1 s.',
    'Every order gets out within 1 ms.',
  ],
  secure: ['4 books sold for $1.', '4 books sold for $1.', '6 books sold for $20.'],
  topology: ['3 orders failed.', '3 orders failed.', 'All 6 orders are served.'],
  administrator: ['7 orders packed twice.', '7 orders packed twice.', '10 orders packed, each once.'],
  cost: ['The bill is $175 a month.', 'An order waited 411 ms.', 'Orders are picked up at once, for $4 a month.'],
  homogeneous: [
    '2 parcels went to the wrong house.',
    '2 parcels went to the wrong house.',
    '5 parcels reached the right house.',
  ],
};

describe.each(fallacies)('$believed', ({ id, levels, fixes, cure, code }) => {
  const verdictOf = (level: number, fix?: string) => fallacyClip(id, { level, fix }).verdict;
  const worst = levels.at(-1)!;
  const [harm, stillHarm, cured] = headings[id];

  test('works while it is true', () => {
    expect(verdictOf(levels[0]!).isGood).toBe(true);
  });

  test('does harm once the reader makes it false', () => {
    expect(verdictOf(worst)).toMatchObject({ isGood: false, heading: harm });
  });

  test('still does harm with the tempting fix', () => {
    const tempting = fixes.find((fix) => fix.id !== cure)!;
    expect(verdictOf(worst, tempting.id)).toMatchObject({ isGood: false, heading: stillHarm });
  });

  test('gets all of its work done with the cure, at every level', () => {
    expect(verdictOf(worst, cure).heading).toBe(cured);
    expect(levels.filter((level) => !verdictOf(level, cure).isGood)).toEqual([]);
  });

  test('has fixes that each change one line', () => {
    for (const { line, text } of fixes)
      expect(code.with(line, text).filter((own, at) => own !== code[at])).toEqual([text]);
  });

  test('narrates steps that all differ, within every run', () => {
    for (const level of levels)
      for (const fix of [undefined, ...fixes]) {
        const { steps, startMs, endMs } = fallacyClip(id, { level, fix: fix?.id });
        const texts = steps.map(({ text }) => text);
        expect(texts.length).toBeGreaterThan(0);
        expect(texts).toEqual([...new Set(texts)]);
        expect(texts.join(' ')).not.toMatch(/NaN|undefined|Infinity/);
        expect(steps.filter(({ atMs, text }) => !text || atMs <= startMs || atMs >= endMs)).toEqual([]);
      }
  });

  test('keeps every label whole and inside its picture, in every run', () => {
    const choices = levels.flatMap((level) => [undefined, ...fixes].map((fix) => ({ level, fix: fix?.id })));
    const wrong = choices.flatMap((choice) => {
      const { draw, startMs, endMs, verdict } = fallacyClip(id, choice);
      const instants = range(9).map((step) => startMs + ((endMs - startMs) * step) / 8);
      const shapes = instants.flatMap((atMs) => draw(atMs, figureSizes.small));
      expect(JSON.stringify([verdict, shapes])).not.toMatch(/NaN|undefined|null|Infinity/);
      return shapes.filter((shape) => {
        if (shape.is !== 'text') return false;
        const width = textWidth(shape.text, shape.size);
        const left = shape.x - { start: 0, middle: width / 2, end: width }[shape.anchor];
        return left < -1 || left + width > figureSizes.small.width + 1;
      });
    });
    expect(wrong).toEqual([]);
  });
});

test('the key cures random losses too, and a plain retry doesn’t', () => {
  const harmedRuns = (fix: string): number =>
    range(50).filter((seed) => {
      const lossy: typeof reliable = {
        ...reliable,
        scenario: (choice) => {
          const scenario = reliable.scenario(choice);
          return { ...scenario, network: { ...scenario.network, loss: 0.2 }, endMs: 30_000 };
        },
      };
      return !reliable.judge(runFallacy(lossy, { level: 0, fix }, seed)).isGood;
    }).length;
  expect(harmedRuns('key')).toBe(0);
  expect(harmedRuns('retry')).toBeGreaterThan(15);
});

test('Ana counts on the session that she asked for, unless she reads what was granted', () => {
  const assumedMs = (fix?: string): number => timeoutsOf(runFallacy(administrator, { level: 6, fix })).assumedMs;
  expect([undefined, 'longer', 'granted'].map(assumedMs)).toEqual([20_000, 60_000, 6000]);
});

test('a local cache spares every customer but the first', () => {
  const run = runFallacy(latency, { level: 80, fix: 'cache' });
  expect(range(3).map((page) => pageLoad(run, page)!.tookMs)).toEqual([640, 0, 0]);
});

test('at the highest price, no length of sleep meets both targets', () => {
  const isGood = (sleepMs: number): boolean => {
    const tuned: typeof cost = {
      ...cost,
      scenario: (choice) => {
        const scenario = cost.scenario(choice);
        const sleepers = workers.map((name) => [name, { ...scenario.actors[name]!, input: { sleepMs, waits: false } }]);
        return { ...scenario, actors: { ...scenario.actors, ...Object.fromEntries(sleepers) } };
      },
    };
    return cost.judge(runFallacy(tuned, { level: 100 })).isGood;
  };
  expect(
    range(80)
      .map((step) => 25 * (step + 1))
      .filter(isGood),
  ).toEqual([]);
});

test('the calls to the queue add up', () => {
  for (const fix of [undefined, 'wait']) {
    const [calls, found, others] = fallacyClip('cost', { level: 100, fix }).verdict.why.match(/\d+/g)!.map(Number);
    expect(found! + others!).toBe(calls);
  }
});

test.each(fallacies.filter(({ proof }) => proof))('the proof of “$believed” holds', ({ id, proof, fixes, levels }) => {
  for (const clause of proof!.split('; ')) {
    const [, negation, fix, level] = /^(not )?harm in (\S+) at (\d+)$/.exec(clause) ?? [];
    expect(['as-written', ...fixes.map((each) => each.id)], clause).toContain(fix);
    expect(levels, clause).toContain(Number(level));
    const { verdict } = fallacyClip(id, { level: Number(level), fix: fix === 'as-written' ? undefined : fix });
    expect(verdict.isGood, clause).toBe(negation !== undefined);
  }
});

test('every linked lesson exists', () => {
  expect(lessons.map(({ id }) => id)).toEqual(expect.arrayContaining([...linkedLessons]));
});
