/**
 * A client that runs a list of steps: it takes and releases locks, reads, works and writes, in any order.
 *
 * Statechart:
 *   ● idle        ──start─────────────────────────────────▶ choosing
 *     choosing    ──always [is(take)]─────────────────────▶ waiting
 *                 ──always [is(letGo) | holds]────────────▶ leaving
 *                 ──always [isInDoubt]────────────────────▶ stopped
 *                 ──always [is(read)]─────────────────────▶ reading
 *                 ──always [is(write)]────────────────────▶ writing
 *                 ──always [is(work)]─────────────────────▶ working
 *                 ──always [hasRounds]────────────────────▶ repeating
 *                 ──always [else]─────────────────────────▶ done
 *     repeating   ──always────────────────────────────────▶ choosing
 *     waiting     ──held [else]───────────────────────────▶ choosing
 *                 ──failed────────────────────────────────▶ refused
 *                 ╌╌held╌╌
 *     working     ──hang──────────────────────────────────▶ hanging
 *                 ──lost [stopsOnLoss], after work────────▶ choosing
 *                 ──doubted [stopsOnDoubt]────────────────▶ stopped
 *     ● deciding  ──always [holds]────────────────────────▶ locked
 *                 ──always [else]─────────────────────────▶ free
 *       locked
 *       free
 *     reading     ──hang──────────────────────────────────▶ hanging
 *                 ──lost [stopsOnLoss], found─────────────▶ choosing
 *                 ╌╌doubted, held╌╌
 *     writing     ──hang──────────────────────────────────▶ hanging
 *                 ──lost [stopsOnLoss], written, refused──▶ choosing
 *                 ╌╌doubted, held╌╌
 *     hanging     ──lost [stopsOnLoss]────────────────────▶ choosing
 *     stopped     ──held, lost [stopsOnLoss]──────────────▶ choosing
 *     leaving     ──released──────────────────────────────▶ choosing
 *   ◉ done
 *   ◉ refused
 *
 * Two clients with two locks can deadlock. Nothing detects that, just as in ZooKeeper's recipes. Locks still held at
 * the end are released in reverse order. A client that doesn't get a lock in time abandons its remaining steps, and its
 * locks go with its session.
 *
 * `stopsOn` is as in holder.ts, and is only for a client with one lock. A client that stops for a lost lock abandons
 * its round, and one that stops in doubt begins the interrupted work again if the lock is still its own.
 *
 * Source: ZooKeeper recipes, "Locks"; Coffman, Elphick, Shoshani, "System Deadlocks" (1971), for what makes one.
 */

import { assign, emit, setup } from 'xstate';
import { recording, types, post, type Post } from '../plan.ts';
import { postWrite, type ResourceRead, type Write } from './resource.ts';

export type ListedStep =
  /** `lock`: the address of its lock machine. */
  | { does: 'take'; lock: string }
  | { does: 'letGo'; lock: string }
  | { does: 'work'; ms: number }
  /** `to`: the address of a resource. */
  | { does: 'read'; to: string }
  /**
   * With `adds`, it writes the number that it has read plus this. Otherwise it writes the write's id.
   * With `times`, it works for `betweenMs` before each further write, and makes none after one that is refused.
   */
  | { does: 'write'; to: string; adds?: number; times?: number; betweenMs?: number };

export interface StepListInput {
  name: string;
  steps: readonly ListedStep[];
  /** How often it goes through the steps. If this is given, it records the `step` that it is at and the `jobs` that it has finished. */
  rounds?: number;
  stopsOn?: 'nothing' | 'loss' | 'doubt';
}

interface StepListContext extends StepListInput {
  /** The steps of this round that are behind it. */
  done: number;
  /** From 1. */
  round: number;
  /** The rounds in which it got through everything but letting go. */
  jobs: number;
  /** The writes that the current step has made, and whether it has to work before the next. */
  written: number;
  isBetween: boolean;
  /** The steps and writes so far, in all rounds. */
  moves: number;
  isInDoubt: boolean;
  /** The locks that it has, in the order in which it took them. */
  held: readonly { lock: string; token: number | undefined }[];
  /** The token of the last lock it took; undefined if that lock has none. */
  token: number | undefined;
  /** What its last read found; null before that. */
  value: string | null;
}

