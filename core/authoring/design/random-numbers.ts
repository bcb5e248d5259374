import type { Disturbance } from '../../machines/program/design-protocol.ts';
import type { TraceRecord } from '../../trace/record.ts';

/** @returns what the run's random numbers start from. The last `fault.seed` counts. */
export function seedOf(disturbances: readonly Disturbance[]): number {
  return disturbances.findLast((each) => each.kind === 'seed')?.seed ?? 1;
}

/** Whether the code draws its first random number in this step, or a retry draws its jitter. */
export function drawsRandom(record: TraceRecord): boolean {
  if (record.kind !== 'step') return false;
  // A draw with a recipient is the result of a `wait` function.
  if (record.event.type === 'drawn') return record.actor.includes('/retry') && record.event['to'] === undefined;
  return record.effects.some(({ type }) => type === 'usedRandom');
}
