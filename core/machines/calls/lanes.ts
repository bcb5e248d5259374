/**
 * Spreads concurrent calls over several instances of a policy, one call for each.
 *
 * Statechart:
 *   ● open  ╌╌call, settled, cancel╌╌
 *
 * Retry, timeout and hedge handle one call at a time. Each call goes to a free instance, or waits for one.
 */

import { assign, setup } from 'xstate';
import { planAction, recording, types } from '../plan.ts';
import { settled, type Call, type Cancel, type Settled, type LayerMessage, type Asking } from './layer.ts';

interface LanesInput {
  name: string;
  lanes: readonly string[];
}

interface LanesContext extends LanesInput {
  /** The call that each lane is handling, or null while it is free. */
  taken: readonly (Asking | null)[];
  waiting: readonly Call[];
}

type LanesEffect = (Call & { to: string }) | (Cancel & { to: string }) | Settled;

const act = planAction<LanesContext, LayerMessage, LanesEffect>;

export const lanesMachine = setup({
  types: types<LanesInput, LanesContext, LayerMessage, LanesEffect>(),
  guards: {
    isFree: ({ context }) => context.taken.includes(null),
    isTaken: ({ context, event }) => laneOf(context, event.call) !== -1,
  },
  actions: {
    send: act((context, call: Call) => {
      const lane = context.taken.indexOf(null);
      return { change: { taken: put(context, lane, call) }, effects: [sent(context, lane, call)] };
    }),
    wait: assign(({ context, event }) => ({ waiting: [...context.waiting, event as Call] })),
    stopWaiting: assign(({ context, event }) => ({
      waiting: context.waiting.filter(({ call }) => call !== event.call),
    })),
    /** The call has ended or was cancelled; its lane goes to the longest waiter. */
    passOn: act((context, event: Settled | Cancel) => {
      const lane = laneOf(context, event.call);
      const [next, ...waiting] = context.waiting;
      const over: LanesEffect =
        event.type === 'settled'
          ? settled(context.taken[lane]!, event.outcome)
          : { type: 'cancel', call: event.call, to: context.lanes[lane]! };
      return {
        change: { taken: put(context, lane, next ?? null), waiting },
        effects: next ? [over, sent(context, lane, next)] : [over],
      };
    }),
  },
}).createMachine({
  id: 'lanes',
  context: ({ input }) => ({ taken: input.lanes.map(() => null), waiting: [], ...input }),
  // A stack has a lane for every call, so only a single lane is a queue.
  meta: recording<LanesContext>({ waiting: ({ lanes, waiting }) => (lanes.length === 1 ? waiting.length : undefined) }),
  initial: 'open',
  states: {
    open: {
      tags: 'idle',
      description: 'passes calls on',
      on: {
        call: [{ guard: 'isFree', actions: 'send' }, { actions: 'wait' }],
        settled: { guard: 'isTaken', actions: 'passOn' },
        cancel: [{ guard: 'isTaken', actions: 'passOn' }, { actions: 'stopWaiting' }],
      },
    },
  },
});

function laneOf({ taken }: LanesContext, call: string): number {
  return taken.findIndex((occupant) => occupant?.call === call);
}

function put({ taken }: LanesContext, lane: number, call: Call | null): LanesContext['taken'] {
  return taken.with(lane, call && { call: call.call, from: call.from });
}

function sent({ name, lanes }: LanesContext, lane: number, call: Call): Call & { to: string } {
  // A spread that adds a field gives every copy its own object shape, which slows down all code that reads it.
  return Object.assign({}, call, { from: name, to: lanes[lane]! });
}
