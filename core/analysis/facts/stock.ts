import { numberOf } from '../../trace/fields.ts';
import type { Step } from './steps.ts';

/** What an order's `take` or `undo` did to a stock. */
export interface StockChange {
  step: Step;
  /** What it added to the count. */
  by: number;
  count: number;
  /** How many are on the shelf: those that no order has. */
  real: number;
  /** It put back something that its order didn't have. */
  isSurplus: boolean;
}

/** @param steps of a stock. @param delivered how many it starts with. */
export function stockChangesOf(steps: readonly Step[], delivered: number): StockChange[] {
  return steps.map(stockReader(delivered)).filter((change) => change !== undefined);
}

/** @returns a function to call with each step of a stock, in order. */
export function stockReader(delivered: number): (step: Step) => StockChange | undefined {
  const holders = new Set<unknown>();
  let count = delivered;
  return (step) => {
    if (step.event.type !== 'take' && step.event.type !== 'undo') return undefined;
    const by = (numberOf(step.effects[0], 'count') ?? count) - count;
    count += by;
    if (by < 0) holders.add(step.event['order']);
    const isSurplus = by > 0 && !holders.delete(step.event['order']);
    return { step, by, count, real: Math.max(0, delivered - holders.size), isSurplus };
  };
}
