/**
 * A process that runs a reader's code. Each event is one turn of that code, and the calls that it makes are the effects.
 *
 * Statechart:
 *   * in any state  ╌╌start, giveUp, worked, stepped, connected, suspended, expired, authFailed,╌╌
 *                   ╌╌closed, notified, replied, written, refused, answered, throttled╌╌
 *   ● idle          ──always [awaits]────────▶ waiting
 *                   ──always [startsWork]────▶ working
 *                   ──always [callsService]──▶ calling
 *                   ──always [returns]───────▶ returned
 *                   ──always [throws]────────▶ crashed
 *                   ──always [quits]─────────▶ gaveUp
 *     waiting       ──always [startsWork]────▶ working
 *                   ──always [callsService]──▶ calling
 *                   ──always [returns]───────▶ returned
 *                   ──always [throws]────────▶ crashed
 *                   ──always [quits]─────────▶ gaveUp
 *     working       ──always [awaits]────────▶ waiting
 *                   ──always [callsService]──▶ calling
 *                   ──always [returns]───────▶ returned
 *                   ──always [throws]────────▶ crashed
 *                   ──always [quits]─────────▶ gaveUp
 *     calling       ──always [awaits]────────▶ waiting
 *                   ──always [startsWork]────▶ working
 *                   ──always [returns]───────▶ returned
 *                   ──always [throws]────────▶ crashed
 *                   ──always [quits]─────────▶ gaveUp
 *     returned      ──always [startsWork]────▶ working
 *                   ──always [throws]────────▶ crashed
 *                   ──always [quits]─────────▶ gaveUp
 *     crashed
 *     gaveUp
 *
 * JavaScript runs to completion, so a freeze between two lines lets no callback in: it only moves the clock, and delays
 * the rest of the turn. So a turn is computed at once, and its effects after `interrupted` are held back until the process
 * wakes up. Code that has returned can still run in callbacks.
 *
 * Source: ECMAScript, "Jobs and Host Operations to Enqueue Jobs".
 */

import { setup } from 'xstate';
import { planAction, recording, types, type Plan } from '../plan.ts';
import type { ProcessHistory, ProcessSetup, ProgramEffect, ProgramEvent, RunTurn } from './protocol.ts';

export interface ProgramInput {
  runTurn: RunTurn;
  setup: ProcessSetup;
}

type Phase = 'idle' | 'waiting' | 'working' | 'calling' | 'returned' | 'crashed' | 'gaveUp';

interface ProgramContext extends ProgramInput {
  history: ProcessHistory | null;
  phase: Phase;
  /** The line at which the code waits or has ended; null before it starts. */
  line: number | null;
  /** How many calls of `work()` haven't finished. */
  jobs: number;
  hasReturned: boolean;
  /** The rest of an interrupted turn, and the events that have arrived since. */
  heldBack: readonly ProgramEffect[] | null;
  inbox: readonly ProgramEvent[];
}

/** The fault begins a microsecond after the turn, so this timer is the first thing that the process sees when it wakes up. */
const resume = { type: 'work', id: 'resume', forMs: 0.002 } as const;

function receive(context: ProgramContext, event: ProgramEvent): Plan<ProgramContext, ProgramEffect> {
  const next = { ...context };
  const effects: ProgramEffect[] = [];
  if (event.type === 'worked' && event['id'] === resume.id)
    effects.push(...untilInterrupted(next, next.heldBack ?? []));
  else next.inbox = [...next.inbox, event];
  while (!next.heldBack && next.inbox.length > 0) {
    next.history = { event: { ...next.inbox[0]!, nowMs: event.nowMs }, earlier: next.history };
    next.inbox = next.inbox.slice(1);
    effects.push(...untilInterrupted(next, next.runTurn(next.setup, next.history)));
  }
  return { change: next, effects };
}

/** Updates the draft of the next context. @returns the effects that happen now. */
function untilInterrupted(next: ProgramContext, effects: readonly ProgramEffect[]): readonly ProgramEffect[] {
  next.heldBack = null;
  for (const [index, effect] of effects.entries()) {
    track(next, effect);
    if (effect.type !== 'interrupted') continue;
    next.heldBack = effects.slice(index + 1);
    return [...effects.slice(0, index + 1), { ...resume, line: effect.line }];
  }
  return effects;
}

function track(next: ProgramContext, { type, line }: ProgramEffect): void {
  if (next.phase === 'crashed' || next.phase === 'gaveUp') return;
  if (type === 'ran' || type === 'threw') next.line = line;
  if (type === 'beganWork') next.jobs++;
  if (type === 'finishedWork') next.jobs--;
  if (type === 'returned') next.hasReturned = true;

  if (type === 'threw') next.phase = 'crashed';
  else if (type === 'gaveUp') next.phase = 'gaveUp';
  else if (next.jobs > 0) next.phase = 'working';
  else if (next.hasReturned) next.phase = 'returned';
  else if (type === 'post') next.phase = 'calling';
  else if (type === 'ran' || type === 'finishedWork') next.phase = 'waiting';
}

const events = [
  ...['start', 'giveUp', 'worked', 'stepped'],
  ...['connected', 'suspended', 'expired', 'authFailed', 'closed', 'notified', 'replied'],
  ...['written', 'refused', 'answered', 'throttled'],
];

const inPhase =
  (phase: Phase) =>
  ({ context }: { context: ProgramContext }) =>
    context.phase === phase;

const toWaiting = { guard: 'awaits', target: 'waiting' } as const;
const toWorking = { guard: 'startsWork', target: 'working' } as const;
const toCalling = { guard: 'callsService', target: 'calling' } as const;
const toReturned = { guard: 'returns', target: 'returned' } as const;
const toEnd = [
  { guard: 'throws', target: 'crashed' },
  { guard: 'quits', target: 'gaveUp' },
] as const;

/** Needs a clocked actor. core/simulator/cast/programs.ts has its wires. */
export const programMachine = setup({
  types: types<ProgramInput, ProgramContext, ProgramEvent, ProgramEffect>(),
  guards: {
    awaits: inPhase('waiting'),
    startsWork: inPhase('working'),
    callsService: inPhase('calling'),
    returns: inPhase('returned'),
    throws: inPhase('crashed'),
    quits: inPhase('gaveUp'),
  },
  actions: { receive: planAction(receive) },
}).createMachine({
  id: 'program',
  context: ({ input }) => ({
    history: null,
    phase: 'idle',
    line: null,
    jobs: 0,
    hasReturned: false,
    heldBack: null,
    inbox: [],
    ...input,
  }),
  meta: recording<ProgramContext>({ line: ({ line }) => line }),
  initial: 'idle',
  on: Object.fromEntries(events.map((type) => [type, { actions: 'receive' } as const])),
  states: {
    idle: {
      tags: 'idle',
      description: 'hasn’t started',
      always: [toWaiting, toWorking, toCalling, toReturned, ...toEnd],
    },
    waiting: { tags: 'waits', description: 'waits', always: [toWorking, toCalling, toReturned, ...toEnd] },
    working: { tags: 'holds', description: 'works', always: [toWaiting, toCalling, toReturned, ...toEnd] },
    calling: {
      tags: 'calls',
      description: 'waits for an answer',
      always: [toWaiting, toWorking, toReturned, ...toEnd],
    },
    returned: { tags: 'done', description: 'has run its last line', always: [toWorking, ...toEnd] },
    crashed: { tags: 'lost', description: 'has crashed' },
    gaveUp: { tags: 'done', description: 'has given up' },
  },
});
