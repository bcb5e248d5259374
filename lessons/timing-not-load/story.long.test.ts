/** Over what a reader can press and drag, the story's words agree with the run, its judge and its picture. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { painterOf } from '../drawing-painters.ts';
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

const simulate = simulatorOf(lesson);
const markdown = readFileSync(new URL('story.md', import.meta.url), 'utf8');
const scores = readFileSync(new URL('scores.txt', import.meta.url), 'utf8');
const { beats } = storyOf(lesson, markdown, { ...meansFor(lesson), simulate, scores });
const scriptOf = (id: string) => (beats.find((beat) => beat.id === id) as { script: BeatScript }).script;
const spreadOver = (forMs: number) => ({ timing: { fromMs: 200, forMs } });
const upTo = (last: number, step: number) => Array.from({ length: last / step + 1 }, (_, index) => index * step);

/** Checks every claim that a try's words make. @returns those words. */
function checkedWords(id: string, pick: ReaderPick): string {
  const { variant, knobs, decisions, verdict, captions } = takeWords(lesson, scriptOf(id), pick, simulate);
  const trace = simulate(variant, knobs, decisions);
  const words = [verdict!.reply, verdict!.result, ...captions.map(({ html }) => html)].join(' | ').replace(/\s/g, ' ');
  const refusals = throttledCalls(trace);
  const errors = stepsInto(trace, 'caller', 'refused').length;
  const passed = stepsOf(trace, 'caller').filter(({ from, to }) => from === 'waiting' && to === 'calling');
  const claims: [RegExp, (number: number) => boolean][] = [
    [/(\d+) (?:callers )?(?:still )?gets? an error/g, (count) => count === errors && count > 0],
    [/nobody is refused|refuse[sd] nobody/gi, () => refusals.length === 0],
    [/ran out of slots|a sixth call/gi, () => refusals.length > 0],
    [/all fifty get in/gi, () => stepsInto(trace, 'caller', 'done').length === 50],
    [/refuses (\d+) call/g, (count) => count === refusals.length],
    [/= \*\*([\d.]+) slots/g, (calls) => calls >= 5 === refusals.length > 0],
    [/within the quota/gi, () => passed.length < 300],
    [/has room/gi, () => servesAtMost(4)(trace).verdict === 'holds'],
  ];
  expect(verdict!.reply, JSON.stringify(pick)).toBeDefined();
  for (const [pattern, isTrue] of claims)
    for (const [claim, number] of words.matchAll(pattern))
      expect.soft(isTrue(Number(number)), `“${claim}” for ${JSON.stringify(pick)}`).toBe(true);
  return words;
}

/** @returns what the stage shows at each sentence, and then at the proof frame. */
function frames(id: string, pick: ReaderPick): string[] {
  const { stage, stops, until } = takeOf(lesson, scriptOf(id), pick, simulate);
  return [...stops, until].map(({ atMs }) => describeStage(stage, instantAt(atMs), painterOf(stage)).join('\n'));
}

test('the burst gets five more in with each wave', () => {
  const [first, second, third] = frames('guess', { option: 'All call at once' });
  for (const fact of ['50 of 300 a minute', '5 got in; 45 retrying', '45 refused']) expect(first).toContain(fact);
  expect(second).toContain('10 got in; 40 retrying');
  expect(third).toContain('15 got in; 0 waiting; 35 errors');
});

test('a spread helps from 11 s', () => {
  for (const value of upTo(13_000, 1000))
    expect(checkedWords('spread', spreadOver(value)).includes('nobody is refused')).toBe(value >= 11_000);
});

test('a spread that is too tight rests on full slots, with all its errors counted', () => {
  const [proof] = frames('spread', spreadOver(8000));
  expect(checkedWords('spread', spreadOver(8000))).toContain('9 get an error');
  for (const fact of ['9 errors', '5 of 5 slots busy']) expect(proof).toContain(fact);
});

test('the drift rests on the refusals that it quotes, and its tally covers every round', () => {
  const pick = { option: 'Start the timers' };
  const proof = frames('timers', pick).at(-1)!;
  const numberBefore = (words: string) => Number(new RegExp(`(\\d+) ${words}`).exec(proof)![1]);
  expect(checkedWords('timers', pick)).toContain(`refused ${numberBefore('refused')} calls so far`);
  expect(numberBefore('got in') + numberBefore('retrying') + numberBefore('errors')).toBe(numberBefore('of 300'));
});

test('only the pace gets everyone in', () => {
  const passing = scriptOf('fixes').options.filter(({ id }) =>
    checkedWords('fixes', { option: id }).includes('All fifty get in'),
  );
  expect(passing.map(({ id }) => id)).toEqual(['paced-three-tries']);
});

test('a long slow spell breaks the pace, whenever the reader starts it', () => {
  for (const fromMs of upTo(2800, 700))
    expect(checkedWords('slow', { timing: { fromMs, forMs: 16_000 } })).toContain('2 s each = **8 slots**');
});

test('the gate rests with callers in line, and is safe up to a permit for each slot', () => {
  for (const value of [1, 5, 6]) {
    expect(checkedWords('permits', { value }).includes('Ran out of slots')).toBe(value > 5);
    expect(frames('permits', { value }).at(-1)).toMatch(/\d+ in line/);
  }
});

test('a dead caller’s permit idles a slot if its session outlasts its call, and else lets a sixth call through', () => {
  const option = 'Kill a caller';
  for (const value of [4000, 6000, 8000, 14_000])
    expect(checkedWords('crash', { option, value }).includes('A sixth call')).toBe(value < 8000);
  const [, idle, freed] = frames('crash', { option, value: 12_000 });
  for (const fact of ['1 dead', '5 of 5 permits taken', '4 of 5 slots busy']) expect(idle).toContain(fact);
  expect(freed).toContain('5 of 5 slots busy');
});

test.each([4000, 6000])(
  'with a session timeout of %d ms, the sixth call’s run rests while every slot is busy',
  (value) => {
    const script = scriptOf('crash');
    const { stage, until, verdict } = takeOf(lesson, script, { ...script.shown, value }, simulate);
    expect(verdict!.grade).toBe('harm');
    expect(describeStage(stage, instantAt(until.atMs), painterOf(stage)).join(' ')).toContain('5 of 5 slots busy');
  },
);
