import type { GradedRun } from '../../../lessons/kit/story/fifty-runs.ts';
import { createRunWorker } from '../../run/job.ts';
import { ask, failureMessage } from '../../worker.ts';
import { formatRoughDuration } from '../../../core/text/duration.ts';

export type Fifty = ReturnType<typeof createFifty>;

/** The fifty runs of each variant, least dangerous first. They have their own worker, so that no take waits for them. */
export function createFifty(lesson: string) {
  const results = $state<Record<string, GradedRun[]>>({});
  const worker = createRunWorker<'strokes'>();
  let failure = $state('');

  return {
    resultsOf: (variant: string): readonly GradedRun[] => results[variant] ?? [],
    get failure() {
      return failure;
    },
    async run(variant: string, runs: number): Promise<void> {
      if (results[variant]) return;
      results[variant] = [];
      const job = { lesson, variant, knobs: {}, decisions: [], task: { kind: 'strokes', runs } } as const;
      try {
        for await (const { stroke } of ask(worker, job)) results[variant].push(stroke);
      } catch (error) {
        failure = failureMessage(error);
      }
    },
  };
}

/** Safety ranks before speed, so a late run counts. */
export function safeIn(results: readonly GradedRun[]): number {
  return results.filter(({ outcome }) => outcome !== 'harm').length;
}

/** @returns `31 late`, or nothing if no run was late. */
export function lateIn(results: readonly GradedRun[], late = 'late'): string {
  const { length } = results.filter(({ outcome }) => outcome === 'late');
  return length === 0 ? '' : `${length} ${late}`;
}

/** @returns the median cost: `39 s a run`, `26 refused`; nothing unless every run was measured. */
export function medianOf(results: readonly GradedRun[]): string {
  const costs = results.flatMap(({ cost }) => cost ?? []).sort((a, b) => a.amount - b.amount);
  const median = costs[Math.floor(costs.length / 2)];
  if (!median || costs.length < results.length) return '';
  return median.unit === 'ms' ? `${formatRoughDuration(median.amount)} a run` : `${median.amount} ${median.unit}`;
}
