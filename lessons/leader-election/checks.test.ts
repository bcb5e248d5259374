import { expect, test } from 'vitest';
import { parseDecision } from '../../core/simulator/scenario/decision.ts';
import type { Knobs } from '../../core/trace/record.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { variantOf } from '../kit/model.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { choicesOf, play } from '../kit/run.ts';
import lesson from './lesson.ts';

test.each<[string, Knobs, RegExp]>([
  ['numbered', { silentFromMs: 3000 }, /^The shop still obeys Ana/],
  ['numbered', { silentFromMs: 5000 }, /^Lucky: /],
  ['announced', { silentFromMs: 5000 }, /^No harm done/],
  ['steps-down', {}, /^No harm done/],
  ['announced', { trouble: 3 }, /^Nobody sets the price of the website or the shop any more/],
  ['announced', { trouble: 1, sessionTimeoutMs: 40_000, silenceMs: 45_000 }, /but no price is set for \d+ s/],
  ['hand-over', {}, /overwrite each other’s prices until they elect a leader/],
])('%s with %j: the outcome is %s', (variant, knobs, heading) => {
  expect(whatHappened(lesson, runOf(lesson, variant, lesson.seed, knobs)).says).toMatch(heading);
});

test('a leader that has been killed doesn’t lead beside its successor', () => {
  const choices = choicesOf(lesson, variantOf(lesson, 'as-written'), { silenceMs: 0 });
  const trace = play(lesson, { ...choices, decisions: [parseDecision('kill:ana@4000')] });
  expect(whatHappened(lesson, trace).says).toMatch(/^No harm done/);
});
