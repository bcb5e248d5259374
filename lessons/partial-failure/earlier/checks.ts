import { isComplete, stepsOf, stepsWith } from '../../../core/facts/steps.ts';
import { restarted } from '../../../core/facts/faults.ts';
import { type Check, didNotHappen, type Finding } from '../../../core/check/verdict.ts';

/**
 * Servers end up with what the client was told: most of them have the change when it succeeded, and none has it when it
 * failed. The answer `unknown` is never wrong. Measures how many have the change.
 *
 * @param asker who is told: `ana/asker`.
 * @param servers each has a counter that starts at 0 and that the change increments, twice if it was requested twice.
 */
export function asTold(asker: string, servers: readonly string[]): Check {
  return (trace) => {
    const settled = stepsOf(trace, asker).find(({ event }) => event.type === 'settled');
    const asks = stepsWith(trace, 'call', asker).length > 0;
    if (!settled && asks) return didNotHappen(trace, 'nobody is told how it ended');
    if (!settled || !isComplete(trace)) return { verdict: 'unknown', why: 'nobody is told how it ended' };
    const { type, error } = settled.event['outcome'] as { type: string; error?: string };
    const changes = servers.flatMap((server) => {
      const steps = stepsOf(trace, server);
      // A restarted server has lost its counter.
      const life = steps.slice(steps.findLastIndex(({ event }) => event.type === restarted) + 1);
      const changing = life.flatMap(({ seq, effects }) =>
        effects.filter((effect) => effect.type === 'has').map(({ value }) => ({ seq, value: Number(value) })),
      );
      return changing.at(-1) ?? [];
    });
    const measured = changes.filter(({ value }) => value > 0).length;
    const broken = (why: string, seq: number): Finding => {
      return { verdict: 'broken', why, records: [seq], measured, unit: 'servers' };
    };
    const undone = changes.find(({ value }) => value < 0);
    if (undone) return broken('a server undoes what it never did', undone.seq);
    if (type === 'succeeded' && 2 * measured <= servers.length)
      return broken('told that it succeeded, and most servers lack it', settled.seq);
    if (type === 'failed' && error !== 'unknown' && measured > 0)
      return broken('told that it failed, and a server has it', settled.seq);
    return { verdict: 'holds', measured, unit: 'servers' };
  };
}
