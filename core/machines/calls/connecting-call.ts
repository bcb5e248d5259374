/**
 * The bottom of a stack, like `endpoint-call`, but with a handshake for each call: it sends `connect`, and sends the
 * call only after `connected`.
 *
 * Statechart:
 *   ● open  ╌╌call, cancel, connected, answered, throttled, refused╌╌
 *
 * Layers above that wait for the connection are notified. A call that is cancelled or refused before then definitely
 * didn't happen. The two messages stand for TCP's SYN and SYN-ACK, which the server's kernel answers however busy the
 * application is. Limitation: a lost one isn't retransmitted.
 *
 * Source: RFC 9293, section 3.5, "Establishing a Connection"; requests, "Timeouts".
 */

import { assign, emit, setup } from 'xstate';
import { fromEndpointAnswer, forwardedCall, settled } from './layer.ts';
import type { Call, Cancel, Connected, EndpointAnswer, Settled, Asking } from './layer.ts';
import { planAction, types, post, type Clocked, type Plan, type Post } from '../plan.ts';

interface ConnectingCallInput {
  name: string;
  /** The actor it calls: it receives `connect`, posts `connected` or `refused` back, and is otherwise a normal endpoint. */
  endpoint: string;
  /** The actor to notify of a call's connection, by the address that made the call; none if absent. */
  tells?: Readonly<Record<string, readonly string[]>>;
}

interface ConnectingCallContext extends ConnectingCallInput {
  /** Calls that wait for their connection, and haven't been sent. */
  dialling: readonly Clocked<Call>[];
  asking: readonly Asking[];
}

type ConnectingCallEvent =
  | Clocked<Call | Cancel | Connected>
  | EndpointAnswer
  | { type: 'refused'; call: string; of: 'connect' };

type ConnectingCallEffect =
  | Settled
  | (Connected & { to: string })
  | Post<Omit<Call, 'from'> | { type: 'connect'; call: string }>;

type Step = Plan<ConnectingCallContext, ConnectingCallEffect>;

/** Run it `clocked`: the handshake counts against the call's deadline. */
export const connectingCallMachine = setup({
  types: types<ConnectingCallInput, ConnectingCallContext, ConnectingCallEvent, ConnectingCallEffect>(),
  guards: {
    isDialled: ({ context, event }) => context.dialling.some(({ call }) => call === event.call),
    isAwaited: ({ context, event }) => awaitedOf(context, event) !== undefined,
  },
  actions: {
    dial: planAction(dial),
    send: planAction(send),
    settle: emit(({ context, event }) =>
      settled(awaitedOf(context, event)!, fromEndpointAnswer(event as EndpointAnswer)),
    ),
    forget: assign(({ context, event }) => ({
      dialling: without(context.dialling, event.call),
      asking: without(context.asking, event.call),
    })),
  },
}).createMachine({
  id: 'connecting-call',
  context: ({ input }) => ({ dialling: [], asking: [], ...input }),
  initial: 'open',
  states: {
    open: {
      tags: 'idle',
      description: 'passes calls on',
      on: {
        call: { actions: 'dial' },
        cancel: { actions: 'forget' },
        connected: { guard: 'isDialled', actions: 'send' },
        answered: { guard: 'isAwaited', actions: ['settle', 'forget'] },
        throttled: { guard: 'isAwaited', actions: ['settle', 'forget'] },
        refused: { guard: 'isAwaited', actions: ['settle', 'forget'] },
      },
    },
  },
});

function dial({ endpoint, dialling }: ConnectingCallContext, event: Clocked<Call>): Step {
  return {
    change: { dialling: [...dialling, event] },
    effects: [post(endpoint, { type: 'connect', call: event.call })],
  };
}

/** There is a connection: the caller is told, and the call goes out. */
function send(context: ConnectingCallContext, { call, nowMs }: Clocked<Connected>): Step {
  const { name, endpoint, dialling, asking, tells = {} } = context;
  const dialled = dialling.find((clocked) => clocked.call === call)!;
  const { from, ...message } = forwardedCall(dialled, name, nowMs - dialled.nowMs);
  const notices = (tells[dialled.from] ?? []).map((to) => ({ type: 'connected', call, to }) as const);
  return {
    change: { dialling: without(dialling, call), asking: [...asking, { call, from: dialled.from }] },
    effects: [...notices, post(endpoint, message)],
  };
}

/** The call that an answer is for. A refused connection answers a call that hasn't been sent. */
function awaitedOf({ dialling, asking }: ConnectingCallContext, event: ConnectingCallEvent): Asking | undefined {
  const awaited: readonly Asking[] = 'of' in event ? dialling : asking;
  return awaited.find(({ call }) => call === event.call);
}

function without<T extends Asking>(calls: readonly T[], call: string): readonly T[] {
  return calls.filter((other) => other.call !== call);
}
