import { expect, test } from 'vitest';
import didItHappen from '../../../../lessons/did-it-happen/lesson.ts';
import idempotency from '../../../../lessons/idempotency/lesson.ts';
import { runOf } from '../../../../lessons/kit/fixtures/means.ts';
import type { Lesson } from '../../../../lessons/kit/lesson.ts';
import { storyStage } from '../../../../lessons/kit/story-stage.ts';
import partialFailure from '../../../../lessons/partial-failure/lesson.ts';
import { pictureProblems } from '../../fixtures/picture-problems.ts';
import { describeStage } from '../../stage/paint/describe.ts';
import { painterOf } from '../../../../lessons/drawing-painters.ts';

/** @returns what a box shows at the end of a run. */
function shownIn(box: string, lesson: Lesson, variant: string): string {
  const stage = storyStage(lesson, runOf(lesson, variant), { speed: 1 });
  return describeStage(stage, stage.steps.at(-1)!, painterOf(stage))[stage.boxes.findIndex(({ id }) => id === box)]!;
}

test('the shop sees the same timeout, whether the bank has charged or not', () => {
  const causes = ['request-lost', 'answer-lost', 'slow'];
  for (const cause of causes) expect(shownIn('shop', didItHappen, cause)).toContain('timeout, after 2 s');
  expect(causes.map((cause) => shownIn('bank', didItHappen, cause))).toEqual([
    'The bank: $0, never asked.',
    'The bank: −$20, charged; reply lost.',
    'The bank: −$20, charged; reply too late: 2.5 s.',
  ]);
});

test('a retry with the same key costs nothing', () => {
  expect(shownIn('ana', didItHappen, 'as-written')).toBe('Ana: the phone shows “Payment failed”; has paid $60.');
  expect(shownIn('bank', didItHappen, 'corrected')).toContain('−$20, charged; $0, same key');
});

test.each([
  ['as-written', 'no key, at 40 ms; no key, at 45 ms; no key, at 50 ms; order-17, saved at 175 ms', '$60; gets 3'],
  ['claim', 'claimed, at 40 ms; taken, by shop 1; taken, by shop 1', '$20; gets 1'],
  ['bank-only', 'order-17, never stored', '$20; gets 3'],
  ['claim-dies', 'expired, after 5 s; claimed, after expiry', '$40; gets 1'],
])('in %s, the store keeps what each server has found', (variant, found, outcome) => {
  expect(shownIn('store', idempotency, variant)).toContain(found);
  expect(shownIn('customer', idempotency, variant)).toContain(outcome);
});

test('the warehouse counts the requests that it gets', () => {
  expect(shownIn('warehouse', idempotency, 'complete')).toContain('1 parcel, 1 request');
});

test.each([
  ['as-written', 'undo +1, for Ana, count 2, with 1 on the shelf', 'no book'],
  ['corrected', 'undo +0, Ana held nothing, count 1, with 1 on the shelf', 'sold out'],
])('in %s, the stock keeps the second undo and the lost reply', (variant, entry, cleo) => {
  expect(shownIn('stock', partialFailure, variant)).toContain(entry);
  expect(shownIn('stock', partialFailure, variant)).toContain('reply lost');
  expect(shownIn('cleo', partialFailure, variant)).toContain(cleo);
});

test.each([didItHappen, idempotency, partialFailure])('every variant of $id can be drawn', (lesson) => {
  for (const { id } of lesson.variants)
    expect(pictureProblems(storyStage(lesson, runOf(lesson, id), { speed: 1 })), id).toEqual([]);
});

test('a shop that asks for the bank’s statement has a row for each question', () => {
  expect(shownIn('shop', didItHappen, 'asked-too-soon')).toMatch(/timeout.*“no”.*timeout.*“yes”/);
  expect(shownIn('bank', didItHappen, 'asked-too-soon')).toMatch(/charged at 5 s.*no charge, at 4 s.*charged again/);
});
