/**
 * The bottom of a stack: a call that goes out over the network, and the answer that comes back.
 *
 * Statechart:
 *   ● open  ╌╌call, cancel, answered, throttled, refused╌╌
 *
 * A lost answer goes unnoticed here, so put a timeout above. Duplicate answers and answers to cancelled calls are
 * dropped.
 *
 * Source: Saltzer, Reed and Clark, "End-to-End Arguments in System Design".
 */

import { assign, emit, setup } from 'xstate';
import { appended } from '../appended.ts';
import { types, post, type Post } from '../plan.ts';
import { fromEndpointAnswer, forwardedCall, settled } from './layer.ts';
import type { Call, Cancel, EndpointAnswer, Settled, Asking } from './layer.ts';

interface EndpointCallInput {
  name: string;
  /** The actor it calls: it receives `call` and posts `answered`, `throttled` or `refused` back. */
  endpoint: string;
}

interface EndpointCallContext extends EndpointCallInput {
  asking: readonly Asking[];
}

type EndpointCallEvent = Call | Cancel | EndpointAnswer;

type EndpointCallEffect = Settled | Post<Omit<Call, 'from'>>;

export const endpointCallMachine = setup({
  types: types<EndpointCallInput, EndpointCallContext, EndpointCallEvent, EndpointCallEffect>(),
  guards: { isAsked: ({ context, event }) => askingOf(context, event) !== undefined },
  actions: {
    ask: emit(({ context, event }) => {
      const { from: _, ...message } = forwardedCall(event as Call, context.name);
      return post(context.endpoint, message);
    }),
    note: assign(({ context, event }) => {
      const { call, from } = event as Call;
      return { asking: appended(context.asking, { call, from }) };
    }),
    settle: emit(({ context, event }) =>
      settled(askingOf(context, event)!, fromEndpointAnswer(event as EndpointAnswer)),
    ),
    forget: assign(({ context, event }) => ({ asking: context.asking.filter(({ call }) => call !== event.call) })),
  },
}).createMachine({
  id: 'endpoint-call',
  context: ({ input }) => ({ asking: [], ...input }),
  initial: 'open',
  states: {
    open: {
      tags: 'idle',
      description: 'passes calls on',
      on: {
        call: { actions: ['ask', 'note'] },
        cancel: { actions: 'forget' },
        answered: { guard: 'isAsked', actions: ['settle', 'forget'] },
        throttled: { guard: 'isAsked', actions: ['settle', 'forget'] },
        refused: { guard: 'isAsked', actions: ['settle', 'forget'] },
      },
    },
  },
});

function askingOf({ asking }: EndpointCallContext, event: EndpointCallEvent): Asking | undefined {
  return asking.find(({ call }) => call === event.call);
}
