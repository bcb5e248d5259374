/** The time that an answer speaks for: what the user asked about, as far as it was read. */
import type { ServerHistory } from './read-history.ts';
import { formatDayAndTime, type Period } from './wording.ts';

/** @param askedFromMs the start of the time that the user asked about. */
export function periodOf(history: ServerHistory, askedFromMs: number | undefined): Period {
  const { fromMs, toMs, beginsLate, stoppedAtMs, askedToMs = -Infinity, gaps, isCutShort } = history;
  const sinceMs = beginsLate ? Math.max(fromMs, askedFromMs ?? fromMs) : askedFromMs;
  const endsEarly = Math.max(askedToMs, askedFromMs ?? -Infinity) > toMs;
  return {
    sinceMs,
    untilMs: stoppedAtMs ?? (endsEarly ? toMs : undefined),
    isPartial: isCutShort === true || gaps.some((gap) => gap.toMs >= (sinceMs ?? -Infinity)),
  };
}

/** @returns a sentence for each end of the logs that falls short of the question, or that was not read. */
export function unreadTimeNotes(history: ServerHistory, askedFromMs: number | undefined): string[] {
  const { fromMs, toMs, beginsLate, stoppedAtMs, isMoment, shownMs = (ms: number) => ms } = history;
  if (isMoment) return [];
  const time = (atMs: number) => formatDayAndTime(shownMs(atMs));
  const notes: string[] = [];
  if (beginsLate && (askedFromMs ?? Infinity) < fromMs)
    notes.push(`The logs begin only at ${time(fromMs)}, and say nothing about the time before`);
  if (stoppedAtMs !== undefined) notes.push(`The logs go on after ${time(stoppedAtMs)}, but were not read further`);
  else if (periodOf(history, askedFromMs).untilMs !== undefined)
    notes.push(`The logs end at ${time(toMs)}, and say nothing about the time after`);
  return notes;
}
