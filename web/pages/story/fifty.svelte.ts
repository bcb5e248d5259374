import { capitalize } from '../../../core/text/sentence.ts';
import type { GradedRun } from '../../../lessons/kit/story/fifty-runs.ts';
import type { Outcomes } from '../../../lessons/kit/story/story.ts';
import { createRunWorker } from '../../run/job.ts';
import { ask, failureMessage } from '../../worker.ts';
import { formatRoughDuration } from '../../../core/text/duration.ts';

const plainOutcomes: Outcomes = { well: 'no harm', late: 'slow', harm: 'harm' };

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

/** @returns the worst outcomes first: `Bo left in 26 of 50 runs; overdue in 17.` */
export function scoreOf(results: readonly GradedRun[], { well, late, harm } = plainOutcomes): string {
  const { length } = results;
  const [harmed, delayed] = [length - safeIn(results), results.filter(({ outcome }) => outcome === 'late').length];
  const first = harmed > 0 ? `${harm} in ${harmed}` : `${delayed > 0 ? plainOutcomes.well : well} in ${length}`;
  return capitalize(`${first} of ${length} runs${delayed > 0 ? `; ${late} in ${delayed}` : ''}.`);
}

/** @returns the median cost: `39 s a run`, `26 refused`; nothing unless every run was measured. */
export function medianOf(results: readonly GradedRun[]): string {
  const costs = results.flatMap(({ cost }) => cost ?? []).sort((a, b) => a.amount - b.amount);
  const median = costs[Math.floor(costs.length / 2)];
  if (!median || costs.length < results.length) return '';
  return median.unit === 'ms' ? `${formatRoughDuration(median.amount)} a run` : `${median.amount} ${median.unit}`;
}
