/**
 * A FIFO queue in front of one or more servers: M/D/1, M/M/c or M/M/c/c in queueing theory.
 *
 * Statechart:
 *   * in any state  ──scale [willBeFree]──────▶ .free
 *                   ──scale [else]────────────▶ .saturated
 *                   ╌╌drawn, cancel, slow, mute╌╌
 *   ● free          ──call [takesLastServer]──▶ saturated
 *                   ╌╌call, worked╌╌
 *     saturated     ──worked [else]───────────▶ free
 *                   ╌╌call, worked╌╌
 *
 * Serving a call whose caller has given up is wasted work, and under overload that may be all a server does. With
 * `dropsDead`, it skips calls whose deadline has passed.
 *
 * Source: Kendall's notation; Erlang (1917); Dean and Barroso, The Tail at Scale (2013); Google's SRE book, "Addressing
 * Cascading Failures", on deadline propagation.
 */

import { setup } from 'xstate';
import { fifoAt, emptyFifo, enqueued, fifoOf, fifoLength, fifoItems, without, type Fifo } from '../fifo.ts';
import { settled, failure, success, type Call, type Cancel, type Settled } from '../calls/layer.ts';
import { planAction, updates, noChange, emits, recording, types } from '../plan.ts';
import type { Plan, Work, Worked, DrawResult } from '../plan.ts';
import { fixed, needsDraw, serviceTimeMs, type Spread } from '../workload/service-time.ts';

export interface WorkerQueueInput {
  /** How many calls are served at the same time. */
  servers: number;
  /** How long one call takes, on average. */
  serviceMs: number;
  /** The distribution of times around that; constant if absent. */
  spread?: Spread;
  /** How many may wait; the next is answered `full`. Unlimited if absent. */
  waitingRoom?: number;
  /** Whether a call that is beyond its deadline when its turn comes is passed over, and answered `shed`. Needs the time. */
  dropsDead?: boolean;
  /** Whether it honours cancellations: a waiting call leaves the queue, but one being served runs to its end. */
  hearsCancel?: boolean;
}

interface Job {
  call: string;
  /** The actor to notify of the outcome. Absent after a cancellation. */
  from?: string;
  /** When its caller will have given up. */
  deadMs?: number;
}

interface Queue extends WorkerQueueInput {
  waiting: Fifo<Job>;
  serving: readonly Job[];
  /** The calls being served that have requested a service time and not yet received it. */
  drawing: readonly string[];
  /** Whether its answers get lost. */
  isMute?: boolean;
}

type Timed<E> = E & { nowMs?: number };
/** From now on a call takes this long, on average. */
type Slow = { type: 'slow'; serviceMs: number };
/** Sets how many calls are served concurrently from now on. Calls already being served run to their end. */
type Scale = { type: 'scale'; servers: number };
/** Whether its answers get lost from now on; the work is still done. */
type Mute = { type: 'mute'; isMute: boolean };

type WorkerQueueEvent = Timed<Call | Cancel | Worked | DrawResult | Slow | Scale | Mute>;
type WorkerQueueEffect = Settled | { type: 'draw' } | Work;
type Step = Plan<Queue, WorkerQueueEffect>;

const act = planAction<Queue, WorkerQueueEvent, WorkerQueueEffect>;

