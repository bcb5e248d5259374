import type { Finding } from '../../../check/verdict.ts';
import type { FaultStatus } from './fault-plan.ts';
import type { Trial } from './trial.ts';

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
