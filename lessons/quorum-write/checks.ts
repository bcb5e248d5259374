import { harmAt } from '../../core/analysis/check/harm.ts';
import { type Check, holdsSoFar } from '../../core/analysis/check/verdict.ts';
import { errorIn } from '../../core/analysis/facts/calls.ts';
import { type Step, stepsOf, stepsWith } from '../../core/analysis/facts/steps.ts';
import { textOf } from '../../core/trace/fields.ts';
import type { Trace } from '../../core/trace/record.ts';
import { at, recordOf, topic } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';
import { matchesAnswer } from '../kit/quorum/checks.ts';

export const reader = 'bo/reader';
export const currency = '$';

/** @returns what Ana hears, and the step at which she does. */
export function answerIn(trace: Trace): { step: Step; word: 'saved' | 'failed' | 'unknown' } | undefined {
  const step = stepsOf(trace, 'ana/asker').find(({ event }) => event.type === 'settled');
  if (!step) return undefined;
  const error = errorIn(step.event);
  if (error === undefined) return { step, word: 'saved' };
  return { step, word: error === 'unknown' ? 'unknown' : 'failed' };
}

/** @returns the balance that Bo sees, and the step at which he does. */
export function readingIn(trace: Trace): { step: Step; balance: number } | undefined {
  const [step] = stepsWith(trace, 'sees', reader);
  return step && { step, balance: Number(textOf(step.effects[0], 'value')) };
}

/** How many servers have the payment in the end. */
export const keptBy = (trace: Trace): number => matchesAnswer(trace).measured ?? 0;

/** Bo never sees a payment of which Ana hears that it failed, before or after his read. Measures how many servers keep it. */
export const failedIsUnseen: Check = (trace) => {
  const answer = answerIn(trace);
  const reading = readingIn(trace);
  const measure = { measured: keptBy(trace), unit: 'servers' };
  if (answer?.word !== 'failed' || !reading?.balance) return { ...holdsSoFar(trace), ...measure };
  const records = [Math.max(answer.step.seq, reading.step.seq)];
  return { verdict: 'broken', why: 'Bo sees a payment that “failed”', records, ...measure };
};

export const paymentSeen: OutcomeReader = (trace, { goal }) => {
  const answer = answerIn(trace);
  const reading = readingIn(trace);
  const note = topic('seen', 'Bo sees');
  const told = topic('told', 'Ana is told');
  const heard = answer ? `Ana hears “${answer.word}”` : 'Ana hears nothing';
  const facts = [
    answer
      ? told('plain', `“${answer.word}”, ${at(answer.step.atMs)}`, undefined, answer.step.atMs)
      : told('plain', 'nothing'),
    topic('servers', 'Servers with the payment')('plain', String(keptBy(trace))),
  ];
  if (!reading) return [note('open', 'nothing', [heard, 'and Bo gets no answer.']), ...facts];
  const seen = `${currency}${reading.balance}`;
  const record = goal.verdict === 'broken' && recordOf(trace, goal);
  if (!record) return [note('well', seen, [heard, `and Bo sees ${seen}.`], reading.step.atMs), ...facts];
  const harm = harmAt(record, 'misled', 'Bo has seen a payment that “failed”.', { victim: 'bo', culprit: 'ana' });
  return [note.harm([harm], seen, [heard, `but Bo sees ${seen}.`]), ...facts];
};
