/**
 * Stands in for a caller's own code, which runs outside the simulation.
 *
 * Statechart:
 *   * in any state  ╌╌call, finished╌╌
 *   ● idle          ──call──────────────────────────────────────────────▶ running
 *                   ──requested─────────────────────────────────────────▶ calling
 *     running       ──requested─────────────────────────────────────────▶ calling
 *                   ──finished [isLastOfAll]────────────────────────────▶ idle
 *     calling       ──settled [isLastOfAll], aborted [isLastOfAll]──────▶ idle
 *                   ──settled [isLastRequest], aborted [isLastRequest]──▶ running
 *                   ╌╌requested, settled, aborted╌╌
 *
 * What the code does arrives as events, so a trace replays without it. A request may outlive its call, as when a
 * timeout abandons a client that goes on retrying.
 *
 * Source: O'Callahan et al., "Engineering Record and Replay for Deployability": record the inputs at one boundary.
 */

import { setup } from 'xstate';
import { planAction, types, updates } from '../plan.ts';
import { failure, settled, success, type Addressed, type Call, type Cancel, type Settled } from './layer.ts';

interface RelayInput extends Addressed {
  /** The address that the calls come from. */
  source: string;
}

interface RelayContext extends RelayInput {
  /** How many of each are open. */
  calls: number;
  requests: number;
}

/** `payload` is the method and the path. */
type Requested = Pick<Call, 'call' | 'attempt' | 'key' | 'payload'> & {
  type: 'requested';
  /** The service was down, so nothing is sent. */
  isRefused?: true;
  /** A success is streamed in this many chunks. */
  chunks?: number;
  /** If the reply is lost, its headers and part of its body still arrive. */
  splitsReply?: true;
  /** It is empty, and retries a request that had a body. */
  hasLostBody?: true;
};
/** By the code, unless its connection was reset or refused, or reached the built-in timeout of `fetch`. */
type Aborted = {
  type: 'aborted';
  call: string;
  isReset?: true;
  isRefused?: true;
  isFetchTimeout?: true;
  /** How much of a stream had arrived. */
  chunks?: number;
  /** Part of a reply had arrived that isn't a stream. */
  isPartial?: true;
};
/** The code has returned, or has thrown this error. */
type Finished = { type: 'finished'; call: string; error?: string };

export type CodeEvent = Requested | Aborted | Finished;

type RelayEvent = Call | Settled | CodeEvent;
type RelayEffect = Call | Cancel | Settled;

const act = planAction<RelayContext, RelayEvent, RelayEffect>;

const endRequest = <Action extends string>(actions: Action) =>
  [
    { guard: 'isLastOfAll', target: 'idle', actions },
    { guard: 'isLastRequest', target: 'running', actions },
    { actions },
  ] as const;

/** Wires: call and cancel to the layer below, and settled to the source. */
export const relayMachine = setup({
  types: types<RelayInput, RelayContext, RelayEvent, RelayEffect>(),
  guards: {
    isLastOfAll: ({ context }) => context.requests + context.calls === 1,
    isLastRequest: ({ context }) => context.requests === 1,
  },
  actions: {
    begin: act(({ calls }) => updates({ calls: calls + 1 })),
    send: act(({ requests, name }, event: Requested) => ({
      change: { requests: requests + 1 },
      effects: event.isRefused ? [] : [{ ...event, type: 'call', from: name }],
    })),
    receive: act(({ requests }) => updates({ requests: requests - 1 })),
    abort: act(({ requests }, { call }: Aborted) => ({
      change: { requests: requests - 1 },
      effects: [{ type: 'cancel', call }],
    })),
    finish: act(({ calls, source }, { call, error }: Finished) => ({
      change: { calls: calls - 1 },
      effects: [settled({ call, from: source }, error === undefined ? success() : failure('thrown', false))],
    })),
  },
}).createMachine({
  id: 'relay',
  context: ({ input }) => ({ calls: 0, requests: 0, ...input }),
  initial: 'idle',
  on: { call: { actions: 'begin' }, finished: { actions: 'finish' } },
  states: {
    idle: {
      tags: 'idle',
      description: 'has no call',
      on: { call: { target: 'running', actions: 'begin' }, requested: { target: 'calling', actions: 'send' } },
    },
    running: {
      tags: 'backs-off',
      description: 'waits in your code',
      on: {
        requested: { target: 'calling', actions: 'send' },
        finished: { guard: 'isLastOfAll', target: 'idle', actions: 'finish' },
      },
    },
    calling: {
      tags: 'calls',
      description: 'waits for an answer',
      on: { requested: { actions: 'send' }, settled: endRequest('receive'), aborted: endRequest('abort') },
    },
  },
});
