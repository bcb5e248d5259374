import { formatRoughDuration } from '../../../core/text/duration.ts';
import type { Stroke } from '../../../lessons/kit/story/fifty-runs.ts';

export function wellIn(strokes: readonly Stroke[]): number {
  return strokes.filter(({ outcome }) => outcome === 'well').length;
}

/** @returns `31 late`, or nothing if no run was late. The score alone doesn't distinguish late from harmful. */
export function lateIn(strokes: readonly Stroke[], late = 'late'): string {
  const { length } = strokes.filter(({ outcome }) => outcome === 'late');
  return length === 0 ? '' : `${length} ${late}`;
}

/** @returns the median cost: `in 39 s`, `26 refused`; nothing unless every run was measured. */
export function medianOf(strokes: readonly Stroke[]): string {
  const costs = strokes.flatMap(({ cost }) => cost ?? []).sort((a, b) => a.amount - b.amount);
  const median = costs[Math.floor(costs.length / 2)];
  if (!median || costs.length < strokes.length) return '';
  return median.unit === 'ms' ? `in ${formatRoughDuration(median.amount)}` : `${median.amount} ${median.unit}`;
}

/** @returns how long a late run took, where the lesson measures that. */
export function waitMsOf({ outcome, cost }: Stroke): number | undefined {
  return outcome === 'late' && cost?.unit === 'ms' ? cost.amount : undefined;
}
