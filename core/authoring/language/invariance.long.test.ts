/**
 * Changes to a text that must not change a verdict. For a thorough run:
 *
 *   ZOOTROPE_TEXTS=2000 npx vitest run core/authoring/language/invariance
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { simulate } from '../../simulator/sim/simulate.ts';
import { validate } from './build/validate.ts';
import { tryParse } from './edit/draft.ts';
import { samplesOf } from './edit/phrases.ts';
import { outlines, write, type Outline } from './fixtures/generated-texts.ts';
import { parse, run, type Simulate, type TextRun } from './index.ts';
import { coverageOf } from './judge/untested.ts';
import { counters, eventForms } from './parse/events.ts';
import { runScript } from './run.ts';

const numRuns = Number(process.env['ZOOTROPE_TEXTS'] ?? 12);
const usualNames = ['ana', 'bo', 'cy'];

const otherNames = fc.shuffledSubarray(
  [
    'zed',
    'amy',
    'server-1',
    'server-2',
    'service',
    'resource',
    'customer',
    'nightly-import-job-1',
    'nightly-import-job-2',
  ],
  { minLength: 3, maxLength: 3 },
);

/** @returns for each expectation whether it holds, or that the run doesn't test it. */
function verdictsOf(result: TextRun, text: string): (boolean | 'not tested')[] {
  expect(result.diagnostics, text).toEqual([]);
  const { undecided } = coverageOf(result);
  return result.judged!.map(({ line, holds }) => (undecided.includes(line) ? 'not tested' : holds));
}

function verdicts(text: string, options: { seed?: number; simulate?: Simulate } = {}) {
  return verdictsOf(run(text, { ...options, draws: false }), text);
}

const changes = fc.record({
  names: otherNames,
  show: fc.constantFrom('show 1 s', 'show 15 s', 'show 3 min'),
  extra: fc.constantFrom('before 150 s', 'after 70 s'),
});

test('other names, another order of lines, `show` and one more expectation change no verdict', { timeout: 0 }, () => {
  const property = fc.property(outlines, changes, (outline, { names, show, extra }) => {
    const { others, expects } = outline;
    const more = `${expects[0]!.replace(/ (before|after) <\d+>$/, '')} ${extra}`;
    const changed = write(
      { ...outline, others: [show, ...others.toReversed()], expects: [more, ...expects.toReversed()] },
      names,
    );
    expect(verdicts(changed).slice(1).toReversed(), changed).toEqual(verdicts(write(outline, usualNames)));
  });
  fc.assert(property, { seed: 1, numRuns });
});

/** Pairs that exclude each other, for every counter and event of the grammar. */
const opposites: string[][] = [
  ...counters.flatMap(({ singular, plural }) => [
    [`a ${singular}`, `no ${singular}`],
    [`at least 3 ${plural}`, `at most 2 ${plural}`],
  ]),
  ...samplesOf(eventForms).flatMap(({ words }) => [
    ...['@0', '@1', '@2', 'the breaker'].flatMap((who) => [
      [`${who} ${words}`, `${who} never ${words}`],
      [`${who} always ${words}`, `${who} never ${words}`],
      [`${who} ${words} at least 2 times`, `${who} ${words} at most 1 time`],
    ]),
    [`somebody ${words}`, `nobody ${words}`],
    [`everybody ${words}`, `nobody ${words}`],
    [`at least 2 ${words}`, `at most 1 ${words}`],
  ]),
];

test('a claim and its negation never both pass', { tags: 'nightly', timeout: 0 }, () => {
  const bounds = fc.constantFrom(
    '',
    '',
    'before 15 s',
    'after 4 s',
    'after 38 s',
    'at 9 s',
    'at the end',
    'before 150 s',
  );
  for (const [outline, bound] of fc.sample(fc.tuple(outlines, bounds), { seed: 3, numRuns: Math.ceil(numRuns / 2) })) {
    const text = write({ ...outline, expects: [] }, usualNames);
    const { script, setup } = parse(text);
    const expects = opposites.flatMap(([claim, negation]) => {
      // What happens in a longer run refutes a plain “never” too.
      const isPlain = bound === 'before 150 s' && !negation!.includes('at most');
      const lines = [`expect ${claim} ${bound}`, `expect ${negation} ${isPlain ? '' : bound}`];
      const pair = lines.flatMap((line) => {
        const parsed = tryParse(write({ clients: [], others: [], expects: [line] }, usualNames), setup!.names);
        return parsed && 'expectation' in parsed ? [{ line: 0, ...parsed.expectation }] : [];
      });
      const isValid =
        pair.length === 2 && validate({ ...script, expects: pair }, () => setup!).diagnostics.length === 0;
      return isValid ? pair : [];
    });
    const judged = runScript({ ...script, expects }, setup!, { draws: false }).judged!;
    // “Nobody writes at the end” is reported as not tested.
    const passes = (at: number) => judged[at]!.holds && !(bound === 'at the end' && judged[at]!.isVacuous);
    const both = judged.flatMap(({ text: claim }, at) =>
      at % 2 === 0 && passes(at) && passes(at + 1) ? `${claim} | ${judged[at + 1]!.text}` : [],
    );
    expect(expects.length, text).toBeGreaterThan(0);
    expect.soft(both, text).toEqual([]);
  }
});

const factor = 2;

/** The generated texts don't set the servers' tick. */
const withLongerTicks: Simulate = ({ header, scenario }) => {
  const ensemble = scenario.ensemble && { ...scenario.ensemble, tickTimeMs: factor * scenario.ensemble.tickTimeMs! };
  return simulate({ header, scenario: { ...scenario, ...(ensemble && { ensemble }) } });
};

/** Writes out the starts that are implied, so that they are scaled too. */
function withStarts(outline: Outline, { setup }: TextRun): Outline {
  const clients = outline.clients.map((client, at) => ({
    ...client,
    startMs: Object.values(setup!.starts)[at] ?? client.startMs,
  }));
  return { ...outline, clients };
}

/**
 * Limitation: a client's delays before it reconnects, polls or asks again don't scale, and neither do the limits of a run. So a verdict
 * may differ if one of the runs is cut short, or if it is a race: then another seed changes it too. Nor does the minute for which callers
 * with a rate go on, so a count of their calls is compared only up to a time.
 */
test('doubling every time changes no verdict, unless it is a race', { timeout: 0 }, () => {
  const property = fc.property(outlines, (outline) => {
    const text = write(outline, usualNames);
    const original = run(text, { draws: false });
    const scaledText = write(withStarts(outline, original), usualNames, factor);
    const scaled = run(scaledText, { draws: false, simulate: withLongerTicks });
    const [before, after] = [verdictsOf(original, text), verdictsOf(scaled, scaledText)];
    const isRace = (at: number) =>
      [1, 2, 3, 4, 5, 6, 8, 9, 10, 11].some(
        (seed) =>
          verdicts(text, { seed })[at] !== before[at] ||
          verdicts(scaledText, { seed, simulate: withLongerTicks })[at] !== after[at],
      );
    const isCut = (at: number) => [original, scaled].some(({ judged }) => judged![at]!.cut);
    const isEndless = (line: string) => original.setup!.calling && /\d calls(?! before)/.test(line);
    const changed = outline.expects.filter(
      (line, at) => before[at] !== after[at] && !isCut(at) && !isEndless(line) && !isRace(at),
    );
    expect(changed, text).toEqual([]);
  });
  fc.assert(property, { seed: 2, numRuns });
});
