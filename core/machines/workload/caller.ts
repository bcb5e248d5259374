/**
 * A client of the model. It goes through a gate if there is one, and retries after a delay when it is throttled.
 *
 * Statechart:
 *   ● idle        ──start [hasNoGate]──────────────────────────────────────────────────────▶ calling
 *                 ──start [else]───────────────────────────────────────────────────────────▶ waiting
 *     waiting     ──held, admitted─────────────────────────────────────────────────────────▶ calling
 *                 ──failed, throttled──────────────────────────────────────────────────────▶ refused
 *     calling     ──answered [isOurs & repeats], throttled [isOurs & isLastTry & repeats]──▶ idle
 *                 ──answered [isOurs & hasNoLock]──────────────────────────────────────────▶ done
 *                 ──answered [isOurs]──────────────────────────────────────────────────────▶ leaving
 *                 ──throttled [isOurs & isLastTry]─────────────────────────────────────────▶ refused
 *                 ──throttled [isOurs & hasJitter]─────────────────────────────────────────▶ drawing
 *                 ──throttled [isOurs], after callTimeout──────────────────────────────────▶ backingOff
 *     drawing     ──drawn──────────────────────────────────────────────────────────────────▶ backingOff
 *     backingOff  ──after retryWait────────────────────────────────────────────────────────▶ calling
 *     leaving     ──released───────────────────────────────────────────────────────────────▶ done
 *   ◉ done
 *   ◉ refused
 *
 * A caller keeps its lock while it backs off, as `with lock: call()` does. If the lock is doubted or lost during a
 * call, the call continues, because the model can't cancel it.
 *
 * Source: "When LLM Failures Weren't About Load, But Timing".
 */

import { and, assign, emit, setup } from 'xstate';
import { recording, types, type DrawResult } from '../plan.ts';

export interface CallerInput {
  name: string;
  /** A lock asks its own machine; a limiter is asked over the network. */
  gate: 'none' | 'lock' | 'limiter';
  /** Wait between being throttled and trying again: fixed, as in the incident. */
  retryMs: number;
  /** With it, each wait is random: up to `retryMs` at first, then up to twice as long each time, and at most this. */
  jitterCapMs?: number;
  /** It gives up once this try is refused. No limit by default. */
  tries?: number;
  /** After an answer or its last try, it can be started again. Not for a caller with a lock. */
  repeats?: boolean;
  /** After this long without an answer the call is given up; it may have been served. */
  callTimeoutMs: number;
}

interface CallerContext extends CallerInput {
  /** Calls made so far, this one included. */
  attempt: number;
  /** Calls made before it was last started. They don't count towards `tries`. */
  earlierAttempts: number;
}

type CallerEvent =
  | { type: 'start' }
  | { type: 'held'; token: number }
  | { type: 'admitted' | 'failed' | 'released' }
  | DrawResult
  | { type: 'answered'; call: string }
  | { type: 'throttled'; call: string; retryAfterMs: number };

type CallerEffect =
  | { type: 'acquire' | 'release' | 'close' | 'draw' }
  | { type: 'post'; to: 'limiter'; message: { type: 'acquire' } }
  | { type: 'post'; to: 'model'; message: { type: 'call'; call: string } };

export const callerMachine = setup({
  types: types<CallerInput, CallerContext, CallerEvent, CallerEffect>(),
  delays: {
    retryWait: ({ context, event }) => (event.type === 'drawn' ? event.draw * windowMs(context) : context.retryMs),
    callTimeout: ({ context }) => context.callTimeoutMs,
  },
  guards: {
    hasNoGate: ({ context }) => context.gate === 'none',
    hasJitter: ({ context }) => context.jitterCapMs !== undefined,
    hasNoLock: ({ context }) => context.gate !== 'lock',
    isLastTry: ({ context }) => context.attempt - context.earlierAttempts >= (context.tries ?? Infinity),
    repeats: ({ context }) => context.repeats === true,
    isOurs: ({ context, event }) => (event as { call: string }).call === callId(context),
  },
  actions: {
    acquire: emit(({ context }) =>
      context.gate === 'limiter' ? { type: 'post', to: 'limiter', message: { type: 'acquire' } } : { type: 'acquire' },
    ),
    call: emit(({ context }) => ({ type: 'post', to: 'model', message: { type: 'call', call: callId(context) } })),
    countAttempt: assign(({ context }) => ({ attempt: context.attempt + 1 })),
    resetTries: assign(({ context }) => ({ attempt: context.attempt + 1, earlierAttempts: context.attempt })),
    draw: emit({ type: 'draw' }),
    release: emit({ type: 'release' }),
    close: emit({ type: 'close' }),
  },
}).createMachine({
  id: 'caller',
  context: ({ input }) => ({ attempt: 1, earlierAttempts: 0, ...input }),
  meta: recording<CallerContext>({
    attempt: ({ attempt }) => attempt,
  }),
  initial: 'idle',
  states: {
    idle: {
      tags: 'idle',
      description: 'is idle',
      on: { start: [{ guard: 'hasNoGate', target: 'calling' }, { target: 'waiting' }] },
    },
    waiting: {
      tags: 'waits',
      description: 'waits for its turn',
      entry: 'acquire',
      on: { held: 'calling', admitted: 'calling', failed: 'refused', throttled: 'refused' },
    },
    calling: {
      tags: 'calls',
      description: 'calls the model',
      entry: 'call',
      on: {
        answered: [
          { guard: and(['isOurs', 'repeats']), target: 'idle', actions: 'resetTries' },
          { guard: and(['isOurs', 'hasNoLock']), target: 'done' },
          { guard: 'isOurs', target: 'leaving' },
        ],
        throttled: [
          { guard: and(['isOurs', 'isLastTry', 'repeats']), target: 'idle', actions: 'resetTries' },
          { guard: and(['isOurs', 'isLastTry']), target: 'refused' },
          { guard: and(['isOurs', 'hasJitter']), target: 'drawing' },
          { guard: 'isOurs', target: 'backingOff' },
        ],
      },
      after: { callTimeout: 'backingOff' },
    },
    drawing: { tags: 'backs-off', description: 'backs off', entry: 'draw', on: { drawn: 'backingOff' } },
    backingOff: {
      tags: 'backs-off',
      description: 'backs off',
      after: { retryWait: { target: 'calling', actions: 'countAttempt' } },
    },
    leaving: { tags: 'holds', description: 'lets go', entry: 'release', on: { released: 'done' } },
    done: { tags: 'done', description: 'is done', type: 'final', entry: 'close' },
    refused: { tags: ['lost', 'gives-up'], description: 'didn’t get its turn', type: 'final', entry: 'close' },
  },
});

function windowMs({ retryMs, attempt, jitterCapMs }: CallerContext): number {
  return Math.min(jitterCapMs!, retryMs * (1 << Math.min(attempt - 1, 30)));
}

/** Which call of which caller: `caller-3#1`. */
function callId({ name, attempt }: CallerContext): string {
  return `${name}#${attempt}`;
}
