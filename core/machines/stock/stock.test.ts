import { expect, test } from 'vitest';
import { drive } from '../fixtures/drive.ts';
import { stockMachine, type StockInput } from './stock.ts';

/** @param messages `take ana, undo ana`. */
function after(checks: StockInput['checks'], messages: string) {
  const stock = drive(stockMachine, { delivered: 1, checks });
  for (const [type, order] of messages.split(', ').map((message) => message.split(' ')))
    stock.hear({ type, order, from: order });
  return stock;
}

test.each([
  ['take ana, undo ana', [1, 1, 1, 1]],
  ['take ana, undo ana, undo ana', [2, 1, 1, 1]],
  ['take ana, undo ana, take bo, undo ana', [1, 1, 0, 0]],
  ['undo ana', [2, 1, 2, 1]],
  ['undo ana, take ana', [1, 0, 1, 1]],
  ['take ana, take bo, undo bo', [1, 1, 1, 0]],
])('after %s, a stock that checks nothing, the count, repeats or the order has %j', (messages, counts) => {
  const all = ['nothing', 'count', 'repeats', 'order'] as const;
  expect(all.map((checks) => after(checks, messages).context()['count'])).toEqual(counts);
});

test.each([
  ['take ana, take bo', 'soldOut'],
  ['take ana, take ana', 'taken'],
  ['undo ana, take ana', 'soldOut'],
  ['undo ana', 'undone'],
])('a stock that checks the order answers the last of %s with %s, and changes nothing', (messages, type) => {
  expect(after('order', messages).effects()).toMatchObject([{ type: 'post', message: { type } }]);
});
