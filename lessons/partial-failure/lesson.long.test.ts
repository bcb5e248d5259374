import { expect, test } from 'vitest';
import { claimed, played } from '../../core/analysis/check/fixtures/played.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { draw } from '../kit/run.ts';
import { booksAddUp } from './checks.ts';
import { stageFor } from '../kit/stage.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import lesson from './lesson.ts';

/** The labels in a lane, each with its tone. */
function lane(variant: string, id: string): string[] {
  const { spans } = draw(lesson, runOf(lesson, variant)).lanes.find((lane) => lane.id === id)!;
  return spans.flatMap(({ label, tone }) => (label ? [`${label}: ${tone}`] : []));
}

test('the count goes up twice, and the second to pay is harmed', () => {
  expect(lane('as-written', 'stock').join(', ')).toBe(
    '1 left: done, 0 left: done, 1 left: done, 2 left: waits, 1 left: waits, 0 left: done',
  );
  expect(lane('as-written', 'bo')).toEqual(['paid: holds']);
  expect(lane('as-written', 'cleo')).toEqual(['paid, but no book: harm']);
});

test('“sold out” is harm only while the book is on the shelf', () => {
  expect(lane('corrected', 'cleo')).toEqual(['sold out: done']);
  expect(lane('undo-lost', 'cleo')).toEqual(['sold out: harm']);
});

test.each([
  ['as-written', ['wrong', 'right', 'right', 'wrong']],
  ['once', ['wrong', 'right', 'wrong', 'right']],
  ['repeats', ['wrong', 'right', 'right', 'right']],
  ['confirmed', ['right', 'wrong', 'right', 'wrong']],
  ['corrected', ['right', 'right', 'right', 'right']],
])('%s, when the order, its answer, the undo or its answer is lost: %j', (variant, endings) => {
  const verdicts = [0, 1, 2, 3].map((lost) => booksAddUp(runOf(lesson, variant, 7, { lost })).verdict);
  expect(verdicts.map((verdict) => (verdict === 'holds' ? 'right' : 'wrong'))).toEqual(endings);
});

test('a limit on the count misses the second undo if Bo has ordered in between', () => {
  expect(booksAddUp(runOf(lesson, 'capped', 7, { boOrdersAtMs: 3000 }))).toMatchObject({
    verdict: 'broken',
    measured: 2,
  });
});

test('one stall of the stock sells the book twice, though no message is lost', () => {
  const how = { knobs: { lost: 4 }, decisions: ['pause:stock@500-5900'] };
  expect(booksAddUp(played('partial-failure/as-written', how))).toMatchObject({ verdict: 'broken', measured: 2 });
  expect(booksAddUp(played('partial-failure/as-written', { knobs: how.knobs })).verdict).toBe('holds');
});

test('an order that arrives after its undo is refused', () => {
  const how = { knobs: { lost: 4 }, decisions: ['delay:ana>stock:take:1+3500'] };
  expect(claimed('partial-failure/corrected', 'books-add-up', how)).toMatchObject({ verdict: 'holds', measured: 1 });
  expect(booksAddUp(played('partial-failure/capped', how)).why).toBe('the book is on the shelf, and can’t be sold');
});

test.each([
  ['as-written', /^Two people pay for one book/],
  ['undo-lost', /^The book is on the shelf, and can’t be sold/],
  ['corrected', /^No harm done. The book is sold once/],
])('what happened in %s', (variant, says) => {
  expect(whatHappened(lesson, runOf(lesson, variant)).says).toMatch(says);
});

test.each([
  [
    'as-written',
    /count is 2, with 1 on the shelf; take\(ana\) −1, undo\(ana\) \+1, undo\(ana\) \+1.*Line 2 is at fault/,
  ],
  [
    'corrected',
    /count is 1, with 1 on the shelf; take\(ana\) −1, undo\(ana\) \+1, undo\(ana\) no change(?!.*at fault)/,
  ],
])('in %s, the stage shows the count and the shelf after the second undo', (variant, says) => {
  const stage = stageFor(lesson, runOf(lesson, variant));
  const second = stage.steps.findLast(({ text }) => text.includes('“undo”'))!;
  expect(describeStage(stage, second).find((box) => box.startsWith('The stock'))).toMatch(says);
});

test.each([
  ['as-written', [null, 'real', 'phantom']],
  ['corrected', [null, 'real', null]],
])('in %s, the orders end up holding %j', (variant, books) => {
  const cards = stageFor(lesson, runOf(lesson, variant)).boxes.filter((box) => box.kind === 'card');
  expect(cards.map(({ book }) => book!.at(-1)![2])).toEqual(books);
});

test.each([
  ['once', ['harm', 'luck', 'harm', 'luck', 'well']],
  ['capped', ['luck', 'luck', 'luck', 'luck', 'well']],
  ['repeats', ['harm', 'luck', 'well', 'well', 'well']],
  ['corrected', ['well', 'well', 'well', 'well', 'well']],
])('%s, when the order, its answer, the undo, its answer or nothing is lost: %j', (variant, endings) => {
  const found = [0, 1, 2, 3, 4].map((lost) => {
    const { isHarmed, says } = whatHappened(lesson, runOf(lesson, variant, 7, { lost }));
    if (isHarmed) return 'harm';
    return says.startsWith('Lucky') ? 'luck' : 'well';
  });
  expect(found).toEqual(endings);
});

test('a book that goes back only after everybody was turned away is work undone', () => {
  const trace = runOf(lesson, 'corrected', 7, { lost: 2, timeoutMs: 5000 });
  expect(whatHappened(lesson, trace).says).toBe('Nobody gets to buy the book.');
});
