/**
 * Stands in for a caller's own code, which runs outside the simulation.
 *
 * Statechart:
 *   * in any state  ╌╌call, requested, settled, aborted, finished╌╌
 *   ● idle          ──always [hasRequest]──────▶ calling
 *                   ──always [hasOnlyCall]─────▶ running
 *     running       ──always [hasRequest]──────▶ calling
 *                   ──always [hasNothingOpen]──▶ idle
 *     calling       ──always [hasOnlyCall]─────▶ running
 *                   ──always [hasNothingOpen]──▶ idle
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
type Requested = { type: 'requested' } & Pick<Call, 'call' | 'attempt' | 'key' | 'payload'>;
type Aborted = { type: 'aborted'; call: string };
/** The code has returned, or has thrown this error. */
type Finished = { type: 'finished'; call: string; error?: string };

export type CodeEvent = Requested | Aborted | Finished;

type RelayEvent = Call | Settled | CodeEvent;
type RelayEffect = Call | Cancel | Settled;

const act = planAction<RelayContext, RelayEvent, RelayEffect>;

const toIdle = { guard: 'hasNothingOpen', target: 'idle' } as const;
const toCalling = { guard: 'hasRequest', target: 'calling' } as const;
const toRunning = { guard: 'hasOnlyCall', target: 'running' } as const;

/** Wires: call and cancel to the layer below, and settled to the source. */
export const relayMachine = setup({
  types: types<RelayInput, RelayContext, RelayEvent, RelayEffect>(),
  guards: {
    hasNothingOpen: ({ context }) => context.requests === 0 && context.calls === 0,
    hasRequest: ({ context }) => context.requests > 0,
    hasOnlyCall: ({ context }) => context.requests === 0 && context.calls > 0,
  },
  actions: {
    begin: act(({ calls }) => updates({ calls: calls + 1 })),
    send: act(({ requests, name }, event: Requested) => ({
      change: { requests: requests + 1 },
      effects: [{ ...event, type: 'call', from: name }],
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
  on: {
    call: { actions: 'begin' },
    requested: { actions: 'send' },
    settled: { actions: 'receive' },
    aborted: { actions: 'abort' },
    finished: { actions: 'finish' },
  },
  states: {
    idle: { tags: 'idle', description: 'has no call', always: [toCalling, toRunning] },
    running: { tags: 'backs-off', description: 'is in your code', always: [toCalling, toIdle] },
    calling: { tags: 'calls', description: 'waits for an answer', always: [toRunning, toIdle] },
  },
});
