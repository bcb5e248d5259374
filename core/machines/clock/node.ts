/**
 * A node that stamps what happens to it with four clocks at once: wall, Lamport, vector and hybrid.
 *
 * Statechart:
 *   * in any state  ╌╌adjust╌╌
 *   ● running       ──stop─────▶ stopped
 *                   ╌╌write, say, heard╌╌
 *     stopped       ──restart──▶ running
 *
 * It stamps its own events (`write`) and its messages (`say`), and merges the stamps that it receives. Its rules may
 * reject a hybrid time that is too far ahead of its wall clock. `adjust` sets the wall clock. A restart loses all
 * counters except the persisted bound.
 *
 * Source: "Distributed Systems: Hard Lessons from Production"; Kulkarni et al., Logical Physical Clocks (2014).
 */

import { assign, emit, setup } from 'xstate';
import { types, post, type Post } from '../plan.ts';
import { hybridBound, hybridReceive, hybridRestart, hybridStart, hybridTick } from './hybrid-clock.ts';
import type { HybridRules, HybridTime } from './hybrid-clock.ts';
import {
  lamportReceive,
  lamportStart,
  lamportTick,
  clockReading,
  stepped,
  vectorReceive,
  vectorTick,
} from './clocks.ts';
import type { VectorClock, WallClock } from './clocks.ts';

interface ClockNodeInput {
  name: string;
  wall: WallClock;
  rules: HybridRules;
  /** How far ahead the persisted bound is set. With 0, nothing is persisted. */
  keepAheadMs: number;
}

/** One event's timestamps by all four clocks. */
export interface Stamp {
  wallMs: number;
  lamport: number;
  vector: VectorClock;
  hybrid: HybridTime;
}

interface ClockNodeContext extends ClockNodeInput {
  stamp: Stamp;
  /** On disk: no hybrid time beyond this was given out. */
  boundMs: number;
}

type ClockNodeEvent = { nowMs: number } & (
  | { type: 'write'; id: string }
  | { type: 'say'; id: string; to: string }
  | { type: 'heard'; id: string; from: string; stamp: Stamp }
  | { type: 'adjust'; byMs: number }
  | { type: 'stop' | 'restart' }
);

type ClockNodeEffect =
  | { type: 'stamped'; id: string; stamp: Stamp }
  | { type: 'refused'; id: string; aheadMs: number }
  | Post<{ type: 'heard'; id: string; stamp: Stamp }>;

type EventOf<T extends ClockNodeEvent['type']> = Extract<ClockNodeEvent, { type: T }>;

export const clockNodeMachine = setup({
  types: types<ClockNodeInput, ClockNodeContext, ClockNodeEvent, ClockNodeEffect>(),
  guards: { believable: ({ context, event }) => receive(context, event as EventOf<'heard'>) !== undefined },
  actions: {
    tick: assign(({ context, event }) => withStamp(context, tick(context, event.nowMs))),
    takeIn: assign(({ context, event }) => withStamp(context, receive(context, event as EventOf<'heard'>)!)),
    tell: emit(({ context, event }) => ({ type: 'stamped', id: (event as { id: string }).id, stamp: context.stamp })),
    say: emit(({ context, event }) => {
      const { id, to } = event as EventOf<'say'>;
      return post(to, { type: 'heard', id, stamp: context.stamp });
    }),
    refuse: emit(({ context, event }) => {
      const { id, stamp, nowMs } = event as EventOf<'heard'>;
      return { type: 'refused', id, aheadMs: stamp.hybrid.l - wallOf(context, nowMs) };
    }),
    adjust: assign(({ context, event }) => ({
      wall: stepped(context.wall, event.nowMs, (event as EventOf<'adjust'>).byMs),
    })),
    recover: assign(({ context }) => ({
      stamp: { ...begin, hybrid: context.keepAheadMs > 0 ? hybridRestart(context.boundMs) : hybridStart },
    })),
  },
}).createMachine({
  id: 'clock',
  context: ({ input }) => ({ stamp: begin, boundMs: 0, ...input }),
  initial: 'running',
  on: { adjust: { actions: 'adjust' } },
  states: {
    running: {
      tags: 'idle',
      description: 'is running',
      on: {
        write: { actions: ['tick', 'tell'] },
        say: { actions: ['tick', 'tell', 'say'] },
        heard: [{ guard: 'believable', actions: ['takeIn', 'tell'] }, { actions: 'refuse' }],
        stop: 'stopped',
      },
    },
    stopped: { tags: 'lost', description: 'has stopped', on: { restart: { target: 'running', actions: 'recover' } } },
  },
});

const begin: Stamp = { wallMs: 0, lamport: lamportStart, vector: {}, hybrid: hybridStart };

/** Wall clocks are read in whole milliseconds. */
function wallOf({ wall }: ClockNodeContext, nowMs: number): number {
  return Math.floor(clockReading(wall, nowMs));
}

function tick(context: ClockNodeContext, nowMs: number): Stamp {
  const { stamp, name } = context;
  const wallMs = wallOf(context, nowMs);
  return {
    wallMs,
    lamport: lamportTick(stamp.lamport),
    vector: vectorTick(stamp.vector, name),
    hybrid: hybridTick(stamp.hybrid, wallMs),
  };
}

/** @returns undefined for a message that is not to be believed. */
function receive(context: ClockNodeContext, { stamp: heard, nowMs }: EventOf<'heard'>): Stamp | undefined {
  const { stamp, name, rules } = context;
  const wallMs = wallOf(context, nowMs);
  const hybrid = hybridReceive(rules, stamp.hybrid, heard.hybrid, wallMs);
  if (!hybrid) return undefined;
  const lamport = lamportReceive(stamp.lamport, heard.lamport);
  return { wallMs, lamport, vector: vectorReceive(stamp.vector, heard.vector, name), hybrid };
}

function withStamp({ boundMs, keepAheadMs }: ClockNodeContext, stamp: Stamp) {
  return { stamp, boundMs: keepAheadMs > 0 ? hybridBound(boundMs, stamp.hybrid, keepAheadMs) : 0 };
}
