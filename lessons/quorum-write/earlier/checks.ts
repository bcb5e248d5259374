import { harmAt } from '../../../core/analysis/check/harm.ts';
import type { Check } from '../../../core/analysis/check/verdict.ts';
import { errorIn } from '../../../core/analysis/facts/calls.ts';
import { type Step, stepsOf } from '../../../core/analysis/facts/steps.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { topic } from '../../kit/outcome/note.ts';
import type { OutcomeReader } from '../../kit/outcome/outcome.ts';
import { matchesAnswer, servers, toldOfChange } from '../../kit/quorum/checks.ts';

/** @returns the step at which Ana hears “failed” while a majority has her write, if a rollback later hides that. */
function failedTooSoon(trace: Trace): Step | undefined {
  const told = stepsOf(trace, 'ana/asker').find(({ event }) => event.type === 'settled');
  if (!told || (errorIn(told.event) ?? 'unknown') === 'unknown' || matchesAnswer(trace).verdict !== 'holds')
    return undefined;
  const holders = servers.filter((server) => {
    const effects = stepsOf(trace, server).flatMap((step) => (step.seq < told.seq ? step.effects : []));
    return Number(effects.findLast(({ type }) => type === 'has')?.['value']) > 0;
  });
  return 2 * holders.length > servers.length ? told : undefined;
}

const why = 'a majority still serves the change';

export const toldTheTruth: Check = (trace) => {
  const told = failedTooSoon(trace);
  return told ? { verdict: 'broken', why, records: [told.seq] } : matchesAnswer(trace);
};

export const toldOfWrite: OutcomeReader = (trace, ...rest) => {
  const told = failedTooSoon(trace);
  if (!told) return toldOfChange(trace, ...rest);
  const harm = harmAt(told, 'misled', `${why}.`);
  return [topic('told', 'Ana is told').harm([harm], 'it failed', ['Ana is told it failed', `but ${why}.`])];
};
