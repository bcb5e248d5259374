/** Four workers poll a queue for orders. The level is the price of a million calls, in cents. */

import { range } from '../../../core/collections/range.ts';
import { emits, post } from '../../../core/machines/plan.ts';
import { type ReactorPlan, reactor } from '../../../core/machines/workload/reactor.ts';
import { counted, formatCount } from '../../../core/text/count.ts';
import { dayMs, formatDuration } from '../../../core/text/duration.ts';
import {
  type FallacyRun,
  type FallacyStep,
  type FallacySystem,
  type FallacyVerdict,
  note,
  notesOf,
  participant,
  runUntil,
  steadyNetwork,
  stepsAt,
  timer,
} from './run.ts';

export const workers = range(4).map((index) => `worker-${index + 1}`);
export const ordersAtMs = [500, 1700, 2700, 3700];
export const endMs = 5000;
export const limitMs = 100;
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
  empty: ({ sleepMs }) => emits(timer('sleep', sleepMs)),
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

/** The calls that have reached the queue. */
export function callsOf({ messages, nowMs }: FallacyRun): FallacyRun['messages'] {
  return messages.filter(({ to, arrivedMs }) => to === 'queue' && arrivedMs <= nowMs);
}

export function emptyReplies({ messages }: FallacyRun): FallacyRun['messages'] {
  return messages.filter(({ body }) => body.type === 'empty');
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
  const empty = emptyReplies(run).length;
  const found = notesOf(run, 'took').length;
  const calls = `Of ${counted(callsOf(run).length, 'calls')}, ${found} got an order`;
  if (longestMs > limitMs)
    return {
      isGood: false,
      heading: `An order waited ${formatDuration(longestMs)}.`,
      why: `The bill is $${dollars}, but orders sit in the queue while the workers sleep. Polling trades money for delay.`,
    };
  const isAffordable = dollars <= budgetDollars;
  return {
    isGood: isAffordable && found === ordersAtMs.length,
    heading: isAffordable
      ? `Orders are picked up at once, for $${dollars} a month.`
      : `The bill is $${dollars} a month.`,
    why:
      empty === 0
        ? `${calls} and ${callsOf(run).length - found} are still waiting. The queue holds a call until it has an order.`
        : `${calls} and ${formatCount(empty)} came back empty. ${run.level > 0 ? 'Each one is billed' : 'Nobody is counting'}.`,
  };
}

function narrate(run: FallacyRun): FallacyStep[] {
  const opening =
    emptyReplies(run).length > 0
      ? 'The queue is empty, so the first worker sleeps and will call again.'
      : 'The queue is empty, so it holds the first worker’s call open.';
  return [
    { atMs: callsOf(run)[0]!.arrivedMs, text: opening },
    ...stepsAt(notesOf(run, 'took'), ({ item, atMs }) => {
      const calls = counted(callsOf(runUntil(run, atMs)).length, 'calls');
      return `Order ${item + 1} is picked up after ${formatDuration(orderWaitMs(run, item))}. That makes ${calls} so far.`;
    }),
  ];
}

export const cost: FallacySystem = {
  startMs: 0,
  speed: 1.1,
  scenario: ({ fix }) => {
    const app = participant(worker, { sleepMs: fix === 'sleep' ? 500 : 50, waits: fix === 'wait' });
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
  narrate,
};
