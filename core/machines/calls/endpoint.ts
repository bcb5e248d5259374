/**
 * The serving end of a call over the network: `endpoint-call` asks, this answers.
 *
 * Statechart:
 *   ● open  ╌╌call, settled╌╌
 *
 * It passes each call to the layer below and posts the outcome back. If that message is lost, the caller hears nothing.
 * A `cancel` doesn't cross the network.
 *
 * Source: Birrell and Nelson, "Implementing Remote Procedure Calls": the server's stub.
 */

import { setup } from 'xstate';
import { toEndpointAnswer, forwardedCall } from './layer.ts';
import type { Call, EndpointAnswer, Settled, Addressed, Asking } from './layer.ts';
import { planAction, noChange, types, post, type Plan, type Post } from '../plan.ts';

interface EndpointContext extends Addressed {
  serving: readonly Asking[];
}

type EndpointEvent = Call | Settled;
type EndpointEffect = Call | Post<EndpointAnswer>;

type Step = Plan<EndpointContext, EndpointEffect>;

function passOn({ name, serving }: EndpointContext, asked: Call): Step {
  const { call, from } = asked;
  return { change: { serving: [...serving, { call, from }] }, effects: [forwardedCall(asked, name)] };
}

function answer({ serving }: EndpointContext, { call, outcome }: Settled): Step {
  const served = serving.find((asking) => asking.call === call);
  if (!served) return noChange;
  return {
    change: { serving: serving.filter((asking) => asking !== served) },
    effects: [post(served.from, toEndpointAnswer(call, outcome))],
  };
}

/** Wires: call to the layer below. */
export const endpointMachine = setup({
  types: types<Addressed, EndpointContext, EndpointEvent, EndpointEffect>(),
  actions: { passOn: planAction(passOn), answer: planAction(answer) },
}).createMachine({
  id: 'endpoint',
  context: ({ input }) => ({ serving: [], ...input }),
  initial: 'open',
  states: {
    open: {
      tags: 'idle',
      description: 'is ready',
      on: { call: { actions: 'passOn' }, settled: { actions: 'answer' } },
    },
  },
});
