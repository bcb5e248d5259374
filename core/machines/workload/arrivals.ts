/**
 * An open workload: calls arrive whether or not earlier ones have been answered.
 *
 * Statechart:
 *   * in any state  ╌╌burst, pace, reconfigured╌╌
 *   ● quiet         ──start [isEven]──────▶ waiting
 *                   ──start [else]────────▶ asking
 *     asking        ──drawn───────────────▶ waiting
 *     waiting       ──after gap [isLast]──▶ done
 *                   ──after gap [isEven]──▶ waiting
 *                   ──after gap [else]────▶ asking
 *     done
 *
 * With exponential gaps it is a Poisson process. `burst` makes many calls at once.
 *
 * Source: Schroeder, Wierman and Harchol-Balter, Open Versus Closed (2006).
 */

import { assign, emit, setup } from 'xstate';
import type { Call, Reconfigured, Settled } from '../calls/layer.ts';
import { planAction, types, type Plan, type DrawResult } from '../plan.ts';
import { fixed, needsDraw, serviceTimeMs, type Spread } from './service-time.ts';

export interface ArrivalsInput {
  /** Its own address. Its calls are `name#1`, `name#2` and so on. */
  name: string;
  /** Time from one call to the next, on average. */
  gapMs: number;
  /** The distribution of gaps around that; constant if absent. */
  spread?: Spread;
  /** It stops after this many calls; no limit if absent. */
  calls?: number;
  /** With a `spread`: it also stops with its first call after this long. */
  forMs?: number;
  /** The deadline that each call gets, if any. */
  leftMs?: number;
  /** Whether each call carries a key of its own, the same however often it is tried. */
  keyed?: boolean;
  /** The actors it calls, in turn. Defaults to all that its calls are wired to. */
  to?: readonly string[];
  /**
   * The number of distinct keys that calls pick from at random; needs a `spread`. A burst uses one key. If absent,
   * calls have no key.
   */
  keys?: number;
}

interface ArrivalsContext extends ArrivalsInput {
  made: number;
  nextMs: number;
  /** The sum of the gaps drawn. */
  drawnMs: number;
  /** The draw for the next call. */
  draw: number;
}

/** From now on they come this far apart, on average. */
type Pace = { type: 'pace'; gapMs: number };
/** This many calls at once, in addition to those that come one by one. */
type Burst = { type: 'burst'; calls: number };

type ArrivalsEvent = { type: 'start' } | DrawResult | Pace | Burst | Settled | Reconfigured<{ keyed: boolean }>;
type ArrivalsEffect = (Call & { to?: string }) | { type: 'draw' };

const act = planAction<ArrivalsContext, ArrivalsEvent, ArrivalsEffect>;

export const arrivalsMachine = setup({
  types: types<ArrivalsInput, ArrivalsContext, ArrivalsEvent, ArrivalsEffect>(),
  delays: { gap: ({ context }) => (isEven(context) ? context.gapMs : context.nextMs) },
  guards: {
    isEven: ({ context }) => isEven(context),
    isLast: ({ context }) =>
      context.made + 1 >= (context.calls ?? Infinity) || context.drawnMs >= (context.forMs ?? Infinity),
  },
  actions: {
    draw: emit({ type: 'draw' }),
    noteGap: assign(({ context, event }) => {
      const { draw } = event as DrawResult;
      const nextMs = serviceTimeMs(context.gapMs, context.spread ?? fixed, draw);
      return { draw, nextMs, drawnMs: context.drawnMs + nextMs };
    }),
    call: act((context) => calls(context, 1)),
    burst: act((context, event: Burst) => calls(context, event.calls)),
    reconfigure: assign(({ context, event }) => {
      const { keyed = context.keyed } = event as Reconfigured<{ keyed: boolean }>;
      return { keyed };
    }),
    changePace: assign(({ event }) => ({ gapMs: (event as Pace).gapMs })),
  },
}).createMachine({
  id: 'arrivals',
  context: ({ input }) => ({ made: 0, nextMs: 0, drawnMs: 0, draw: 0, ...input }),
  initial: 'quiet',
  on: {
    burst: { actions: 'burst' },
    pace: { actions: 'changePace' },
    reconfigured: { actions: 'reconfigure' },
  },
  states: {
    quiet: {
      tags: 'idle',
      description: 'hasn’t started',
      on: { start: [{ guard: 'isEven', target: 'waiting' }, { target: 'asking' }] },
    },
    asking: {
      tags: 'calls',
      description: 'keeps calling',
      entry: 'draw',
      on: { drawn: { target: 'waiting', actions: 'noteGap' } },
    },
    waiting: {
      tags: 'calls',
      description: 'keeps calling',
      after: {
        gap: [
          { guard: 'isLast', target: 'done', actions: 'call' },
          { guard: 'isEven', target: 'waiting', reenter: true, actions: 'call' },
          { target: 'asking', actions: 'call' },
        ],
      },
    },
    done: { tags: 'done', description: 'has made its calls' },
  },
});

function isEven({ spread = fixed }: ArrivalsContext): boolean {
  return !needsDraw(spread);
}

function calls(
  { name, made, leftMs, to, keyed, keys, draw }: ArrivalsContext,
  count: number,
): Plan<ArrivalsContext, ArrivalsEffect> {
  const effects: ArrivalsEffect[] = [];
  for (let n = made; n < made + count; n++) {
    const call: ArrivalsEffect = { type: 'call', call: `${name}#${n + 1}`, from: name };
    if (leftMs !== undefined) call.leftMs = leftMs;
    if (to) call.to = to[n % to.length]!;
    if (keys) call.key = keyOf(draw, keys);
    if (keyed) call.key = call.call;
    effects.push(call);
  }
  return { change: { made: made + count }, effects };
}

/** The gap uses the draw's leading digits and the key the following ones, so they are independent. */
function keyOf(draw: number, keys: number): string {
  return `key-${Math.floor(((draw * 1000) % 1) * keys) + 1}`;
}
