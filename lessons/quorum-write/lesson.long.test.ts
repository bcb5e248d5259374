import { expect, test } from 'vitest';
import { stageSizes } from '../../core/pictures/fixtures/picture-problems.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import { pictureOf } from '../../core/pictures/stage/paint/picture.ts';
import { planStage } from '../../core/pictures/stage/paint/plan.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { stageFor } from '../kit/stage.ts';
import { stepsInto, stepsWith } from '../../core/analysis/facts/steps.ts';
import { quorumOf } from '../../core/machines/quorum/quorum-of.ts';
import { asker } from '../../core/simulator/cast/calls.ts';
import { edition } from '../kit/lesson.ts';
import { servers } from '../kit/quorum/checks.ts';
import lesson from './lesson.ts';

test.each([
  ['as-written', { second: 0, third: 2 }, /“saved”,? and Bo sees \$20/],
  ['as-written', { second: 2, third: 2 }, /The payment isn’t saved/],
  ['as-written', { readsAtMs: 2100 }, /“failed”,? but Bo sees \$20/],
  ['saga', { readsAtMs: 700 }, /“failed”,? but Bo sees \$20/],
  ['saga', { readsAtMs: 2100 }, /The payment isn’t saved/],
  ['corrected', { readsAtMs: 700 }, /“unknown”,? and Bo sees \$20/],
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

test('the stage shows what Ana and Bo were told, and what each server really holds', () => {
  const stage = stageFor(lesson, runOf(lesson, 'as-written', 7, { readsAtMs: 2100 }));
  const [ana, first, second, third, bo] = describeStage(stage, stage.steps.at(-1)!);
  expect(ana).toMatch(/answers: OK, lost, lost; heard “failed”.*Line 7 is at fault/);
  expect([first, second, third]).toEqual(['Server 1: $0.', 'Server 2: $20.', 'Server 3: $20.']);
  expect(bo).toContain('answers: $0, $20, $20; saw $20');
});

test.each([
  ['as-written', 'OK lost', ['roll back']],
  ['saga', 'OK lost', ['roll back', 'roll back', 'roll back']],
  ['corrected', 'OK, later', ['resend v1', 'resend v1']],
])('the last picture of %s says “%s” twice, and what was done about it', (variant, fate, followUps) => {
  const stage = stageFor(lesson, runOf(lesson, variant));
  const { shapes } = pictureOf(stage, planStage(stage, stageSizes.desktop), { step: stage.steps.length - 1 });
  const texts = shapes.flatMap((shape) => (shape.is === 'text' ? [shape.text] : []));
  expect(texts.filter((text) => /^OK./.test(text))).toEqual([fate, fate]);
  expect(texts.filter((text) => /^(roll back|resend)/.test(text))).toEqual(followUps);
});

test.each([
  ['as-written', 'write lost'],
  ['corrected', 'lost, then resent'],
])('the last picture of %s marks a write that didn’t arrive as “%s”', (variant, label) => {
  const stage = stageFor(lesson, runOf(lesson, variant, 7, { second: 3, third: 3 }));
  const { shapes } = pictureOf(stage, planStage(stage, stageSizes.desktop), { step: stage.steps.length - 1 });
  expect(shapes.filter((shape) => shape.is === 'text' && shape.text === label)).toHaveLength(2);
});

test('a server that gets a resend shows that it already has that version', () => {
  const stage = stageFor(lesson, runOf(lesson, 'corrected'));
  const [, first, second] = describeStage(stage, stage.steps.at(-1)!);
  expect(first).toMatch(/\$20.*version 1/);
  expect(second).toMatch(/\$20.*already v1/);
});

test('two payers who both raise the balance from $0 to $20 both hear “saved”, so one payment vanishes', () => {
  const nodes = Object.fromEntries(servers.map((server) => [server, { reaction: 'answers' } as const]));
  const payer = (name: string) => ({
    ...asker(name, `${name}/quorum`, { patienceMs: 60_000, payload: '20' }),
    ...quorumOf('register', { coordinators: [name], callers: [`${name}/asker`], nodes, quorum: 2 }),
  });
  const cast = () => ({ ...payer('ana'), ...payer('cleo') });
  const twoPayers = edition({ knobs: {}, cast, starts: { ana: 200, cleo: 200 }, endMs: 8000, lanes: [], claims: {} });
  const trace = runOf({ ...lesson, ...twoPayers }, 'as-written');
  expect(stepsInto(trace, 'asker', 'answered')).toHaveLength(2);
  const balances = servers.map((server) => stepsWith(trace, 'has', server).at(-1)?.effects[0]?.['value']);
  expect(balances).toEqual(['20', '20', '20']);
});
