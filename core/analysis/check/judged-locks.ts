/** Every lock of a recording, with what its records show and what was found in those that were trimmed. */
import { textOf } from '../../trace/fields.ts';
import type { LockTally, Trace } from '../../trace/record.ts';
import { emptyTally, sumOfTallies } from '../../trace/recording/lock-tally.ts';
import { recordingAt, type RecordingFacts, recordingOf } from '../facts/recording.ts';
import { oncePerTrace } from '../facts/steps.ts';
import { findingsOf } from './lock-findings.ts';

export interface JudgedLock {
  /** Undefined for the one entry that stands for all the locks that the recording doesn't list. */
  path: string | undefined;
  /** Undefined if the file has none of its records. */
  facts: RecordingFacts | undefined;
  /** Undefined if it has no records and wasn't judged either, as in the files of earlier releases. */
  tally: LockTally | undefined;
}

/** @returns the lock that pictures show first. */
export const judgedLocksOf = oncePerTrace((trace: Trace): JudgedLock[] => {
  const { cast = {}, recording } = trace.header;
  if (!recording) return [];
  const tallies = recording.judged?.locks ?? [];
  const unrecorded = (recording.judged?.unrecorded ?? []).map((why) => `recording-${why}`);
  const inCast = new Set(
    Object.values(cast).flatMap(({ machine, input }) => (machine === 'lock' ? (textOf(input, 'path') ?? []) : [])),
  );
  const paths = new Set([recording.lock ?? [], ...recording.locks.map(({ path }) => path)].flat());
  const locks = [...paths].map((path): JudgedLock => {
    const facts =
      path === recording.lock ? recordingOf(trace) : inCast.has(path) ? recordingAt(trace, path) : undefined;
    const kept = facts && findingsOf(facts).tally;
    const whole = tallies.find((tally) => tally.path === path);
    return { path, facts, tally: whole && kept ? bothOf(whole, kept) : (whole ?? kept) };
  });
  const unlisted = tallies.filter(({ path }) => !paths.has(path ?? ''));
  if (unlisted.length > 0) locks.push({ path: undefined, facts: undefined, tally: unlisted.reduce(sumOfTallies) });
  return locks.map((lock) => ({
    ...lock,
    tally: lock.tally && sumOfTallies(lock.tally, { ...emptyTally, gaps: unrecorded }),
  }));
});

/** The header's tally covers the records too, but it can't excuse what they show. Only their trimming hides nothing. */
function bothOf(whole: LockTally, kept: LockTally): LockTally {
  return {
    ...sumOfTallies(whole, { ...kept, gaps: kept.gaps.filter((code) => code !== 'recording-trimmed') }),
    taken: whole.taken,
    falseBeliefs: Math.max(whole.falseBeliefs, kept.falseBeliefs),
    overlaps: Math.max(whole.overlaps, kept.overlaps),
  };
}
