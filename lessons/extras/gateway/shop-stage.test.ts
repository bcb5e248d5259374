import { expect, test } from 'vitest';
import { describeStage } from '../../../core/pictures/stage/paint/describe.ts';
import { instantAt } from '../../../core/pictures/stage/track.ts';
import { emptyLoad } from './load.ts';
import { incidents, settingsAfter } from './rules.ts';
import { shopStage } from './shop-stage.ts';
import type { Order } from './tally.ts';

const stageAt = (nowMs: number, orders: Order[] = []) =>
  shopStage({ orders, chargedAgainMs: [], load: emptyLoad() }, settingsAfter([]), nowMs);

test('the second model is there as soon as it is announced', () => {
  const { from, to } = incidents.at(-1)!;
  const models = [1000 * from - 1, 1000 * from, 1000 * to].map(
    (atMs) => describeStage(stageAt(atMs), instantAt(atMs))[2],
  );
  expect(models.map((words) => /of (\d+) slots/.exec(words!)![1])).toEqual(['10', '20', '10']);
});

test('an order travels to the shop, and its fate travels back', () => {
  const orders: Order[] = [{ cameMs: 1000, endedMs: 11_000, fate: 'lost' }];
  const kindsAt = (atMs: number) => stageAt(atMs, orders).flights!.map(({ kind }) => kind);
  expect([900, 1500, 6000, 11_500].map(kindsAt)).toEqual([[], ['call'], [], ['error']]);
});