export type StepListEvent =
  | { type: 'start' }
  /** A lock sends this when it is granted, and again whenever it turns out to have survived a lost connection. */
  | { type: 'held'; token?: number }
  | { type: 'released' | 'failed' | 'doubted' | 'lost' }
  /** From now on its work never finishes. */
  | { type: 'hang' }
  | { type: 'written' | 'refused'; write: string }
  | { type: 'found'; read: string; value: string | null };

export type StepListEffect =
  | { type: 'acquire' | 'release'; to: string }
  | { type: 'close' }
  | Post<ResourceRead | Write>;

/** What may end a step that is under way. */
const interruptions = {
  hang: 'hanging',
  lost: { guard: 'stopsOnLoss', target: 'choosing', actions: 'abandon' },
} as const;

/** A request that is on its way can't be stopped, so a doubt takes effect after its answer. */
const whileAnswerIsDue = { doubted: { guard: 'stopsOnDoubt', actions: 'doubt' }, held: { actions: 'trust' } } as const;

export const stepListMachine = setup({
  types: types<StepListInput, StepListContext, StepListEvent, StepListEffect>(),
  delays: { work: ({ context }) => (currentStep(context) as Extract<ListedStep, { does: 'work' }>).ms },
  guards: {
    is: ({ context }, { does }: { does: ListedStep['does'] }) => currentStep(context)?.does === does,
    holds: ({ context }) => context.held.length > 0,
    stopsOnDoubt: ({ context }) => context.stopsOn === 'doubt' && context.held.length > 0,
    stopsOnLoss: ({ context }) => (context.stopsOn ?? 'nothing') !== 'nothing' && context.held.length > 0,
    isInDoubt: ({ context }) => context.isInDoubt && currentStep(context) !== undefined,
    // The event doesn't name its lock, but no two grants have the same token.
    isRecovery: ({ context, event }) =>
      'token' in event && context.held.some(({ token }) => token !== undefined && token === event.token),
    hasRounds: ({ context }) => context.round < (context.rounds ?? 1),
  },
  actions: {
    acquire: emit(({ context }) => ({ type: 'acquire', to: lockOf(context) })),
    release: emit(({ context }) => ({ type: 'release', to: lockOf(context) })),
    write: emit(({ context }) => {
      const { to, adds } = currentStep(context) as Extract<ListedStep, { does: 'write' }>;
      const value = adds === undefined ? undefined : String(Number(context.value) + adds);
      return postWrite(to, `${context.name}#${context.moves + 1}`, context.token, value);
    }),
    read: emit(({ context }) => {
      const { to } = currentStep(context) as Extract<ListedStep, { does: 'read' }>;
      return post(to, { type: 'read', read: `${context.name}#${context.moves + 1}` });
    }),
    close: emit({ type: 'close' }),
    goOn: assign(({ context }) => afterMove(context)),
    skipWrites: assign(({ context }) => afterStep(context)),
    abandon: assign(({ context }) => ({
      done: context.steps.length,
      written: 0,
      isBetween: false,
      moves: context.moves + 1,
    })),
    nextRound: assign(({ context }) => ({ done: 0, round: context.round + 1 })),
    doubt: assign({ isInDoubt: true }),
    trust: assign({ isInDoubt: false }),
    keepValue: assign(({ event }) => ({ value: (event as { value: string | null }).value })),
    keep: assign(({ context, event }) => {
      const { token } = event as { token?: number };
      return { held: [...context.held, { lock: lockOf(context), token }], token };
    }),
    drop: assign(({ context }) => ({ held: context.held.filter(({ lock }) => lock !== lockOf(context)) })),
  },
}).createMachine({
  id: 'errand',
  context: ({ input }) => ({
    done: 0,
    round: 1,
    jobs: 0,
    written: 0,
    isBetween: false,
    moves: 0,
    isInDoubt: false,
    held: [],
    token: undefined,
    value: null,
    ...input,
  }),
  meta: recording<StepListContext>({
    value: ({ value }) => value,
    token: ({ token }) => token ?? null,
    step: ({ rounds, done }) => rounds && done,
    jobs: ({ rounds, jobs }) => rounds && jobs,
  }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'hasn’t started', on: { start: 'choosing' } },
    choosing: {
      always: [
        { guard: { type: 'is', params: { does: 'take' } }, target: 'waiting' },
        { guard: { type: 'is', params: { does: 'letGo' } }, target: 'leaving' },
        { guard: 'isInDoubt', target: 'stopped' },
        { guard: { type: 'is', params: { does: 'read' } }, target: 'reading' },
        { guard: { type: 'is', params: { does: 'write' } }, target: 'writing' },
        { guard: { type: 'is', params: { does: 'work' } }, target: 'working' },
        { guard: 'holds', target: 'leaving' },
        { guard: 'hasRounds', target: 'repeating' },
        { target: 'done' },
      ],
    },
    repeating: { entry: 'nextRound', always: 'choosing' },
    waiting: {
      tags: 'waits',
      description: 'waits for a lock',
      entry: 'acquire',
      on: { held: [{ guard: 'isRecovery' }, { target: 'choosing', actions: ['keep', 'goOn'] }], failed: 'refused' },
    },
    working: {
      initial: 'deciding',
      after: { work: { target: 'choosing', actions: 'goOn' } },
      on: { ...interruptions, doubted: { guard: 'stopsOnDoubt', target: 'stopped' } },
      states: {
        deciding: { always: [{ guard: 'holds', target: 'locked' }, { target: 'free' }] },
        locked: { tags: 'holds', description: 'works under a lock' },
        free: { tags: 'calls', description: 'works without a lock' },
      },
    },
    reading: {
      tags: 'calls',
      description: 'reads',
      entry: 'read',
      on: { ...interruptions, ...whileAnswerIsDue, found: { target: 'choosing', actions: ['keepValue', 'goOn'] } },
    },
    writing: {
      tags: 'calls',
      description: 'writes',
      entry: 'write',
      on: {
        ...interruptions,
        ...whileAnswerIsDue,
        written: { target: 'choosing', actions: 'goOn' },
        refused: { target: 'choosing', actions: 'skipWrites' },
      },
    },
    hanging: { tags: 'still', description: 'is stuck', on: { lost: interruptions.lost } },
    stopped: {
      tags: 'doubtful',
      description: 'stops to be safe',
      on: { held: { target: 'choosing', actions: 'trust' }, lost: interruptions.lost },
    },
    leaving: {
      tags: 'calls',
      description: 'lets a lock go',
      entry: 'release',
      on: { released: { target: 'choosing', actions: ['drop', 'trust', 'goOn'] } },
    },
    done: { type: 'final', tags: 'done', description: 'is done', entry: 'close' },
    refused: { type: 'final', tags: ['lost', 'gives-up'], description: 'didn’t get a lock', entry: 'close' },
  },
});

function currentStep({ steps, done, isBetween }: StepListContext): ListedStep | undefined {
  const step = steps[done];
  return isBetween && step?.does === 'write' ? { does: 'work', ms: step.betweenMs ?? 0 } : step;
}

/** A step with several writes takes several moves. */
function afterMove(context: StepListContext): Partial<StepListContext> {
  const { steps, done, written, isBetween, moves } = context;
  const step = steps[done];
  if (isBetween) return { isBetween: false };
  if (step?.does !== 'write' || written + 1 >= (step.times ?? 1)) return afterStep(context);
  return { written: written + 1, isBetween: step.betweenMs !== undefined, moves: moves + 1 };
}

function afterStep({ steps, done, jobs, moves }: StepListContext): Partial<StepListContext> {
  const endsJob = done === steps.findLastIndex(({ does }) => does !== 'letGo');
  return { done: done + 1, written: 0, moves: moves + 1, jobs: endsJob ? jobs + 1 : jobs };
}

/** The lock that this step is about; once all are done, the last that it has. */
function lockOf(context: StepListContext): string {
  const step = currentStep(context);
  return step && 'lock' in step ? step.lock : context.held.at(-1)!.lock;
}
