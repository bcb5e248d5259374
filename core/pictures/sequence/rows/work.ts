/** The work that a client does between its messages. */
import { type Step, stepsOf } from '../../../analysis/facts/steps.ts';
import type { CardBox } from '../../stage/stage.ts';
import type { SequenceSource, TimedPeriod } from './entry.ts';

/** @returns the stretches of work, each until it is due to end. */
export function workOf({ run, cast, isCandidate }: SequenceSource): { column: string; step: Step; forMs: number }[] {
  const workers = (['errand', 'lockHolder'] as const).flatMap((machine) => cast.addressesOf(machine));
  // A leader's timer is only the time until its next write.
  return workers
    .filter((address) => !isCandidate(address))
    .flatMap((address) =>
      stepsOf(run.trace, address).flatMap((step) => {
        const box = cast.boxOf(address);
        const dueMs = Object.entries(step.set ?? {}).find(([timer]) => timer.startsWith('work@'))?.[1];
        if (dueMs === undefined || dueMs === step.atMs || box?.kind !== 'card') return [];
        return { column: box.id, step, forMs: Math.round(dueMs - step.atMs) };
      }),
    );
}

/** Work that has no lock's bar around it gets a bar of its own. */
export function workPeriods(source: SequenceSource, contenders: readonly CardBox[]): TimedPeriod[] {
  return workOf(source).flatMap(({ column, step }): TimedPeriod[] => {
    if (contenders.some(({ id }) => id === column)) return [];
    const to = stepsOf(source.run.trace, step.actor).find(({ seq }) => seq > step.seq);
    return [{ column, look: 'awaits', legend: 'works', from: step, to }];
  });
}
