/** Compares the search with trying every disturbance at every millisecond, which shares no code with it. */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sampled } from '../../../../e2e/suite/sampled.ts';
import { seed } from '../../../../e2e/suite/seed.ts';
import { range } from '../../../collections/range.ts';
import type { Disturbance } from '../../../machines/program/design-protocol.ts';
import type { DesignCase } from '../design.ts';
import { designOf } from '../fixtures/design-of.ts';
import { searchOf } from '../fixtures/search-of.ts';

/** Each makes two calls. */
const scripts = [
  "await log.add('a'); await log.add('b');",
  "log.add('a'); await sleep(1); log.add('b');",
  "await log.add('a'); await sleep(1); log.add('b');",
  "if ((await log.add('a')) === 1) await log.add('b');",
];

const designs = fc.record({
  script: fc.constantFrom(...scripts),
  anaMs: fc.integer({ min: 0, max: 1 }),
  boMs: fc.integer({ min: 0, max: 4 }),
  field: fc.constantFrom('text', 'memory.text'),
  forbidden: fc.shuffledSubarray(['a', 'b', 'c'], { minLength: 2 }),
});

function sourceOf({
  script,
  anaMs,
  boMs,
  field,
  forbidden,
}: typeof designs extends fc.Arbitrary<infer T> ? T : never): string {
  return `
    const ana = participant('Ana');
    const bo = participant('Bo');
    const log = participant('Log', {
      text: '',
      memory: { text: '' },
      add(letter) { this.${field} += letter; return this.${field}.length; },
    });
    at(${anaMs}, ana, async () => { ${script} });
    at(${boMs}, bo, () => log.add('c'));
    claim.always('Never this text.', () => log.${field} !== '${forbidden.join('')}');`;
}

/** @param lengthsMs of pauses, partitions and crashes. */
function everyDisturbance({ plan }: DesignCase, lengthsMs: readonly number[]): Disturbance[] {
  const [ana, bo, log] = plan.columns.map(({ id }) => id) as [string, string, string];
  const messages = [
    ...[1, 2].map((nth) => ({ who: ana, other: log, nth })),
    { who: log, other: ana, nth: 1 },
    { who: bo, other: log, nth: 1 },
  ];
  const spans = range(6).flatMap((atMs) => lengthsMs.map((forMs) => ({ atMs, forMs })));
  return [
    ...[0, 1].flatMap((start) => range(12).map((half) => ({ kind: 'start', start, atMs: half / 2 }) as const)),
    ...messages.flatMap((message) => range(6).map((ms) => ({ kind: 'delay', ...message, forMs: ms + 0.5 }) as const)),
    ...messages.map((message) => ({ kind: 'drop', ...message }) as const),
    ...spans.flatMap((span): Disturbance[] => [
      ...[ana, bo, log].flatMap((who) => (['pause', 'kill'] as const).map((kind) => ({ kind, who, ...span }))),
      ...[ana, bo].map((who) => ({ kind: 'partition', who, other: log, ...span }) as const),
    ]),
  ];
}

const sizes = ['as written', 'start', 'delay', 'fault', 'pair'];

function sizeOf([first, second]: readonly Disturbance[]): string {
  if (!first || second) return first ? 'pair' : 'as written';
  return sizes.includes(first.kind) ? first.kind : 'fault';
}

function smallestByEnumeration(designCase: DesignCase): string | undefined {
  const singles = everyDisturbance(designCase, [0.5, 1.5, 2.5, 3.5, 4.5, 5.5]).map((single) => [single]);
  // To stay quick, pairs have only short crashes. In these designs, delays and drops can do what the other faults can.
  const some = everyDisturbance(designCase, [0.5]).filter(({ kind }) => kind !== 'pause' && kind !== 'partition');
  const pairs = some.flatMap((first, index) => some.slice(index + 1).map((second) => [first, second]));
  const all = [[], ...singles, ...pairs];
  return sizes.find((size) => all.some((each) => sizeOf(each) === size && !designCase.run(each).claims[0]!.holds));
}

/** Whatever the seed, one needs a late message and one a fault. */
const examples = [
  { script: scripts[1]!, anaMs: 0, boMs: 4, field: 'text', forbidden: ['b', 'a'] },
  { script: scripts[0]!, anaMs: 0, boMs: 4, field: 'memory.text', forbidden: ['b', 'c'] },
];

test.each(fc.sample(designs, { seed, examples, numRuns: sampled(10) }))(
  `seed ${seed}, design %#: the search finds a counterexample of the same size, or none`,
  async (design) => {
    const source = sourceOf(design);
    const { counterexample } = await searchOf(source);
    const { cases } = await designOf(source);
    expect(counterexample && sizeOf(counterexample.disturbances), source).toBe(smallestByEnumeration(cases[0]!));
  },
);
