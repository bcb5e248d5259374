import type { Trace } from '../trace/record.ts';
import { beliefsApart } from './mutual-exclusion.ts';
import { grantsOf } from './grants.ts';
import { participantOf } from '../trace/participant-of.ts';
import { stepsOf } from '../facts/steps.ts';
import { type Check, didNotHappen } from './verdict.ts';

export const oneLeaderAtATime = beliefsApart('election', 'leading');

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
    const isLeft = found.verdict === 'broken' || stepsDown(trace, terms[next - 1]!, terms[next]!);
    return isLeft ? found : didNotHappen(trace, 'the first leader does not step down before the next leads');
  }
  const why = `${late.who} leads after somebody who was elected later`;
  return { verdict: 'broken', why, records: [late.seq] };
};

function stepsDown(trace: Trace, { who, seq }: Leadership, next: Leadership): boolean {
  return stepsOf(trace, `${who}/election`).some(
    (step) => step.seq > seq && step.seq < next.seq && step.effects.some(({ type }) => type === 'stepDown'),
  );
}

export interface Leadership {
  who: string;
  seq: number;
  /** Undefined if the lock has no fencing token. */
  epoch: number | undefined;
  /** When its lock was given, as `grantsOf` counts it. */
  turn: number;
}

/** @returns the terms in the order their leaders began to lead. A leader that recovers from doubt keeps its turn. */
export function termsIn(trace: Trace): Leadership[] {
  const grants = grantsOf(trace);
  return trace.records.flatMap((record): Leadership[] => {
    const lead = record.kind === 'step' ? record.effects.find(({ type }) => type === 'lead') : undefined;
    if (!lead) return [];
    const { seq, actor } = record;
    const who = participantOf(actor);
    const grant = grants.findLast((grant) => grant.who === who && grant.heard.seq < seq);
    return [{ who, seq, epoch: lead['epoch'] as number | undefined, turn: grant?.turn ?? seq }];
  });
}
