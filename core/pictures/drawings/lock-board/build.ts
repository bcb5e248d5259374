import { addressesOf } from '../../stage/read/actors.ts';
import type { DrawingBuilder } from '../../stage/read/drawing-builder.ts';
import { buildLeaseRounds } from './build-lease-rounds.ts';
import { buildLeaseTerms } from './build-lease-terms.ts';
import { buildLockRows } from './build-lock-rows.ts';
import type { LockBoard } from './data.ts';

/** Picks the board that suits a run's locks. */
const builder: DrawingBuilder<LockBoard> = {
  revise(stage, run, _options, speed) {
    if (speed === undefined) return undefined;
    if (addressesOf(run.actors, 'leaseReplica').length > 0) return buildLeaseRounds(stage, run);
    const [grantor] = addressesOf(run.actors, 'leaseGrantor');
    if (grantor !== undefined) return buildLeaseTerms(stage, run, grantor);
    return addressesOf(run.actors, 'lockService').length > 0 ? buildLockRows(stage, run) : undefined;
  },
};
export default builder;
