/**
 * The bottom of a stack over ZooKeeper: turns each call into a request, and the reply into the call's outcome.
 *
 * Statechart:
 *   ● open  ╌╌call, cancel, replied╌╌
 *
 * The session answers every request exactly once, with the server's reply or a connection error. A request can't be
 * withdrawn: after `cancel` it continues, and its reply is dropped.
 *
 * Source: kazoo 2.8.0, `KazooClient._call` and `IAsyncResult`; `ClientCnxn.queuePacket` of the Java client.
 */

import { assign, emit, setup } from 'xstate';
import { errors } from '../../zk/errors.ts';
import type { Request } from '../../zk/messages.ts';
import { submit, type Replied, type Submit } from '../session/events.ts';
import { types } from '../plan.ts';
import { settled, type Call, type Cancel, type Outcome, type Settled } from './layer.ts';

interface ZooKeeperCallInput {
  request: Request;
}

interface ZooKeeperCallContext extends ZooKeeperCallInput {
  /** The caller of each pending call. */
  asking: Readonly<Record<string, string>>;
}

type ZooKeeperCallEvent = Call | Cancel | Replied;
type ZooKeeperCallEffect = Submit | Settled;

/** Wires: submit to a session, settled to those above. */
export const zooKeeperCallMachine = setup({
  types: types<ZooKeeperCallInput, ZooKeeperCallContext, ZooKeeperCallEvent, ZooKeeperCallEffect>(),
  guards: { isAsked: ({ context, event }) => Object.hasOwn(context.asking, (event as Replied).id) },
  actions: {
    submit: emit(({ context, event }) => submit((event as Call).call, context.request)),
    note: assign(({ context, event }) => {
      const { call, from } = event as Call;
      return { asking: { ...context.asking, [call]: from } };
    }),
    settle: emit(({ context, event }) => {
      const replied = event as Replied;
      return settled({ call: replied.id, from: context.asking[replied.id]! }, outcomeOf(replied));
    }),
    forget: assign(({ context, event }) => {
      const done = event.type === 'replied' ? event.id : event.call;
      return { asking: Object.fromEntries(Object.entries(context.asking).filter(([call]) => call !== done)) };
    }),
  },
}).createMachine({
  id: 'zookeeper-call',
  context: ({ input }) => ({ asking: {}, ...input }),
  initial: 'open',
  states: {
    open: {
      tags: 'idle',
      description: 'passes calls on',
      on: {
        call: { actions: ['submit', 'note'] },
        cancel: { actions: 'forget' },
        replied: { guard: 'isAsked', actions: ['settle', 'forget'] },
      },
    },
  },
});

function outcomeOf({ error }: Replied): Outcome {
  return error === null ? { type: 'succeeded' } : { type: 'failed', error, definite: errors[error].definite };
}
