/**
 * A client that runs a list of steps: it takes and releases locks, reads, works and writes, in any order.
 *
 * Statechart:
 *   ● idle        ──start───────────────────────▶ choosing
 *     choosing    ──always [is(take)]───────────▶ waiting
 *                 ──always [is(letGo) | holds]──▶ leaving
 *                 ──always [is(read)]───────────▶ reading
 *                 ──always [is(write)]──────────▶ writing
 *                 ──always [is(work)]───────────▶ working
 *                 ──always [else]───────────────▶ done
 *     waiting     ──held────────────────────────▶ choosing
 *                 ──failed──────────────────────▶ refused
 *     working     ──after work──────────────────▶ choosing
 *     ● deciding  ──always [holds]──────────────▶ locked
 *                 ──always [else]───────────────▶ free
 *       locked
 *       free
 *     reading     ──found───────────────────────▶ choosing
 *     writing     ──written, refused────────────▶ choosing
 *     leaving     ──released────────────────────▶ choosing
 *   ◉ done
 *   ◉ refused
 *
 * Two clients with two locks can deadlock. Nothing detects that, just as in ZooKeeper's recipes. Locks still held at
 * the end are released in reverse order. A client that doesn't get a lock in time abandons its remaining steps, and its
 * locks go with its session.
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
  /** With `adds`, it writes the number that it has read plus this. Otherwise it writes the write's id. */
  | { does: 'write'; to: string; adds?: number };

export interface StepListInput {
  name: string;
  steps: readonly ListedStep[];
}

interface StepListContext extends StepListInput {
  done: number;
  /** The locks that it has, in the order in which it took them. */
  held: readonly string[];
  /** The token of the last lock it took; undefined if that lock has none. */
  token: number | undefined;
  /** What its last read found; null before that. */
  value: string | null;
}

export type StepListEvent =
  | { type: 'start' }
  | { type: 'held'; token?: number }
  | { type: 'released' | 'failed' }
  | { type: 'written' | 'refused'; write: string }
  | { type: 'found'; read: string; value: string | null };

export type StepListEffect =
  { type: 'acquire' | 'release'; to: string } | { type: 'close' } | Post<ResourceRead | Write>;

export const stepListMachine = setup({
  types: types<StepListInput, StepListContext, StepListEvent, StepListEffect>(),
  delays: { work: ({ context }) => (currentStep(context) as Extract<ListedStep, { does: 'work' }>).ms },
  guards: {
    is: ({ context }, { does }: { does: ListedStep['does'] }) => currentStep(context)?.does === does,
    holds: ({ context }) => context.held.length > 0,
  },
  actions: {
    acquire: emit(({ context }) => ({ type: 'acquire', to: lockOf(context) })),
    release: emit(({ context }) => ({ type: 'release', to: lockOf(context) })),
    write: emit(({ context }) => {
      const { to, adds } = currentStep(context) as Extract<ListedStep, { does: 'write' }>;
      const value = adds === undefined ? undefined : String(Number(context.value) + adds);
      return postWrite(to, `${context.name}#${context.done + 1}`, context.token, value);
    }),
    read: emit(({ context }) => {
      const { to } = currentStep(context) as Extract<ListedStep, { does: 'read' }>;
      return post(to, { type: 'read', read: `${context.name}#${context.done + 1}` });
    }),
    close: emit({ type: 'close' }),
    goOn: assign(({ context }) => ({ done: context.done + 1 })),
    keepValue: assign(({ event }) => ({ value: (event as { value: string | null }).value })),
    keep: assign(({ context, event }) => ({
      held: [...context.held, lockOf(context)],
      token: (event as { token?: number }).token,
    })),
    drop: assign(({ context }) => ({ held: context.held.filter((lock) => lock !== lockOf(context)) })),
  },
}).createMachine({
  id: 'errand',
  context: ({ input }) => ({ done: 0, held: [], token: undefined, value: null, ...input }),
  meta: recording<StepListContext>({
    value: ({ value }) => value,
    token: ({ token }) => token ?? null,
  }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'hasn’t started', on: { start: 'choosing' } },
    choosing: {
      always: [
        { guard: { type: 'is', params: { does: 'take' } }, target: 'waiting' },
        { guard: { type: 'is', params: { does: 'letGo' } }, target: 'leaving' },
        { guard: { type: 'is', params: { does: 'read' } }, target: 'reading' },
        { guard: { type: 'is', params: { does: 'write' } }, target: 'writing' },
        { guard: { type: 'is', params: { does: 'work' } }, target: 'working' },
        { guard: 'holds', target: 'leaving' },
        { target: 'done' },
      ],
    },
    waiting: {
      tags: 'waits',
      description: 'waits for a lock',
      entry: 'acquire',
      on: { held: { target: 'choosing', actions: ['keep', 'goOn'] }, failed: 'refused' },
    },
    working: {
      initial: 'deciding',
      after: { work: { target: 'choosing', actions: 'goOn' } },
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
      on: { found: { target: 'choosing', actions: ['keepValue', 'goOn'] } },
    },
    writing: {
      tags: 'calls',
      description: 'writes',
      entry: 'write',
      on: { written: { target: 'choosing', actions: 'goOn' }, refused: { target: 'choosing', actions: 'goOn' } },
    },
    leaving: {
      tags: 'calls',
      description: 'lets a lock go',
      entry: 'release',
      on: { released: { target: 'choosing', actions: ['drop', 'goOn'] } },
    },
    done: { type: 'final', tags: 'done', description: 'is done', entry: 'close' },
    refused: { type: 'final', tags: 'lost', description: 'didn’t get a lock', entry: 'close' },
  },
});

function currentStep({ steps, done }: StepListContext): ListedStep | undefined {
  return steps[done];
}

/** The lock that this step is about; once all are done, the last that it has. */
function lockOf(context: StepListContext): string {
  const step = currentStep(context);
  return step && 'lock' in step ? step.lock : context.held.at(-1)!;
}
