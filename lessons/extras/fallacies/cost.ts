/** Four workers poll a queue for orders. The level is the price of a million calls, in cents. */

import { range } from '../../../core/collections/range.ts';
import { emits, post } from '../../../core/machines/plan.ts';
import { type ReactorPlan, reactor } from '../../../core/machines/workload/reactor.ts';
import { counted, formatCount } from '../../../core/text/count.ts';
import { dayMs, formatDuration } from '../../../core/text/duration.ts';
import {
  type FallacyRun,
  type FallacySystem,
  type FallacyVerdict,
  note,
  notesOf,
  participant,
  steadyNetwork,
  timer,
} from './run.ts';

export const workers = range(4).map((index) => `worker-${index + 1}`);
export const ordersAtMs = [500, 1700, 2700, 3700];
export const endMs = 5000;
export const limitMs = 1000;
export const budgetDollars = 25;

interface Worker {
  sleepMs: number;
  /** Whether the queue holds its call until there is an order. */
  waits: boolean;
}

function receive({ waits }: Worker): ReactorPlan<Worker> {
  return emits(post('queue', { type: 'receive', waits }));
}

const worker = reactor<Worker>('worker', {
  begin: receive,
  worked: receive,
  empty: ({ sleepMs }) => emits<{ type: string }>(note('empty'), timer('sleep', sleepMs)),
  take: (state, { order }: { order: number }) => emits(note('took', order), ...receive(state).effects),
});

interface Queue {
  orders: readonly number[];
  waiting: readonly string[];
}

function match({ orders, waiting }: Queue): ReactorPlan<Queue> {
  const [order, ...laterOrders] = orders;
  const [first, ...others] = waiting;
  if (order === undefined || first === undefined) return { change: { orders, waiting }, effects: [] };
  return { change: { orders: laterOrders, waiting: others }, effects: [post(first, { type: 'take', order })] };
}

const queue = reactor<Queue>('queue', {
  order: ({ orders, waiting }, { order }: { order: number }) => match({ orders: [...orders, order], waiting }),
  receive: ({ orders, waiting }, { from, waits }: { from: string; waits: boolean }) =>
    orders.length > 0 || waits ? match({ orders, waiting: [...waiting, from] }) : emits(post(from, { type: 'empty' })),
});

export function callsOf({ messages }: FallacyRun): FallacyRun['messages'] {
  return messages.filter(({ to }) => to === 'queue');
}

/** What the calls so far add to the bill for a month of runs like this one. */
export function monthlyDollars(run: FallacyRun): number {
  const millions = (callsOf(run).length * ((30 * dayMs) / endMs)) / 1e6;
  return Math.round((millions * run.level) / 100);
}

export function orderWaitMs(run: FallacyRun, order: number): number {
  return (notesOf(run, 'took', order)[0]?.atMs ?? run.nowMs) - ordersAtMs[order]!;
}

function judge(run: FallacyRun): FallacyVerdict {
  const dollars = monthlyDollars(run);
  const longestMs = Math.max(...ordersAtMs.map((_, order) => orderWaitMs(run, order)));
  const empty = notesOf(run, 'empty').length;
  const calls = `${counted(callsOf(run).length, 'calls')} for ${ordersAtMs.length} orders`;
  if (longestMs > limitMs)
    return {
      isGood: false,
      heading: `An order waited ${formatDuration(longestMs)}.`,
      why: `The bill is only $${dollars}, but orders now sit in the queue while the workers sleep.`,
    };
  const isAffordable = dollars <= budgetDollars;
  return {
    isGood: isAffordable && notesOf(run, 'took').length === ordersAtMs.length,
    heading: isAffordable
      ? `Orders are picked up at once, for $${dollars} a month.`
      : `The bill is $${dollars} a month.`,
    why:
      empty === 0
        ? `${calls}. The queue holds each call until it has something to say.`
        : `${calls}. ${formatCount(empty)} came back empty, and ${run.level > 0 ? 'each one is billed' : 'nobody is counting'}.`,
  };
}

export const cost: FallacySystem = {
  startMs: 0,
  speed: 1.1,
  scenario: ({ fix }) => {
    const app = participant(worker, { sleepMs: fix === 'sleep' ? 2000 : 50, waits: fix === 'wait' });
    return {
      actors: {
        ...Object.fromEntries(workers.map((name) => [name, app])),
        queue: participant(queue, { orders: [], waiting: [] }),
      },
      script: [
        ...workers.map((to, at) => ({ atMs: 1 + at * 15, to, event: { type: 'begin' } })),
        ...ordersAtMs.map((atMs, order) => ({ atMs, to: 'queue', event: { type: 'order', order } })),
      ],
      faults: [],
      network: steadyNetwork(5),
      endMs,
    };
  },
  judge,
};
