/**
 * A bank statement for one purchase: answers every call at once, with the latest charge if there is one.
 *
 * Statechart:
 *   ● open  ╌╌charged, call╌╌
 *
 * It learns of a charge only when that is complete.
 *
 * Source: the other end of ask-first.ts.
 */

import { assign, emit, setup } from 'xstate';
import { toEndpointAnswer, type Call, type EndpointAnswer } from '../calls/layer.ts';
import { types, post, type Post } from '../plan.ts';

type Charged = { type: 'charged'; charge: string };

export const statementMachine = setup({
  types: types<object, { latest: { value?: string } }, Call | Charged, Post<EndpointAnswer>>(),
  actions: {
    note: assign(({ event }) => ({ latest: { value: (event as Charged).charge } })),
    answer: emit(({ context, event }) => {
      const { call, from } = event as Call;
      return post(from, toEndpointAnswer(call, { type: 'succeeded', ...context.latest }));
    }),
  },
}).createMachine({
  id: 'statement',
  context: { latest: {} },
  initial: 'open',
  states: {
    open: { tags: 'idle', description: 'is ready', on: { charged: { actions: 'note' }, call: { actions: 'answer' } } },
  },
});
