/** Turns the periods of a recording into values that change over time. */
import { finishOf, type RecordedPeriod, startOf } from '../../analysis/facts/recording/periods.ts';
import { type Instant, setValue, type Track } from '../stage/track.ts';

/** @returns at each change, the periods that are in effect, oldest first. */
export function activeOf<Period extends RecordedPeriod>(periods: readonly Period[]): Track<Period[]> {
  const changes = periods
    .filter(({ fromSeq, toSeq }) => fromSeq < toSeq)
    .flatMap((period) => [
      { ...startOf(period), period, begins: true },
      ...(period.toSeq < Infinity ? [{ ...finishOf(period), period, begins: false }] : []),
    ])
    .sort((a, b) => a.seq - b.seq);
  const track: Track<Period[]> = [];
  let active: Period[] = [];
  for (const { atMs, seq, period, begins } of changes) {
    active = begins ? [...active, period] : active.filter((other) => other !== period);
    if (track.at(-1)?.[1] === seq) track.pop();
    track.push([atMs, seq, active]);
  }
  return track;
}

/** @returns the track of a value that is computed at the start, and again whenever one of its sources changes. */
export function computed<Value>(
  start: Instant,
  sources: readonly Track<unknown>[],
  valueOf: (now: Instant) => Value,
): Track<Value> {
  const changes = sources.flatMap((source) => source.map(([atMs, seq]) => ({ atMs, seq })));
  const track: Track<Value> = [];
  for (const now of [start, ...changes.filter(({ seq }) => seq > start.seq).sort((a, b) => a.seq - b.seq)])
    setValue(track, now, valueOf(now));
  return track;
}

/** @returns each value of a track with the period for which it holds. */
export function stretchesOf<Value>(track: Track<Value>, end: Instant): (RecordedPeriod & { value: Value })[] {
  return track.map(([fromMs, fromSeq, value], index) => {
    const [toMs = end.atMs, toSeq = end.seq] = track[index + 1] ?? [];
    return { fromMs, fromSeq, toMs, toSeq, value };
  });
}
