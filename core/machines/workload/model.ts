/**
 * A model endpoint that serves a few calls at once and throttles the rest.
 *
 * Statechart:
 *   * in any state  ╌╌slow, drawn, connect╌╌
 *   ● accepting     ──call [takesLastSlot]──▶ full
 *                   ╌╌call, worked╌╌
 *     full          ──worked────────────────▶ accepting
 *                   ╌╌call╌╌
 *
 * It limits concurrency, not the rate of calls, which is the limit that a burst hits. Service times vary around a mean,
 * which `slow` changes. A throttled caller is told to retry after that mean. Its kernel accepts connections even when
 * it is full.
 *
 * Source: "When LLM Failures Weren't About Load, But Timing"; HTTP 429 with Retry-After (RFC 6585, section 4).
 */

import { emit, setup } from 'xstate';
import { accepted, type Connected, type ConnectAsked, type Asking } from '../calls/layer.ts';
import { recording, types, post, planAction, updates, emits } from '../plan.ts';
import type { Post, Work, Worked, DrawResult, Plan } from '../plan.ts';
import { fixed, needsDraw, serviceTimeMs, type Spread } from './service-time.ts';

export interface ModelInput {
  /** How many calls it serves at once. */
  limit: number;
  /** How long one call takes, on average. */
  serviceMs: number;
  /** The distribution of times around that; constant if absent. */
  spread?: Spread;
}

interface ModelContext extends ModelInput {
  serving: readonly Asking[];
  /** The calls among them that wait for their service time to be drawn. */
  drawing: readonly string[];
}

type ModelEvent =
  | { type: 'call'; call: string; from: string }
  | ConnectAsked
  | Worked
  | DrawResult
  /** From now on a call takes this long, on average. */
  | { type: 'slow'; serviceMs: number };

type ModelEffect =
  | { type: 'draw' }
  | Work
  | Post<Connected>
  | Post<{ type: 'answered'; call: string }>
  | Post<{ type: 'throttled'; call: string; retryAfterMs: number }>;

type Step = Plan<ModelContext, ModelEffect>;

const act = planAction<ModelContext, ModelEvent, ModelEffect>;

export const modelMachine = setup({
  types: types<ModelInput, ModelContext, ModelEvent, ModelEffect>(),
  guards: { takesLastSlot: ({ context }) => context.serving.length === context.limit - 1 },
  actions: {
    accept: emit(({ event }) => accepted(event as ConnectAsked)),
    admit: act(admit),
    serveForDraw: act(({ drawing, serviceMs, spread = fixed }, { draw }: DrawResult) => ({
      change: { drawing: drawing.slice(1) },
      effects: [{ type: 'work', id: drawing[0]!, forMs: serviceTimeMs(serviceMs, spread, draw) }],
    })),
    throttle: act(({ serviceMs }, { call, from }: Asking) =>
      emits(post(from, { type: 'throttled', call, retryAfterMs: serviceMs })),
    ),
    answer: act(answer),
    slowDown: act((_, { serviceMs }: { serviceMs: number }) => updates({ serviceMs })),
  },
}).createMachine({
  id: 'model',
  context: ({ input }) => ({ serving: [], drawing: [], ...input }),
  meta: recording<ModelContext>({
    busy: ({ serving }) => serving.length,
    limit: ({ limit }) => limit,
  }),
  initial: 'accepting',
  on: {
    slow: { actions: 'slowDown' },
    drawn: { actions: 'serveForDraw' },
    connect: { actions: 'accept' },
  },
  states: {
    accepting: {
      tags: 'idle',
      description: 'has room',
      on: {
        call: [{ guard: 'takesLastSlot', target: 'full', actions: 'admit' }, { actions: 'admit' }],
        worked: { actions: 'answer' },
      },
    },
    full: {
      tags: 'waits',
      description: 'is full',
      on: {
        call: { actions: 'throttle' },
        worked: { target: 'accepting', actions: 'answer' },
      },
    },
  },
});

/** A random service time needs a draw first. */
function admit({ serving, drawing, serviceMs, spread = fixed }: ModelContext, { call, from }: Asking): Step {
  const change = { serving: [...serving, { call, from }] };
  if (needsDraw(spread)) return { change: { ...change, drawing: [...drawing, call] }, effects: [{ type: 'draw' }] };
  return { change, effects: [{ type: 'work', id: call, forMs: serviceMs }] };
}

function answer({ serving }: ModelContext, { id }: Worked): Step {
  const served = serving.find(({ call }) => call === id)!;
  return {
    change: { serving: serving.filter((asking) => asking !== served) },
    effects: [post(served.from, { type: 'answered', call: id })],
  };
}
