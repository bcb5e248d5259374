import { type Check, holdsSoFar, didNotHappen } from './verdict.ts';
import { beliefsOf, lengthIn } from '../facts/beliefs.ts';
import { excessesOf } from '../facts/gate/account.ts';
import type { Trace } from '../../trace/record.ts';
import { termsIn, type Leadership } from '../facts/holdings.ts';
import { stepsWith } from '../facts/steps.ts';

/** Never do more than `permits` clients believe at the same time that they hold the lock. */
export function mutualExclusion(permits = 1): Check {
  return (trace) => {
    const [first] = excessesOf(beliefsOf(trace, 'lock'), permits);
    if (!first) return holdsSoFar(trace, { expected: permits });
    const [others, last] = [first.beliefs.slice(0, -1).map(({ who }) => who), first.beliefs.at(-1)!];
    const believe = others.length === 1 ? 'believes it holds' : 'believe they hold';
    const why = `${others.join(', ')} still ${believe} the lock when ${last.who} takes it`;
    return { verdict: 'broken', why, records: [last.seq], measured: first.beliefs.length, expected: permits };
  };
}

/**
 * No two participants believe at the same time that they hold, or that they lead. Measures the total time during which
 * two or more do.
 *
 * @param machine whose states count: `lock`, `election`.
 */
export function beliefsApart(machine: string): Check {
  return (trace) => {
    const overlaps = excessesOf(beliefsOf(trace, machine));
    const totalMs = overlaps.reduce((sum, overlap) => sum + lengthIn(trace, overlap), 0);
    const found = { measured: Math.round(totalMs * 1000) / 1000, expected: 0, unit: 'ms' };
    const [earlier, later] = overlaps[0]?.beliefs ?? [];
    if (!earlier || !later) return holdsSoFar(trace, found);
    const why = `${earlier.who} still believes it ${machine === 'election' ? 'leads' : 'holds'} when ${later.who} begins to`;
    return { verdict: 'broken', why, records: [later.seq], ...found };
  };
}

export const oneLeaderAtATime = beliefsApart('election');

/**
 * Leaders lead in the order they were elected, and each stops believing it leads before the next begins. The first has
 * stepped down; being killed doesn't count as stepping down.
 */
export const leadInTurn: Check = (trace) => {
  const terms = termsIn(trace);
  const next = terms.findIndex(({ who }) => who !== terms[0]?.who);
  if (next === -1) return didNotHappen(trace, 'nobody leads after the first leader');
  const late = terms.find(({ turn }, at) => terms.slice(0, at).some((before) => before.turn > turn));
  if (!late) {
    const found = oneLeaderAtATime(trace);
    const isJudged = found.verdict === 'broken' || stepsDown(trace, terms[next - 1]!, terms[next]!);
    return isJudged ? found : didNotHappen(trace, 'the first leader does not step down before the next leads');
  }
  const why = `${late.who} leads after somebody who was elected later`;
  return { verdict: 'broken', why, records: [late.seq] };
};

function stepsDown(trace: Trace, { who, seq }: Leadership, next: Leadership): boolean {
  return stepsWith(trace, 'stepDown', `${who}/election`).some((step) => step.seq > seq && step.seq < next.seq);
}
