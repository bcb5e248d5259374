import { type ServeObserver, serve, type ServeSettings, type Serving } from '../serve.ts';
import { faultPlan, type FaultPlan } from './fault-plan.ts';
import { guard, type Guard } from './guard.ts';
import type { ServedFault } from './served-fault.ts';
import { witness, type TransactionObserver } from './witness.ts';

/** A simulated ensemble that fails as planned while somebody's tests use it, and what was seen of them. */
export interface Trial extends Serving {
  plan: FaultPlan;
  guards: readonly Guard[];
  seen: TransactionObserver;
}

interface TrialOptions {
  faults?: readonly ServedFault[];
  /** Such as `/report under /lock`. */
  claims?: readonly string[];
  /** Sees each transaction, too. */
  applied?: ServeObserver['applied'];
}

/** @throws {RangeError} for what is not a claim, and what `serve` throws. */
export async function startTrial(
  settings: ServeSettings,
  { faults = [], claims = [], applied }: TrialOptions,
): Promise<Trial> {
  const seen = witness();
  const guards = claims.map((claim) => guard(claim, seen));
  // A client may be there before the last server listens.
  let onlooker: Pick<FaultPlan, 'asked' | 'look'> = { asked() {}, look() {} };
  const serving = await serve(settings, {
    onRequest: (session, request) => onlooker.asked(session, request),
    applied(proposal) {
      seen.add(proposal);
      for (const guard of guards) guard.look(proposal);
      onlooker.look();
      applied?.(proposal);
    },
  });
  const plan = faultPlan(serving, seen);
  onlooker = plan;
  for (const fault of faults) plan.add(fault);
  return { ...serving, plan, guards, seen };
}
