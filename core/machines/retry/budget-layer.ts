/**
 * A shared retry budget as a layer. First attempts always pass, and retries pass while the budget affords them.
 * Otherwise they fail with `overBudget`, and definitely didn't happen.
 *
 * Statechart:
 *   ● counting  ╌╌call, settled, cancel╌╌
 *
 *     many × retry ──call──▶ retry budget ──call──▶ breaker, endpoint, …
 *
 * It is a separate layer so that retries and hedges can share one budget. Limitation: a retry is refused only after its
 * backoff, whereas gRPC checks before.
 *
 * Sources: as budget.ts says.
 */

import { assign, emit, setup } from 'xstate';
import { emptyTable, rowOf, withChangedRow, withoutId, withRow, type CallTable } from '../call-table.ts';
import { forwardedCall, settled, turnedAway } from '../calls/layer.ts';
import type { Call, Settled, Addressed, LayerMessage } from '../calls/layer.ts';
import { types, type Clocked } from '../plan.ts';
import { affordsRetry, applyToBudget, openingBalance, retryCost, type Balance, type RetryBudget } from './budget.ts';

/** The defaults are those of the wrapper `retryBudget`. */
export interface RetryBudgetInput extends Addressed {
  /**
   * A budget from a preset.
   * @default that of {@link ratioBudget}
   */
  budget: RetryBudget;
  /**
   * The classes of error that cost tokens, in a budget that charges for failures, such as {@link grpcThrottling}.
   * @default `anything`
   */
  counts: 'anything' | readonly string[];
}

interface RetryBudgetContext extends RetryBudgetInput {
  balance: Balance;
  /** Calls in flight. `cost` is 0 unless the call is a retry. */
  underWay: CallTable<PassedCall>;
  /** The error of each caller's last call; a caller does one thing at a time. Kept only when it matters. */
  lastErrors: CallTable<string>;
}

interface PassedCall {
  call: string;
  from: string;
  cost: number;
}

type RetryBudgetEvent = Clocked<LayerMessage>;

/** Run it `clocked`. Wires: call and cancel to the layer below, settled to those above. */
export const retryBudgetMachine = setup({
  types: types<RetryBudgetInput, RetryBudgetContext, RetryBudgetEvent, LayerMessage>(),
  guards: {
    isWithinBudget: ({ context, event }) =>
      !isRetry(event) || affordsRetry(context.budget, context.balance, event.nowMs, costOf(context, event)),
    isUnderWay: ({ context, event }) => underWay(context, event) !== undefined,
  },
  actions: {
    admit: assign(({ context, event }) => {
      const { call, from, nowMs } = event as Clocked<Call>;
      const cost = costOf(context, event);
      const balance = applyToBudget(context.budget, context.balance, isRetry(event) ? 'retry' : 'request', nowMs, cost);
      return { balance, underWay: withRow(context.underWay, call, { call, from, cost }) };
    }),
    passOn: emit(({ context, event }) => forwardedCall(event as Call, context.name)),
    turnDown: emit(({ event }) => turnedAway(event as Call, 'overBudget')),
    reckon: assign(({ context, event }) => ({
      balance: balanceAfter(context, event as Clocked<Settled>),
      underWay: withoutId(context.underWay, event.call),
      lastErrors: noted(context, event as Clocked<Settled>),
    })),
    answer: emit(({ context, event }) => settled(underWay(context, event)!, (event as Settled).outcome)),
    forget: assign(({ context, event }) => ({ underWay: withoutId(context.underWay, event.call) })),
    cancel: emit(({ event }) => ({ type: 'cancel', call: event.call })),
  },
}).createMachine({
  id: 'retryBudget',
  context: ({ input }) => ({
    balance: openingBalance(input.budget),
    underWay: emptyTable,
    lastErrors: emptyTable,
    ...input,
  }),
  initial: 'counting',
  states: {
    counting: {
      tags: 'idle',
      description: 'counts retries',
      on: {
        call: [{ guard: 'isWithinBudget', actions: ['passOn', 'admit'] }, { actions: 'turnDown' }],
        settled: { guard: 'isUnderWay', actions: ['answer', 'reckon'] },
        cancel: { guard: 'isUnderWay', actions: ['cancel', 'forget'] },
      },
    },
  },
});

function isRetry(event: RetryBudgetEvent): boolean {
  return ((event as Call).attempt ?? 1) > 1;
}

/** 0 for a first attempt. */
function costOf({ budget, lastErrors }: RetryBudgetContext, event: RetryBudgetEvent): number {
  return isRetry(event) ? retryCost(budget, rowOf(lastErrors, (event as Call).from)?.item) : 0;
}

function underWay(context: RetryBudgetContext, { call }: RetryBudgetEvent): PassedCall | undefined {
  return rowOf(context.underWay, call)?.item;
}

function noted(context: RetryBudgetContext, event: Clocked<Settled>): RetryBudgetContext['lastErrors'] {
  const { outcome } = event;
  if (!context.budget.perRetryAfter || outcome.type === 'succeeded') return context.lastErrors;
  const { from } = underWay(context, event)!;
  const row = rowOf(context.lastErrors, from);
  return row
    ? withChangedRow(context.lastErrors, row, outcome.error)
    : withRow(context.lastErrors, from, outcome.error);
}

function balanceAfter(context: RetryBudgetContext, event: Clocked<Settled>): Balance {
  const { budget, balance, counts } = context;
  const { outcome, nowMs } = event;
  const { cost } = underWay(context, event)!;
  if (outcome.type === 'succeeded')
    return cost > 0
      ? applyToBudget(budget, balance, 'retrySuccess', nowMs, cost)
      : applyToBudget(budget, balance, 'success', nowMs);
  const isCounted = counts === 'anything' || counts.includes(outcome.error);
  return isCounted ? applyToBudget(budget, balance, 'failure', nowMs) : balance;
}

/** Reads the context of a stored snapshot, which may have its calls in an array. */
export function restoredRetryBudget(stored: RetryBudgetContext): RetryBudgetContext {
  if (!Array.isArray(stored.underWay)) return stored;
  const lists = stored as unknown as { underWay: PassedCall[]; lastErrors: Record<string, string> };
  let calls: CallTable<PassedCall> = emptyTable;
  let lastErrors: CallTable<string> = emptyTable;
  for (const passed of lists.underWay) calls = withRow(calls, passed.call, passed);
  for (const [from, error] of Object.entries(lists.lastErrors)) lastErrors = withRow(lastErrors, from, error);
  return { ...stored, underWay: calls, lastErrors };
}
