/** @returns `340 ms`, `1.2 s`, `50 s`. */
export function formatDuration(ms: number): string {
  if (ms < 10) return `${trim(ms.toFixed(1))} ms`;
  // 999.9 ms becomes 1 s, not 1000 ms.
  if (ms < 999.5) return `${ms.toFixed(0)} ms`;
  return `${ms < 20_000 ? trim((ms / 1000).toFixed(1)) : (ms / 1000).toFixed(0)} s`;
}

/** @returns `600 ms`, `2.7 s`, and whole seconds from 10 s up, as on a figure's bands. */
export function formatRoughDuration(ms: number): string {
  return ms < 10_000 ? formatDuration(ms) : `${Math.round(ms / 1000)} s`;
}

function trim(digits: string): string {
  return digits.replace(/\.0$/, '');
}

/** @returns an instant: `2.40 s`, or `206.4 ms` in a very short run. */
export function formatClock(atMs: number, runMs = Infinity): string {
  return runMs < 400 ? `${atMs.toFixed(runMs < 60 ? 1 : 0)} ms` : `${(atMs / 1000).toFixed(2)} s`;
}

/** @returns when a step of a run happens: its time of day, if it has one. */
export function stepTime({ atMs, clock }: { atMs: number; clock?: string | undefined }, runMs?: number): string {
  return clock ?? formatClock(atMs, runMs);
}

export const dayMs = 86_400_000;

/** @param ms since a midnight. @param digits of a second; by default, as many as it has. @returns `02:14:07`, `02:14:07.25`. */
export function formatTimeOfDay(ms: number, digits?: number): string {
  const [whole, fraction = ''] = (ms / 1000).toFixed(digits ?? 6).split('.');
  const seconds = Number(whole);
  const parts = [(seconds / 3600) % 24, (seconds / 60) % 60, seconds % 60];
  const rest = digits === undefined ? fraction.replace(/0+$/, '') : fraction;
  return parts.map((part) => String(Math.floor(part)).padStart(2, '0')).join(':') + (rest && `.${rest}`);
}

const units = [
  ['days', dayMs],
  ['h', 3_600_000],
  ['min', 60_000],
] as const;

/** @returns a duration that may be long: `340 ms`, `50 s`, `25 min`, `9 h`, `3 days`. */
export function formatLongDuration(ms: number): string {
  const found = units.find(([, each]) => ms >= 2 * each);
  return found ? `${Math.round(ms / found[1])} ${found[0]}` : formatDuration(ms);
}
