import { type ServeObserver, serve, type ServeSettings, type Serving } from '../serve.ts';
import { faultPlan, type FaultPlan, type FaultStatus } from './fault-plan.ts';
import { guard, type Guard } from './lock-claim.ts';
import type { ServedFault } from './fault-script.ts';
import { witness, type TransactionObserver } from './transaction-observer.ts';
import type { Finding } from '../../../check/verdict.ts';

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

/** What is known of a trial at a moment; at its end, the verdict. */
export interface TrialOutcome {
  /** Whether every claim holds and every fault has happened: without its faults, a test shows little. */
  passed: boolean;
  claims: (Finding & { statement: string })[];
  faults: readonly FaultStatus[];
  clients: { client: string; name?: string; session: string }[];
}

export function trialOutcome({ guards, plan, seen }: Trial): TrialOutcome {
  const claims = guards.map(({ statement, finding }) => ({ statement, ...finding() }));
  const happened = plan.all.every(({ atMs }) => atMs !== undefined);
  const clients = seen.sessions().map((session, index) => {
    const [client, name] = [`client-${index + 1}`, seen.nameOf(session)];
    return { client, ...(name !== client && { name }), session };
  });
  return { passed: happened && claims.every(({ verdict }) => verdict === 'holds'), claims, faults: plan.all, clients };
}
