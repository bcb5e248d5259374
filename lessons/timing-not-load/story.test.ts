/** Over what a reader can press and drag, the story's words agree with the run, its judge and its picture. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { painterOf } from '../../core/pictures/drawings/painters.ts';
import { stepsInto, stepsOf } from '../../core/analysis/facts/steps.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import { instantAt } from '../../core/pictures/stage/track.ts';
import { meansFor } from '../kit/fixtures/means.ts';
import { simulatorOf } from '../kit/source/finished/picked-run.ts';
import { takeOf, takeWords } from '../kit/source/finished/take.ts';
import { storyOf } from '../kit/story/story-of.ts';
import type { BeatScript, ReaderPick } from '../kit/story/story.ts';
import { servesAtMost, throttledCalls } from './checks.ts';
import lesson from './lesson.ts';
import { deathMs } from './readings.ts';

const simulate = simulatorOf(lesson);
const markdown = readFileSync(new URL('story.md', import.meta.url), 'utf8');
const { beats } = storyOf(lesson, markdown, { ...meansFor(lesson), simulate });
const scriptOf = (step: string) => (beats.find((beat) => beat.step === step) as { script: BeatScript }).script;
const spreadOver = (forMs: number) => ({ timing: { fromMs: 200, forMs } });
const upTo = (last: number, step: number) => Array.from({ length: last / step + 1 }, (_, index) => index * step);

/** Checks every claim that a try's words make. @returns those words. */
function checkedWords(step: string, pick: ReaderPick): string {
  const { variant, knobs, decisions, verdict, captions } = takeWords(lesson, scriptOf(step), pick, simulate);
  const trace = simulate(variant, knobs, decisions);
  const words = [verdict!.reply, verdict!.result, ...captions.map(({ html }) => html)].join(' | ').replace(/\s/g, ' ');
  const refusals = throttledCalls(trace);
  const errors = stepsInto(trace, 'caller', 'refused').length;
  const passed = stepsOf(trace, 'caller').filter(({ from, to }) => from === 'waiting' && to === 'calling');
  const claims: [RegExp, (number: number) => boolean][] = [
    [/(\d+) (?:still )?gets? an error/g, (count) => count === errors && count > 0],
    [/all (\d+) (?:have|get)/gi, (count) => count === stepsInto(trace, 'caller', 'done').length],
    [/nobody is refused|refuses nobody|nothing went wrong/gi, () => verdict!.grade !== 'harm'],
    [/ran out of slots/gi, () => verdict!.grade === 'harm'],
    [/no errors|all answered|all fifty get in|retries will get in/gi, () => errors === 0],
    [/refuses (\d+) call/g, (count) => count === refusals.length],
    [/= \*\*([\d.]+) at once/g, (calls) => calls >= 5 === refusals.length > 0],
    [/calm for (\d+) s/gi, (seconds) => seconds > 13 && Math.round(refusals[0]!.atMs / 1000) === seconds],
    [/very first round/g, () => refusals[0]!.atMs < 12_000],
    [/never reaches its limit/gi, () => passed.length < 300],
    [/lets all fifty through/gi, () => passed[49]!.atMs < 300],
    [/four slots stay empty/gi, () => servesAtMost(1)(trace).verdict === 'holds'],
    [/share four slots/g, () => stepsInto(trace, 'model', 'full').length === 1],
    [/in use again/g, () => stepsInto(trace, 'model', 'full').length > 1],
  ];
  expect(verdict!.reply, JSON.stringify(pick)).toBeDefined();
  for (const [pattern, isTrue] of claims)
    for (const [claim, number] of words.matchAll(pattern))
      expect.soft(isTrue(Number(number)), `“${claim}” for ${JSON.stringify(pick)}`).toBe(true);
  return words;
}

/** @returns what the stage shows at each sentence, and then at the proof frame. */
function frames(step: string, pick: ReaderPick): string[] {
  const { stage, stops, until } = takeOf(lesson, scriptOf(step), pick, simulate);
  return [...stops, until].map(({ atMs }) => describeStage(stage, instantAt(atMs), painterOf(stage)).join('\n'));
}

