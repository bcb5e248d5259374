/**
 * A document that is read and saved whole, like a file or an object in S3.
 *
 * Statechart:
 *   ● open  ╌╌read, write╌╌
 *
 * A save replaces every line, so one that started from an old copy drops the lines that were added since. A report that
 * checks versions refuses such a save.
 *
 * Source: Berenson et al., A Critique of ANSI SQL Isolation Levels (1995), P4 "Lost Update"; ZooKeeper's `setData`.
 */

import { setup } from 'xstate';
import { emits, planAction, post, types, type Post } from '../plan.ts';

export interface ReportCopy {
  /** Each names its writer and is unique in a run: `ana#3`. */
  lines: readonly string[];
  /** How many saves the report had accepted when it was read. */
  version: number;
}

/** The effect of an accepted save. `dropped`: the lines that it has erased. */
export type ReportSaved = { type: 'saved'; lines: readonly string[]; dropped: readonly string[] };

interface ReportInput {
  checksVersions: boolean;
}

type ReportContext = ReportInput & ReportCopy;
type Save = ReportCopy & { type: 'write'; from: string };
type ReportEvent = Save | { type: 'read'; from: string };
type ReportEffect = ReportSaved | Post<(ReportCopy & { type: 'found' }) | { type: 'written' | 'refused' }>;

const act = planAction<ReportContext, ReportEvent, ReportEffect>;

export const reportMachine = setup({
  types: types<ReportInput, ReportContext, ReportEvent, ReportEffect>(),
  guards: {
    isStale: ({ context, event }) => context.checksVersions && (event as Save).version !== context.version,
  },
  actions: {
    show: act(({ lines, version }, { from }: ReportEvent) => emits(post(from, { type: 'found', lines, version }))),
    refuse: act((_, { from }: Save) => emits(post(from, { type: 'refused' }))),
    replace: act((stored, { lines, from }: Save) => ({
      change: { lines, version: stored.version + 1 },
      effects: [
        { type: 'saved', lines, dropped: stored.lines.filter((line) => !lines.includes(line)) },
        post(from, { type: 'written' }),
      ],
    })),
  },
}).createMachine({
  id: 'report',
  context: ({ input }) => ({ lines: [], version: 0, ...input }),
  initial: 'open',
  states: {
    open: {
      tags: 'idle',
      description: 'keeps the last save',
      on: { read: { actions: 'show' }, write: [{ guard: 'isStale', actions: 'refuse' }, { actions: 'replace' }] },
    },
  },
});
