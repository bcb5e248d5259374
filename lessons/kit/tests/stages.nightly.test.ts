/**
 * Sweeps the stages of the runs that a lesson's test doesn't have: other seeds, random faults, recordings and texts.
 * `ZOOTROPE_STAGES=full` makes that five seeds of every variant, and 500 runs with random faults.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { shortLabelProblems } from '../../../core/pictures/fixtures/short-label-problems.ts';
import { run } from '../../../core/authoring/language/index.ts';
import { harmsOf } from '../../../core/authoring/language/judge/harms.ts';
import { goesWell } from '../../../core/authoring/language/judge/verdict.ts';
import { stageOfText } from '../../../core/authoring/language/stage.ts';
import { formatDecision } from '../../../core/simulator/scenario/decision.ts';
import { streams } from '../../../core/simulator/sim/server/streams.ts';
import { harmProblems, recoloured } from '../../../core/pictures/fixtures/harm-problems.ts';
import { readTrace } from '../../../core/trace/ndjson.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { exampleTexts } from '../../extras/example-texts.ts';
import { editions } from '../fixtures/editions.ts';
import { randomFaults } from '../fixtures/random-faults.ts';
import { isFullSweep, stagedRunProblems, stageProblems, steppedVariants } from '../fixtures/stage-problems.ts';
import { viewedRun } from '../fixtures/viewed-run.ts';
import { faultTargets, type Model } from '../model.ts';
import { play } from '../run.ts';

const fullSweep = { seeds: 5, runsWithFaults: 500 };
/** A run with more records than this is repeated only in the full sweep. */
const longRun = 400;

const problemsIn = (model: Model, trace: Trace): string[] => stagedRunProblems(model, viewedRun(model, trace));

const variants = editions.flatMap(({ name, model, small }) =>
  steppedVariants(model).map((variant) => ({ name: `${name}/${variant.id}`, model, choices: small(variant) })),
);

/** @returns how many more seeds a variant is run with, and how many times with faults. */
function repeatsOf(index: number, { records }: Trace): { seeds: number; faults: number } {
  if (!isFullSweep) return records.length <= longRun ? { seeds: 1, faults: 2 } : { seeds: 0, faults: 0 };
  const faultsBefore = (at: number) => Math.floor((at * fullSweep.runsWithFaults) / variants.length);
  return { seeds: fullSweep.seeds - 1, faults: faultsBefore(index + 1) - faultsBefore(index) };
}

const rows = variants.map(({ name }, index) => [name, index] as const);

test.each(sampleOf(rows, 100))('%s has a true stage under other seeds and faults', (name, index) => {
  const { model, choices } = variants[index]!;
  const trace = play(model, choices);
  const problems: string[] = [];
  const { seeds, faults } = repeatsOf(index, trace);
  for (let count = 1; count <= seeds; count++)
    problems.push(...problemsIn(model, play(model, { ...choices, seed: choices.seed + count })));
  const draw = streams(1)(name);
  const targets = faultTargets(choices.variant, choices.knobs);
  for (let count = 0; count < faults; count++) {
    const decisions = randomFaults(trace, targets, draw);
    const stageIt = () => problems.push(...problemsIn(model, play(model, { ...choices, decisions })));
    expect(stageIt, decisions.map(formatDecision).join(' ')).not.toThrow();
  }
  expect(problems).toEqual([]);
});

const root = join(import.meta.dirname, '../..');
const recordings = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((path) =>
  /recorded\/.*\.ndjson$/.test(path),
);

test.each(recordings)('%s has a true stage', (path) => {
  const { model } = editions.find(({ name }) => path.startsWith(`${name}/recorded/`))!;
  expect(problemsIn(model, readTrace(readFileSync(join(root, path), 'utf8')))).toEqual([]);
});

const moreTexts = Object.entries({
  'with a TTL of a century': 'ana and bo take /lock, work 5 s\non redis\nttl 876000 h',
  'with a lock around calls': '3 users take /lock, call api, try 3 times\napi serves 1 call at a time',
  'with a rate limit':
    '9 users call api at once, keep to 5 calls a second\napi allows 2 calls a second\n1 s: pause api for 2 s',
  'with retries and a breaker':
    '2 users call api at once, try 3 times\nthe breaker opens after 2 failures for 2 s\nkill api for 1 s',
}).map(([name, text]) => ({ name, text }));

test.each([...exampleTexts, ...moreTexts])('the text $name has a true stage', ({ text }) => {
  const played = run(text);
  const [stage, setup] = [stageOfText(played)!, played.setup!];
  const harms = harmsOf(played.run!, setup);
  expect([
    ...stageProblems(stage, played.run!.trace, setup.actors),
    ...harmProblems(harms, stage, played.figure!),
    ...shortLabelProblems(played.figure),
  ]).toEqual([]);
  expect(stageOfText({ ...played, setup: { ...setup, lanes: recoloured(setup.lanes, 'harm') } })!.steps).toEqual(
    stage.steps,
  );
  expect(harms.length > 0 && goesWell(played)).toBeFalsy();
});