test('the burst gets five more in with each sentence', () => {
  const [first, second, third] = frames('Guess', { option: 'All call at once' });
  for (const fact of ['50 of 300 a minute', '5 got in; 45 retrying', '45 refused']) expect(first).toContain(fact);
  expect(second).toContain('10 got in; 40 retrying');
  expect(third).toContain('15 got in; 0 waiting; 35 errors');
});

test('a spread helps from 10.5 s, but on timers only for the first round', () => {
  for (const value of upTo(13_000, 500))
    expect(checkedWords('Spread it', spreadOver(value)).includes('nobody is refused')).toBe(value >= 10_500);
  for (const value of [0, 10_000, 10_500, 13_000])
    expect(checkedWords('Spread it', { option: 'timers-three-tries', ...spreadOver(value) }).includes('drift')).toBe(
      value >= 10_500,
    );
});

test('the drift rests on the refusals that it quotes, and shows who has run out of tries', () => {
  const pick = { option: 'timers-three-tries', ...spreadOver(12_000) };
  const [proof] = frames('Spread it', pick);
  expect(proof).toContain(`${/(\d+) calls are refused/.exec(checkedWords('Spread it', pick))![1]} refused`);
  expect(proof).toMatch(/\d+ retrying/);
  expect(proof).toMatch(/[1-9]\d* error/);
});

test('timers change nothing about the first round', () => {
  const refusalsMs = scriptOf('Spread it').options.map(({ id }) =>
    throttledCalls(simulate(id, { withinMs: 0 }, [])).flatMap(({ atMs }) => (atMs < 12_000 ? atMs : [])),
  );
  expect(refusalsMs[1]).toEqual(refusalsMs[0]);
});

test('two fixes answer everyone in time', () => {
  const passing = scriptOf('Fix it').options.filter(({ id }) =>
    checkedWords('Fix it', { option: id }).includes('All answered'),
  );
  expect(passing.map(({ id }) => id)).toEqual(['paced-three-tries', 'semaphore-three-tries']);
});

test('a long slow spell breaks the pace whenever it starts, and never the semaphore', () => {
  for (const fromMs of upTo(4900, 700))
    for (const forMs of [0, 200, 500, 1000, 2500, 16_000]) {
      const words = checkedWords('Attack it', { option: 'paced-three-tries', timing: { fromMs, forMs } });
      if (forMs === 0) expect(words).toContain('Nothing went wrong');
      if (forMs === 16_000) expect(words).toContain('**4** calls a second × **2 s** = **8 at once**');
    }
  for (const forMs of [0, 2500, 16_000])
    expect(checkedWords('Attack it', { option: 'semaphore-three-tries', timing: { fromMs: 0, forMs } })).toContain(
      'Nobody is refused',
    );
});

test('a dead caller’s permit leaves a slot empty until its session expires', () => {
  const option = 'Kill a caller';
  const { min, max, step } = scriptOf('Kill one').drag!;
  expect(scriptOf('Kill one').fault!.timing.fromMs).toBe(deathMs);
  for (let forMs = min; forMs <= max; forMs += step)
    checkedWords('Kill one', { option, timing: { fromMs: deathMs, forMs } });
  const [stuck, freed] = frames('Kill one', { option });
  for (const fact of ['1 dead', '5 of 5 permits taken', '4 of 5 slots busy']) expect(stuck).toContain(fact);
  expect(freed).toContain('5 of 5 slots busy');
});

test('a spread that is too tight rests on full slots, with all its errors counted', () => {
  const [proof] = frames('Spread it', spreadOver(8000));
  expect(checkedWords('Spread it', spreadOver(8000))).toContain('9 get an error');
  for (const fact of ['9 errors', '5 of 5 slots busy']) expect(proof).toContain(fact);
});
