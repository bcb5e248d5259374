import type { Trace } from '../trace/record.ts';
import { beliefsApart } from './mutual-exclusion.ts';
import { termsIn, type Leadership } from '../facts/holdings.ts';
import { stepsWith } from '../facts/steps.ts';
import { type Check, didNotHappen } from './verdict.ts';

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
