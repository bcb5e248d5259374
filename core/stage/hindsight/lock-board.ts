import type { Stage } from '../../frame/stage/stage.ts';
import { addressesOf } from '../code/listing.ts';
import type { Run } from '../run.ts';
import { withLeaderOrders } from './leader-orders.ts';
import { withLeaseTerms } from './lease-terms.ts';
import { withLockRows } from './lock-rows.ts';

/** @returns the stage with the board that suits its locks, if its scene asks for one. */
export function withLockBoard(stage: Stage, run: Run): Stage {
  if (!run.scene?.hasLockBoard) return stage;
  const [grantor] = addressesOf(run.actors, 'leaseGrantor');
  if (grantor !== undefined) return withLeaseTerms(stage, run, grantor);
  if (addressesOf(run.actors, 'orders').length > 0) return withLeaderOrders(stage, run);
  return addressesOf(run.actors, 'lockService').length > 0 ? withLockRows(stage, run) : stage;
}
