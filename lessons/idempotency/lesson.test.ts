import { expect, test } from 'vitest';
import { played } from '../../core/analysis/check/fixtures/played.ts';
import { shippingRequestsIn } from '../../core/analysis/facts/charges.ts';
import { boxesOfKind } from '../../core/pictures/stage/paint/scene.ts';
import { replay } from '../../core/kernel/replay.ts';
import { parseDecision } from '../../core/simulator/scenario/decision.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { variantOf } from '../kit/model.ts';
import { choicesOf, draw, play, scenarioOf } from '../kit/run.ts';
import { storyStage } from '../kit/story-stage.ts';
import { shipsOnce } from './checks.ts';
import lesson from './lesson.ts';

test('a receipt harms a client that gets it for a second charge, or for someone else’s key', () => {
  const receiptsOf = (id: string) =>
    draw(lesson, runOf(lesson, id)).lanes.flatMap(({ spans }) =>
      spans.filter(({ says }) => says.startsWith('receipt')).map(({ says, tone }) => `${says} ${tone}`),
    );
  expect(receiptsOf('as-written')).toEqual(['receipt 1 holds', 'receipt 2 harm', 'receipt 3 harm']);
  expect(receiptsOf('merged')).toEqual(['receipt 1 holds', 'receipt 1 again: free harm']);
  expect(receiptsOf('corrected-dies')).toEqual(['receipt 1 holds', 'receipt 1 holds']);
});

test('when only the bank checks the key, there is one charge and the shop ships three times', () => {
  const { lanes } = draw(lesson, runOf(lesson, 'bank-only'));
  expect(lanes.flatMap(({ marks }) => marks)).toMatchObject([{ look: 'dot', tone: 'holds' }]);
  expect(lanes.map(({ spans }) => spans.at(-1)?.says)).toEqual([
    'receipt 1',
    'receipt 1: ships again',
    'receipt 1: ships again',
  ]);
  expect(shipsOnce(runOf(lesson, 'bank-only'))).toMatchObject({ verdict: 'broken', measured: 3 });
});

test('a claim that nobody finishes expires, and the next request takes over', () => {
  const { spans } = draw(lesson, runOf(lesson, 'claim-dies')).lanes.find(({ id }) => id === 'key')!;
  expect(spans.map(({ says }) => says)).toEqual(['claimed', 'expired', 'claimed', 'paid']);
  expect(spans[0]!.toMs - spans[0]!.fromMs).toBe(lesson.knobs['claimMs']!.value);
});

test('a parcel whose result isn’t saved is sent again, unless the warehouse gets the key', () => {
  const knobs = { apartMs: 6000, chargeMs: 1000 };
  const how = { knobs, decisions: ['kill:store@1065', 'heal:kill:store@1500'] };
  expect(shipsOnce(played('idempotency/corrected', how))).toMatchObject({ verdict: 'broken', measured: 2 });
  expect(shipsOnce(played('idempotency/corrected', { knobs })).verdict).toBe('holds');
  expect(shipsOnce(played('idempotency/complete', how)).verdict).toBe('holds');
});

test('with a lock, a server that dies after asking the bank costs Ana a second charge', () => {
  expect(lesson.story.goal(runOf(lesson, 'lock', lesson.seed, { trouble: 2 }))).toMatchObject({ measured: 2 });
});

test('shipping twice is harm, though the order is charged once', () => {
  expect(lesson.story.goal(runOf(lesson, 'bank-only'))).toMatchObject({ why: 'the order is shipped 3 times' });
});

test('a server that is frozen for longer than its claim can ship, as well as the one that takes over', () => {
  // On waking, the bank's answer races the overdue timeout. With the lesson's seed, the answer wins.
  const fault = { type: 'pause', process: 'shop-1', fromMs: 100, toMs: 8000 } as const;
  const choices = choicesOf(lesson, variantOf(lesson, 'corrected'), { apartMs: 6000 });
  const trace = play(lesson, { ...choices, decisions: [{ type: 'fault', fault }] });
  expect(lesson.story.goal(trace)).toMatchObject({ why: 'the order is shipped twice' });
});

test('a warehouse that checks the key sends one parcel, though two servers ask for it', () => {
  const choices = choicesOf(lesson, variantOf(lesson, 'complete'), { apartMs: 6000 });
  const trace = play(lesson, { ...choices, decisions: [parseDecision('pause:shop-1@100-8000')] });
  expect(shippingRequestsIn(trace)).toHaveLength(2);
  expect(shipsOnce(trace)).toMatchObject({ verdict: 'holds', measured: 1 });
});

test('a stored timeout fails every retry, and the bank is never asked again', () => {
  const trace = runOf(lesson, 'stored-failure');
  expect(lesson.story.goal(trace)).toMatchObject({ why: 'there is no charge' });
  expect(draw(lesson, trace).lanes.map(({ spans }) => spans.at(-1)?.says)).toEqual([
    '“no answer”',
    'fails, without asking the bank',
    'fails, without asking the bank',
    'failed',
  ]);
});

test.each([
  ['pause:shop-1@30-8000', 8000],
  ['kill:shop-1@30', undefined],
])('after %s, the store’s answer doesn’t make the shop run', (fault, resumesMs) => {
  const choices = { ...choicesOf(lesson, variantOf(lesson, 'corrected')), decisions: [parseDecision(fault)] };
  const trace = play(lesson, choices);
  expect(trace.records.find(({ actor, atMs }) => actor.startsWith('shop-1/') && atMs > 30)?.atMs).toBe(resumesMs);
  expect(replay(trace, scenarioOf(lesson, choices, trace.header).actors)).toEqual(trace);
});

test('after a timeout, the fix returns before the line that saves the result', () => {
  const trace = runOf(lesson, 'corrected', lesson.seed, { trouble: 1, apartMs: 6000 });
  const { listing, line } = boxesOfKind(storyStage(lesson, trace), 'card')[0]!;
  const furthest = Math.max(...line.map(([, , index]) => index));
  expect(listing.lines[furthest]!.text).toContain('bank.charge');
  expect(listing.lines.findLastIndex(({ text }) => text.includes('store.set'))).toBeGreaterThan(furthest);
});
