import { participantOf } from '../../trace/participant-of.ts';
import type { Step } from './steps.ts';

export interface Bill {
  seq: number;
  atMs: number;
  /** From 1. */
  customer: number;
  /** The replica that sent it. */
  who: string;
  /** Its idempotency key. */
  key?: string;
  /** The customer already has one. */
  isSecond: boolean;
  /** Its idempotency key has been used, so it doesn't reach the customer. */
  isDropped: boolean;
}

/**
 * Limitation: the billing service is no actor, so it can't fail. Its one rule, a bill for each key, is applied here.
 * @returns a function that takes the steps of scheduled jobs in order, and returns the bill that each sends, if any.
 */
export function billReader(): (step: Step) => Bill[] {
  const [billed, keys] = [new Set<unknown>(), new Set<unknown>()];
  return ({ seq, atMs, actor, effects }) =>
    effects
      .filter(({ type }) => type === 'did')
      .map(({ item, key }) => {
        const [isSecond, isDropped] = [billed.has(item), key !== undefined && keys.has(key)];
        billed.add(item);
        keys.add(key);
        const bill = { seq, atMs, customer: Number(item), who: participantOf(actor), isSecond, isDropped };
        return typeof key === 'string' ? { ...bill, key } : bill;
      });
}
