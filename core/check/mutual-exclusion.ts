import { participantOf } from '../trace/participant-of.ts';
import { isComplete, killed } from '../facts/steps.ts';
import type { Check, Finding } from './verdict.ts';

/**
 * Never do more than `permits` clients believe at the same time that they hold.
 *
 * A belief begins and ends in the client's own machine: a client in doubt no longer believes, and a client that
 * hasn't been told still does. A dead client believes nothing. One belief may begin at the instant another ends: that is no overlap.
 */
export function mutualExclusion(permits = 1): Check {
  return (trace) => {
    const believers = new Set<string>();
    /** One too many, since this instant. */
    let begun: { atMs: number; finding: Finding } | undefined;
    for (const record of trace.records) {
      if (begun && record.atMs > begun.atMs) break;
      believers.delete(`${killed(record) ?? ''}/lock`);
      if (record.kind === 'step' && record.actor.endsWith('/lock')) {
        const { actor, atMs, seq, to } = record;
        if (to !== 'held') believers.delete(actor);
        else if (!believers.has(actor)) {
          const others = [...believers].map(participantOf).join(', ');
          const why = `${others} still ${believers.size === 1 ? 'believes it holds' : 'believe they hold'} the lock when ${participantOf(actor)} takes it`;
          believers.add(actor);
          const found = { measured: believers.size, expected: permits };
          begun ??= { atMs, finding: { verdict: 'broken', why, records: [seq], ...found } };
        }
      }
      if (believers.size <= permits) begun = undefined;
    }
    return begun?.finding ?? { verdict: isComplete(trace) ? 'holds' : 'unknown', expected: permits };
  };
}

/** What a client believes in each state, in words. */
const beliefs: Readonly<Record<string, string>> = { held: 'holds', leading: 'leads' };

/**
 * No two actors whose address ends in `/machine` believe at the same time that they hold: that is, are in `held` or a
 * substate. Measures the total time during which two or more do. One belief may begin at the instant another ends, and
 * a dead actor believes nothing.
 *
 * @param state the state to check instead of `held`, such as `leading`.
 */
export function beliefsApart(machine: string, state: 'held' | 'leading' = 'held'): Check {
  return (trace) => {
    const believers = new Map<string, number>();
    let overlapMs = 0;
    let sinceMs = 0;
    let first: { seq: number; why: string } | undefined;
    let begun: { seq: number; why: string } | undefined;
    for (const record of trace.records) {
      const { actor, atMs, seq } = record;
      if (believers.size > 1 && atMs > sinceMs) {
        overlapMs += atMs - sinceMs;
        first ??= begun;
      }
      sinceMs = atMs;
      believers.delete(`${killed(record) ?? ''}/${machine}`);
      if (record.kind !== 'step' || !actor.endsWith(`/${machine}`)) continue;
      if (record.to !== state && !record.to.startsWith(`${state}.`)) believers.delete(actor);
      else if (!believers.has(actor)) {
        believers.set(actor, seq);
        const [other] = believers.keys();
        const why = `${participantOf(other!)} still believes it ${beliefs[state]} when ${participantOf(actor)} begins to`;
        if (believers.size === 2) begun = { seq, why };
      }
    }
    const measured = Math.round(overlapMs * 1000) / 1000;
    const found = { measured, expected: 0, unit: 'ms' };
    if (first) return { verdict: 'broken', why: first.why, records: [first.seq], ...found };
    return { verdict: isComplete(trace) ? 'holds' : 'unknown', ...found };
  };
}
