import { actsOf } from '../../core/facts/programs.ts';
import { expiriesOf } from '../../core/facts/sessions.ts';
import { writesOf } from '../../core/facts/writes.ts';
import type { JudgedRun } from '../../core/search/opponent.ts';
import { formatDuration } from '../../core/text/duration.ts';
import { nameOf } from '../../core/text/names.ts';
import type { ExerciseCaption } from '../kit/exercise/exercise.ts';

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
