import { expect, test } from 'vitest';
import { describeStage } from '../../core/frame/stage/describe.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { stageFor } from '../kit/stage.ts';
import lesson from './lesson.ts';

test.each([
  ['as-written', { second: 0, third: 2 }, /it worked,? and two servers have/],
  ['as-written', { second: 2, third: 2 }, /it failed,? and no server has/],
  ['as-written', {}, /it failed,? but two servers have/],
  ['saga', {}, /it failed,? but a majority still serves/],
  ['corrected', {}, /unknown,? and all three have/],
])('%s with %j ends as %s', (variant, knobs, says) => {
  expect(whatHappened(lesson, runOf(lesson, variant, 7, knobs)).says).toMatch(says);
});

test.each([
  ['as-written', 'applied'],
  ['saga', 'performed'],
  ['corrected', 'stored'],
])('%s loses the two OKs to its write, and nothing else', (variant, type) => {
  for (const seed of [1, 2, 3, 4, 5]) {
    const { records } = runOf(lesson, variant, seed);
    const lost = records.filter(({ kind }) => kind === 'lost').map(({ cause }) => records[cause!]);
    expect(lost).toMatchObject([{ message: { type } }, { message: { type } }]);
  }
});

test('the stage shows the answers that Ana has, and what each server really holds', () => {
  const stage = stageFor(lesson, runOf(lesson, 'as-written'));
  const [ana, ...servers] = describeStage(stage, stage.steps.at(-1)!);
  expect(ana).toMatch(/answers: OK, none, none.*Line 3 is at fault/);
  expect(servers).toEqual(['Server 1: 0.', 'Server 2: 20.', 'Server 3: 20.']);
});
