import { formatClock, formatTimeOfDay } from '../../text/duration.ts';
import type { Sequence, SequenceRow } from './sequence.ts';

/** Rows that follow each other sooner than this differ only by the network's delay. */
const leastNotableMs = { exact: 100, rounded: 10, precise: 0 };

/**
 * @returns each row's time, no more exact than the run calls for. It is undefined where it would repeat the one above, and everywhere
 * if nothing in the run takes time.
 */
export function rowTimes(sequence: Sequence): (string | undefined)[] {
  const { rows, clockMs, times = 'exact', alternatives = [] } = sequence;
  const timed = rows.filter(hasTime).map(({ atMs }) => atMs);
  const leastMs = times === 'hidden' ? Infinity : leastNotableMs[times];
  const waits = timed.map((atMs, index) => atMs - (timed[index - 1] ?? atMs)).filter((ms) => ms >= leastMs);
  if (times === 'hidden' || (waits.length === 0 && clockMs === undefined)) return rows.map(() => undefined);
  const format = {
    exact: exactFormat(timed, clockMs),
    rounded: roundedFormat(timed, waits, clockMs),
    precise: formatClock,
  }[times];
  const restarts = new Set(alternatives.map(({ first }) => first));
  let previous: { atMs: number; time: string } | undefined;
  return rows.map((row, index) => {
    if (restarts.has(index)) previous = undefined;
    if (!hasTime(row)) return undefined;
    const before = previous;
    const isPrompt = before && times === 'rounded' && row.atMs - before.atMs < leastMs;
    previous = { atMs: row.atMs, time: isPrompt ? before.time : format(row.atMs) };
    return previous.time === before?.time ? undefined : previous.time;
  });
}

function hasTime({ look }: SequenceRow): boolean {
  return look !== 'phase' && look !== 'caption';
}

type TimeFormat = (atMs: number) => string;

function exactFormat(timed: readonly number[], clockMs: number | undefined): TimeFormat {
  const lengthMs = (timed.at(-1) ?? 0) - (timed[0] ?? 0);
  return (atMs) => {
    if (clockMs === undefined) return lengthMs < 1000 ? formatClock(atMs) : `${(atMs / 1000).toFixed(1)} s`;
    // A clock shows a second until it is over.
    return lengthMs < 10_000 ? formatTimeOfDay(clockMs + atMs, 1) : formatTimeOfDay(clockMs + atMs, 3).slice(0, -4);
  };
}

function roundedFormat(timed: readonly number[], waits: readonly number[], clockMs: number | undefined): TimeFormat {
  const isUnder = (endMs: number): boolean => timed.every((atMs) => atMs < endMs);
  const isShort = isUnder(1000);
  const grainMs = isShort || (isUnder(3000) && waits.some((ms) => ms < 90)) ? 10 : 100;
  return (atMs) => {
    // Messages only ever add to the times that an author chose, so this leans downwards. 252 ms become 0.25 s.
    const stepMs = atMs < 10_000 && atMs % 50 < 20 ? Math.min(50, grainMs) : grainMs;
    const ms = Math.floor(Math.max(0, atMs) / stepMs + 0.3) * stepMs;
    if (clockMs !== undefined) return formatTimeOfDay(clockMs + ms);
    return isShort ? `${ms} ms` : formatElapsed(ms);
  };
}

/** @returns `2.5 s`, `10 min`, `10 min 5 s`, `24 h 1 min`. */
function formatElapsed(ms: number): string {
  if (ms < 300_000) return `${ms / 1000} s`;
  const seconds = Math.floor(ms / 1000);
  const parts = { h: Math.floor(seconds / 3600), min: Math.floor(seconds / 60) % 60, s: seconds % 60 };
  return Object.entries(parts)
    .flatMap(([unit, count]) => (count > 0 ? `${count} ${unit}` : []))
    .slice(0, 2)
    .join(' ');
}
