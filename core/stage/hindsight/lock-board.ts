import type { Stage } from '../../frame/stage/stage.ts';
import type { Run } from '../run.ts';
import { withLeaseTerms } from './lease-terms.ts';

/** @returns the stage with the board that suits its locks, if its scene asks for one. */
export function withLockBoard(stage: Stage, run: Run): Stage {
  if (!run.scene?.hasLockBoard) return stage;
  const grantor = Object.keys(run.actors).find((address) => run.actors[address]!.machine.id === 'leaseGrantor');
  return grantor === undefined ? stage : withLeaseTerms(stage, run, grantor);
}
