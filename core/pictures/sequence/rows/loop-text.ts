import { counted } from '../../../text/count.ts';
import { formatDuration } from '../../../text/duration.ts';
import type { SequenceEntry } from './entry.ts';
import { type FoldedLoop, rowsIn } from './fold.ts';

/** @returns a loop's heading: `3 tries, waiting 1 s, then 2 s`, `12 times, every 2.5 s`. */
export function loopText(loop: FoldedLoop, hidesTimes: boolean): string {
  const { times, body } = loop;
  const rows = rowsIn(body);
  if (times === undefined) {
    if (hidesTimes) return 'repeatedly';
    const moments = rows.flatMap(({ entries }) => [entries[0]!.row.atMs, entries.at(-1)!.row.atMs]);
    return `for ${formatDuration(Math.max(...moments) - Math.min(...moments))}`;
  }
  const entries = leadOf(loop);
  const numbers = entries.slice(0, times).map(({ attempt }) => attempt?.number ?? NaN);
  if (numbers.length > 0 && numbers.every((number, index) => number === numbers[0]! + index))
    return [triesText(entries[0]!.attempt!, times), loopWaitsText(loop)].filter(Boolean).join(', ');
  const gaps = gapsOf(loop);
  const meanMs = gaps.reduce((sum, gap) => sum + gap, 0) / gaps.length;
  const count = loop.hasOneMore
    ? `first ${times} of ${counted(times + 1, 'times')}`
    : times === 2
      ? 'twice'
      : counted(times, 'times');
  // A period of about a millisecond for each message is only the simulated latency.
  if (hidesTimes || !(meanMs > 2 * rows.length)) return count;
  if (isGrowing(gaps)) return `${count}, ${seriesText(gaps.map(roughly))} apart`;
  const isRegular = gaps.every((gap) => Math.abs(gap - meanMs) <= 0.05 * meanMs + 15);
  return isRegular ? `${count}, every ${roughly(meanMs)}` : `${count} in ${formatDuration(meanMs * gaps.length)}`;
}

/** @returns the time from each round to the next. */
export function gapsOf(loop: FoldedLoop): number[] {
  const entries = leadOf(loop);
  return entries.slice(1, loop.times).map(({ row }, index) => row.atMs - entries[index]!.row.atMs);
}

/** Whether waits grow as in a backoff, perhaps up to a cap. Message delays alone don't do that. */
export function isGrowing(waitsMs: readonly number[]): boolean {
  const [firstMs = 0] = waitsMs;
  return (
    (waitsMs.at(-1) ?? 0) > 1.4 * firstMs + 20 && waitsMs.every((ms, index) => ms > 0.9 * (waitsMs[index - 1] ?? 0))
  );
}

const mostListed = 6;

/** @returns `1 s, 2 s, then 4 s`, or `1 s, 2 s, 4 s, … 64 s`. */
function seriesText(waits: readonly string[]): string {
  const isLong = waits.length > mostListed;
  return `${waits.slice(0, isLong ? 3 : -1).join(', ')}, ${isLong ? '…' : 'then'} ${waits.at(-1)!}`;
}

/** Message delays blur a period by a few milliseconds. */
function roughly(ms: number): string {
  return formatDuration(Number(ms.toPrecision(2)));
}

/** @returns the entries of a loop's first row, in every round of the loops around it. */
export function leadOf({ body }: FoldedLoop): SequenceEntry[] {
  return body.find((node) => node.is === 'row')?.entries ?? [];
}

function triesText({ number = 1, limit }: NonNullable<SequenceEntry['attempt']>, times: number): string {
  const range = `tries ${number} to ${number + times - 1}${limit === undefined ? '' : ` of ${limit}`}`;
  return number === 1 && times === limit ? `${times} tries` : range;
}

/** @returns how long a caller waits between the tries of a loop; empty if it doesn't. */
export function loopWaitsText(loop: FoldedLoop): string {
  const { times = 1 } = loop;
  const perRound = times - 1;
  const waitsMs = waitsOf(leadOf(loop).filter((_, index) => index % times > 0));
  const waits = waitsMs.map(formatDuration);
  if (waits.length === 0) return '';
  if (new Set(waits).size === 1) return `${waits[0]} apart`;
  const isSameEachRound = waits.every((wait, index) => wait === waits[index % perRound]);
  if (isSameEachRound && (perRound <= mostListed || isGrowing(waitsMs.slice(0, perRound))))
    return `backing off ${seriesText(waits.slice(0, perRound))}`;
  return `backing off ${rangeText(waitsMs)}`;
}

/** @returns how long the caller has waited before each of these tries, in milliseconds. */
export function waitsOf(entries: readonly SequenceEntry[]): number[] {
  return entries.flatMap(({ attempt }) => (attempt?.wait ? attempt.wait.to.atMs - attempt.wait.from.atMs : []));
}

/** @returns `1 s`, or `1 s to 4 s`. */
export function rangeText(durationsMs: readonly number[]): string {
  const ends = [Math.min(...durationsMs), Math.max(...durationsMs)].map(formatDuration);
  return [...new Set(ends)].join(' to ');
}
