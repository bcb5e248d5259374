/** The recorder's state, apart from its code, which the recipes that also run in a lesson's sandbox can do without. */

import type { DeclaredMachine, LineWriter } from './line-writer.ts';

interface SharedRecording {
  active: LineWriter | undefined;
  created: LineWriter | undefined;
}

/** Copies of the package in one thread share a recorder. Change the number whenever they could not. */
const key = Symbol.for('zootrope.recording.1');
const host: { [key]?: SharedRecording } = (globalThis as { process?: object }).process ?? {};

export const sharedRecording: SharedRecording = (host[key] ??= { active: undefined, created: undefined });

/** Notes that a signal is aborted because its lock is lost or in doubt. @returns the reason. */
export function lockLost<Reason extends object>(reason: Reason): Reason {
  sharedRecording.active?.reasons.set(reason, 'lockLost');
  return reason;
}

const deepestNesting = 4;

/** Runs the work that a lock protects. */
export function underLock<Result>(lock: DeclaredMachine | undefined, work: () => Result): Result {
  const recorder = sharedRecording.active;
  if (!recorder || !lock) return work();
  const { locks = [], within } = recorder.scope();
  // Work that schedules its own next turn would otherwise nest for ever.
  return recorder.runIn({ locks: [...locks.slice(-deepestNesting), lock], within }, work);
}