export const workerQueueMachine = setup({
  types: types<WorkerQueueInput, Queue, WorkerQueueEvent, WorkerQueueEffect>(),
  guards: {
    takesLastServer: ({ context }) => context.serving.length === context.servers - 1,
    hasRoom: ({ context }) => context.waitingRoom === undefined || fifoLength(context.waiting) < context.waitingRoom,
    staysSaturated: ({ context, event }) =>
      context.serving.length > context.servers ||
      firstAlive(context, (event as Timed<Worked>).nowMs) < fifoLength(context.waiting),
    willBeFree: ({ context, event }) => context.serving.length + fifoLength(context.waiting) < (event as Scale).servers,
  },
  actions: {
    begin: act((queue, event: Timed<Call>) => begin(queue, [jobOf(event)])),
    enqueue: act((queue, event: Timed<Call>) => updates({ waiting: enqueued(queue.waiting, jobOf(event)) })),
    refuse: act((_queue, event: Call) => emits(...ended(jobOf(event), 'full'))),
    answer: act(answer),
    work: act(work),
    takeBack: act(takeBack),
    scale: act(scale),
    mute: act((_queue, { isMute }: Mute) => updates({ isMute })),
    slowDown: act((_queue, { serviceMs }: Slow) => updates({ serviceMs })),
  },
}).createMachine({
  id: 'workerQueue',
  context: ({ input }) => ({ waiting: emptyFifo, serving: [], drawing: [], ...input }),
  meta: recording<Queue>({
    busy: ({ serving }) => serving.length,
    limit: ({ servers }) => servers,
    waiting: ({ waiting }) => fifoLength(waiting),
  }),
  initial: 'free',
  on: {
    drawn: { actions: 'work' },
    cancel: { actions: 'takeBack' },
    slow: { actions: 'slowDown' },
    mute: { actions: 'mute' },
    scale: [
      { guard: 'willBeFree', target: '.free', actions: 'scale' },
      { target: '.saturated', actions: 'scale' },
    ],
  },
  states: {
    free: {
      tags: 'idle',
      description: 'has a free worker',
      on: {
        call: [{ guard: 'takesLastServer', target: 'saturated', actions: 'begin' }, { actions: 'begin' }],
        worked: { actions: 'answer' },
      },
    },
    saturated: {
      tags: 'waits',
      description: 'keeps calls waiting',
      on: {
        call: [{ guard: 'hasRoom', actions: 'enqueue' }, { actions: 'refuse' }],
        worked: [
          { guard: 'staysSaturated', actions: 'answer' },
          { target: 'free', actions: 'answer' },
        ],
      },
    },
  },
});

/** Starts serving jobs. A random service time needs a draw first. */
function begin({ serving, drawing, serviceMs, spread = fixed }: Queue, jobs: readonly Job[]): Step {
  const asks = needsDraw(spread) ? jobs.map(({ call }) => call) : [];
  const effects = jobs.map(({ call }) =>
    needsDraw(spread) ? ({ type: 'draw' } as const) : ({ type: 'work', id: call, forMs: serviceMs } as const),
  );
  return { change: { serving: [...serving, ...jobs], drawing: [...drawing, ...asks] }, effects };
}

function work({ drawing, serviceMs, spread = fixed }: Queue, { draw }: DrawResult): Step {
  const forMs = serviceTimeMs(serviceMs, spread, draw);
  return { change: { drawing: drawing.slice(1) }, effects: [{ type: 'work', id: drawing[0]!, forMs }] };
}

/** A call is done, and the freed server takes the next that is still wanted. */
function answer(queue: Queue, { id, nowMs }: Timed<Worked>): Step {
  const done = queue.serving.find(({ call }) => call === id);
  const dead = Array.from({ length: firstAlive(queue, nowMs) }, (_, index) => fifoAt(queue.waiting, index)!);
  const serving = queue.serving.filter((job) => job !== done);
  const next = serving.length < queue.servers ? fifoAt(queue.waiting, dead.length) : undefined;
  const begun = begin({ ...queue, serving }, next ? [next] : []);
  return {
    change: { ...begun.change, waiting: without(queue.waiting, dead.length + (next ? 1 : 0)) },
    effects: [
      ...(done && !queue.isMute ? ended(done) : []),
      ...dead.flatMap((job) => ended(job, 'shed')),
      ...begun.effects,
    ],
  };
}

function scale(queue: Queue, { servers }: Scale): Step {
  const next = fifoItems(queue.waiting).slice(0, Math.max(0, servers - queue.serving.length));
  const begun = begin(queue, next);
  return { ...begun, change: { ...begun.change, servers, waiting: without(queue.waiting, next.length) } };
}

function takeBack(queue: Queue, { call }: Cancel): Step {
  if (!queue.hearsCancel) return noChange;
  return updates({
    waiting: fifoOf(fifoItems(queue.waiting).filter((job) => job.call !== call)),
    serving: queue.serving.map((job) => (job.call === call ? { call } : job)),
  });
}

/** The index of the first queued call whose caller is still waiting; the queue's length if there is none. */
function firstAlive({ waiting, dropsDead }: Queue, nowMs: number | undefined): number {
  if (!dropsDead || nowMs === undefined) return 0;
  const isDead = (index: number) => (fifoAt(waiting, index)?.deadMs ?? Infinity) <= nowMs;
  let index = 0;
  while (isDead(index)) index++;
  return index;
}

function jobOf({ call, from, leftMs, nowMs }: Timed<Call>): Job {
  return { call, from, ...(leftMs !== undefined && nowMs !== undefined && { deadMs: nowMs + leftMs }) };
}

function ended({ call, from }: Job, error?: 'full' | 'shed'): Settled[] {
  if (from === undefined) return [];
  return [settled({ call, from }, error ? failure(error, true) : success())];
}
