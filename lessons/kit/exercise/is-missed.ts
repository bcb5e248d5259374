import { actsOf } from '../../../core/analysis/facts/programs.ts';
import { znodesOf } from '../../../core/analysis/facts/znodes.ts';
import type { Decision } from '../../../core/simulator/scenario/decision.ts';
import { partiesOf } from '../../../core/simulator/scenario/faults.ts';
import type { Exercise, SceneRun } from './exercise.ts';

/** Whether a run has faults, and none of them meets any work. */
export function isMissed(exercise: Exercise, run: SceneRun): boolean {
  const { decisions } = run.plan;
  return decisions.length > 0 && decisions.every((decision) => misses(exercise, run, decision));
}

/** A run whose message is never sent can't be played, so only a fault at a time can miss. */
function misses({ runsToEnd }: Exercise, { trace, scene, people }: SceneRun, decision: Decision): boolean {
  if (decision.type !== 'fault' || 'point' in decision.fault) return false;
  const { fromMs, toMs = Infinity } = decision.fault;
  const who = partiesOf(decision.fault).find((party) => people.includes(party));
  if (who === undefined) return false;
  const turns = actsOf(trace, 'ran', who);
  if (toMs < scene.starts[who]!) return true;
  // Code that has returned may still have a timer, a callback or an ephemeral znode.
  return (
    !runsToEnd &&
    actsOf(trace, 'returned', who).length > 0 &&
    turns.every(({ atMs }) => atMs < fromMs) &&
    actsOf(trace, 'work', who).every(({ atMs, forMs }) => atMs + forMs < fromMs) &&
    znodesOf(trace).every(({ owner, deletedMs }) => owner !== who || deletedMs < fromMs)
  );
}
