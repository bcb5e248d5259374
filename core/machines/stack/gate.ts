/**
 * Passes a call on while it holds a permit of a ZooKeeper lock or semaphore.
 *
 * Statechart:
 *   * in any state  ╌╌call╌╌
 *   ● idle          ──call──────────────────────────────────────────────────────────────▶ waiting
 *     waiting       ──held──────────────────────────────────────────────────────────────▶ calling
 *                   ──failed [rejoins]──────────────────────────────────────────────────▶ rejoining
 *                   ──failed [else]─────────────────────────────────────────────────────▶ idle
 *                   ──cancel [isOurs], after patience───────────────────────────────────▶ leaving
 *     rejoining     ──cancel [isOurs]───────────────────────────────────────────────────▶ idle
 *                   ──after rejoin──────────────────────────────────────────────────────▶ waiting
 *     calling       ──settled [isOurs], cancel [isOurs], doubted [stops], lost [stops]──▶ leaving
 *     leaving       ──held──────────────────────────────────────────────────────────────▶ leaving
 *                   ──released [hasNext], failed [hasNext]──────────────────────────────▶ waiting
 *                   ──released [else], failed [else]────────────────────────────────────▶ idle
 *                   ╌╌call, cancel╌╌
 *
 * It acquires the permit before the call and releases it afterwards, whatever the outcome. If the lock is doubted or
 * lost during a call, `stopsOn` decides. Either the call goes on, possibly alongside another holder, or the gate cancels
 * it and reports that it may have happened. After a timeout, it releases the permit if that still arrives.
 *
 * Source: "When LLM Failures Weren't About Load, But Timing"; ZooKeeper recipes, "Locks"; kazoo states, SUSPENDED: what
 * is held must not be relied on; Curator `LockInternals.attemptLock`, which starts again after an expiry.
 */

import { assign, emit, setup } from 'xstate';
import { settled, turnedAway, type Call, type Cancel, type Settled, type LayerMessage } from '../calls/layer.ts';
import { planAction, emits, types, type Clocked } from '../plan.ts';

export interface GateInput {
  name: string;
  /** How long it waits for the permit. The call's own deadline applies if it is sooner. */
  acquireTimeoutMs: number;
  /** The news of its permit that ends a call. A loss also ends one that stops on doubt. */
  stopsOn: 'nothing' | 'loss' | 'doubt';
  /** For a client that replaces an expired session: how long after losing its place in line it joins again. Otherwise the call fails. */
  rejoinAfterMs?: number;
}

interface GateContext extends GateInput {
  /** The current or last call. */
  call: Call | null;
  calledMs: number;
  /** A call that arrived while the previous permit was being released. */
  next: { call: Call; atMs: number } | null;
}

type GateEvent = Clocked<
  LayerMessage | { type: 'held'; token: number } | { type: 'failed' | 'released' | 'doubted' | 'lost' }
>;

type GateEffect = { type: 'acquire' | 'release' } | LayerMessage;

