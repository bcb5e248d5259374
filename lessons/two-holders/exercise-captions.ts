import { faultRecordsOf } from '../../core/analysis/facts/faults.ts';
import { grantsOf } from '../../core/analysis/facts/holdings.ts';
import { actsOf } from '../../core/analysis/facts/programs.ts';
import { expiriesOf } from '../../core/analysis/facts/sessions.ts';
import { writesOf } from '../../core/analysis/facts/writes.ts';
import type { JudgedRun } from '../../core/analysis/search/opponent.ts';
import { formatDuration } from '../../core/text/duration.ts';
import { nameOf } from '../../core/text/names.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { ExerciseCaption, SceneRun } from '../kit/exercise/exercise.ts';

/** Tells a freeze that ends the session, without the znodes and watches that this lesson leaves out. */
export function freezeSentences({ trace, people }: SceneRun): { atMs: number; text: string }[] {
  const name = nameOf(people[0]!);
  const expiredMs = expiriesOf(trace)[0]?.record.atMs;
  const wokeMs = faultRecordsOf(trace).at(-1)?.atMs;
  if (expiredMs === undefined || wokeMs === undefined || wokeMs < expiredMs) return [];
  const grant = grantsOf(trace).find(({ step }) => expiredMs <= step.atMs && step.atMs < wokeMs)?.step;
  const handover = grant ? `, and ${nameOf(participantOf(grant.actor))} gets the lock` : '';
  return [
    { atMs: grant?.atMs ?? expiredMs, text: `${name}’s session expires${handover}.` },
    { atMs: wokeMs, text: `${name} wakes up, and carries on from the very same spot.` },
  ];
}

/** The cause, the culprit and the victim of a late write. */
export function reportCaptions(run: JudgedRun): ExerciseCaption[] {
  return [expiry(run), freeze(run), write(run)].filter((caption) => caption !== undefined);
}

function expiry({ trace }: JudgedRun): ExerciseCaption | undefined {
  const atMs = expiriesOf(trace)[0]?.record.atMs;
  if (atMs === undefined) return undefined;
  return { box: 'zookeeper', text: `Session expired at ${formatDuration(atMs)}`, mark: 'waits', atMs };
}

function freeze({ trace }: JudgedRun): ExerciseCaption | undefined {
  const [interruption] = actsOf(trace, 'interrupted');
  if (!interruption) return undefined;
  const { who, atMs, hasChecked } = interruption;
  const text = `${nameOf(who)} ${hasChecked ? 'checked' : 'froze'} at ${formatDuration(atMs)}`;
  return { box: who, text, mark: 'waits', atMs };
}

function write({ trace, failure }: JudgedRun): ExerciseCaption | undefined {
  const refusedMs = writesOf(trace).find(({ isAccepted }) => !isAccepted)?.step.atMs;
  const atMs = failure ? failure.atMs : refusedMs;
  if (atMs === undefined || (failure && failure.kind !== 'late-write')) return undefined;
  const text = `${failure ? 'Overwritten' : 'Refused'} at ${formatDuration(atMs)}`;
  return { box: 'resource', text, mark: failure ? 'harm' : 'holds', atMs };
}
