import type { RecordingFacts } from '../../analysis/facts/recording.ts';
import { gapsFor } from '../../analysis/facts/recording/gaps.ts';
import { outside, periodBetween, type RecordedPeriod } from '../../analysis/facts/recording/periods.ts';

/**
 * A picture's axis is linear, so a long time that wasn't kept would squeeze everything else. Such a gap divides the recording,
 * but it never divides a false belief or a failed call. A gap at the beginning is never shown.
 *
 * @returns in order, at least one part.
 */
export function keptPartsOf(facts: RecordingFacts): RecordedPeriod[] {
  const { start, end, gaps, lock, account } = facts;
  const failures = [...account.falseBeliefs, ...failedCallsOf(facts)].sort((a, b) => a.fromSeq - b.fromSeq);
  const whole = periodBetween(start, end);
  const trimmed = gapsFor(gaps, lock ? 'lock' : 'calls').filter(
    ({ why, toMs }) => why === 'trimmed' && toMs > whole.fromMs,
  );
  // Between many failures, no gap may be long beside the whole run, and yet they leave no room for what was kept.
  const keptMs = outside([whole], trimmed).reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);
  const long = outside(trimmed, failures).filter(
    ({ fromMs, toMs }) => fromMs <= whole.fromMs || toMs - fromMs > keptMs / 2,
  );
  const parts = outside([whole], long).filter(({ fromMs, toMs }) => toMs > fromMs);
  return parts.length > 0 ? parts : [whole];
}

/** @returns in order of their start. */
export function failedCallsOf({ processes }: RecordingFacts): RecordedPeriod[] {
  return processes
    .flatMap(({ calls }) => calls.filter(({ outcome = 'ok' }) => outcome !== 'ok' && outcome !== 'cancelled'))
    .sort((a, b) => a.fromSeq - b.fromSeq);
}