export const gateMachine = setup({
  types: types<GateInput, GateContext, GateEvent, GateEffect>(),
  delays: {
    patience: ({ context, event }) => Math.max(0, Math.min(context.acquireTimeoutMs, leftMs(context, event.nowMs))),
    rejoin: ({ context }) => context.rejoinAfterMs!,
  },
  guards: {
    rejoins: ({ context }) => context.rejoinAfterMs !== undefined,
    isOurs: ({ context, event }) => (event as Settled | Cancel).call === context.call?.call,
    isNext: ({ context, event }) => (event as Cancel).call === context.next?.call.call,
    stops: ({ context: { stopsOn }, event }) => stopsOn === 'doubt' || (stopsOn === 'loss' && event.type === 'lost'),
    hasNext: ({ context }) => context.next !== null,
  },
  actions: {
    acquire: emit({ type: 'acquire' }),
    release: emit({ type: 'release' }),
    take: assign(({ event }) => ({ call: callOf(event), calledMs: event.nowMs })),
    keep: assign(({ event }) => ({ next: { call: callOf(event), atMs: event.nowMs } })),
    dropNext: assign({ next: null }),
    takeNext: assign(({ context }) => ({ call: context.next!.call, calledMs: context.next!.atMs, next: null })),
    pass: emit(({ context, event }): Call => {
      const call = { ...context.call!, from: context.name };
      return call.leftMs === undefined ? call : { ...call, leftMs: leftMs(context, event.nowMs) };
    }),
    takeBack: emit(({ context }) => ({ type: 'cancel', call: context.call!.call })),
    answer: emit(({ context, event }) => settled(context.call!, (event as Settled).outcome)),
    answerLate: emit(({ context }) => turnedAway(context.call!, 'timeout')),
    /** A gate handles one call at a time, so concurrent calls need a gate each. */
    turnAway: emit(({ event }) => turnedAway(event as Call, 'full')),
    answerRefused: emit(({ context }) => turnedAway(context.call!, 'refused')),
    answerDoubt: planAction<GateContext, GateEvent, GateEffect>(({ call }, { type: error }: GateEvent) =>
      emits<GateEffect>(
        { type: 'cancel', call: call!.call },
        settled(call!, { type: 'failed', error, definite: false }),
      ),
    ),
  },
}).createMachine({
  id: 'gate',
  context: ({ input }) => ({ call: null, calledMs: 0, next: null, ...input }),
  initial: 'idle',
  on: { call: { actions: 'turnAway' } },
  states: {
    idle: { tags: 'idle', description: 'is idle', on: { call: { target: 'waiting', actions: 'take' } } },
    waiting: {
      tags: 'waits',
      description: 'waits for the lock',
      entry: 'acquire',
      on: {
        held: 'calling',
        failed: [
          { guard: 'rejoins', target: 'rejoining' },
          { target: 'idle', actions: 'answerRefused' },
        ],
        cancel: { guard: 'isOurs', target: 'leaving' },
      },
      after: { patience: { target: 'leaving', actions: 'answerLate' } },
    },
    rejoining: {
      tags: 'waits',
      description: 'waits for a new session',
      on: { cancel: { guard: 'isOurs', target: 'idle' } },
      after: { rejoin: 'waiting' },
    },
    calling: {
      tags: 'calls',
      description: 'calls under the lock',
      entry: 'pass',
      on: {
        settled: { guard: 'isOurs', target: 'leaving', actions: 'answer' },
        cancel: { guard: 'isOurs', target: 'leaving', actions: 'takeBack' },
        doubted: { guard: 'stops', target: 'leaving', actions: 'answerDoubt' },
        lost: { guard: 'stops', target: 'leaving', actions: 'answerDoubt' },
      },
    },
    leaving: {
      tags: 'calls',
      description: 'lets go of the lock',
      entry: 'release',
      on: {
        call: [{ guard: 'hasNext', actions: 'turnAway' }, { actions: 'keep' }],
        cancel: { guard: 'isNext', actions: 'dropNext' },
        // The permit arrived after all, so release it.
        held: { target: 'leaving', reenter: true },
        released: [{ guard: 'hasNext', target: 'waiting', actions: 'takeNext' }, { target: 'idle' }],
        failed: [{ guard: 'hasNext', target: 'waiting', actions: 'takeNext' }, { target: 'idle' }],
      },
    },
  },
});

/** Strips the fields meant only for this gate: the time, and which of several recipients the call was sent to. */
function callOf(event: GateEvent): Call {
  const { nowMs: _, to: __, ...call } = event as Clocked<Call> & { to?: string };
  return call;
}

/** The time until the call's deadline, or Infinity. */
function leftMs({ call, calledMs }: GateContext, nowMs: number): number {
  return (call!.leftMs ?? Infinity) - (nowMs - calledMs);
}
