import { callStage } from './calls.ts';
import { runKindOf, type Participants, type RunKind, type StageOf } from './participants.ts';
import { electionStage } from './elections.ts';
import { errandStage } from './step-lists.ts';
import { leaseStage } from './leases.ts';
import { lockStage } from './locks.ts';
import { paymentStage } from './payments.ts';
import { registryStage } from './registries.ts';
import { serviceStage } from './services.ts';
import type { Setup } from './setup.ts';

const stages: Readonly<Record<RunKind, StageOf>> = {
  services: serviceStage,
  leases: leaseStage,
  errands: errandStage,
  locks: lockStage,
  elections: electionStage,
  registries: registryStage,
  payments: paymentStage,
  calls: callStage,
};

/** The stage of any text. A page that can wait loads the machines of one kind instead. */
export function stageOf(company: Participants): Setup {
  return stages[runKindOf(company)](company);
}
