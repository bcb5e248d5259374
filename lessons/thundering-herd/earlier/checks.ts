import { counted } from '../../../core/text/count.ts';
import {
  isComplete,
  oncePerTrace,
  stepsOf,
  stepsWith,
  type Step,
  effectsIn,
} from '../../../core/analysis/facts/steps.ts';
import { type Check, holdsSoFar } from '../../../core/analysis/check/verdict.ts';
import type { Cells } from '../../../core/pictures/timeline/timeline.ts';
import type { LaneOf } from '../../../core/pictures/timeline/run-view.ts';

/** For each task that a worker of a pool gets, at most this many claims fail, on average. Measures all that fail. */
export function failedClaimsATask(most: number): Check {
  return (trace) => {
    const [claimed, missed] = [stepsWith(trace, 'claimed').length, stepsWith(trace, 'missed')];
    const found = { measured: missed.length, expected: most * claimed, unit: 'failed claims' };
    if (claimed === 0) return { verdict: 'unknown', why: 'nobody claimed a task', ...found };
    // What comes later changes the average.
    if (!isComplete(trace)) return { verdict: 'unknown', ...found };
    // The evidence is the first failure over the limit.
    const tooMany = missed[most * claimed];
    if (tooMany === undefined) return { verdict: 'holds', ...found };
    const why = `${counted(missed.length, 'claims')} failed for ${counted(claimed, 'tasks')}`;
    return { verdict: 'broken', why, records: [tooMany.seq], ...found };
  };
}

/** @returns how each worker fared when it first tried to claim a task, in order. */
export const firstTriesOf = oncePerTrace((trace) => {
  const tries = new Map<string, { seq: number; atMs: number; got: boolean }>();
  for (const record of stepsOf(trace)) {
    if (tries.has(record.actor)) continue;
    const answer = record.effects.find(({ type }) => type === 'claimed' || type === 'missed');
    if (answer) tries.set(record.actor, { seq: record.seq, atMs: record.atMs, got: answer.type === 'claimed' });
  }
  return [...tries.values()];
});

/** @param expected how many workers get nothing on their first try, give or take `within`. */
export function firstTriesLost(expected: number, within: number): Check {
  return (trace) => {
    const lost = firstTriesOf(trace).filter(({ got }) => !got);
    const found = { measured: lost.length, expected: Math.round(expected), unit: 'workers' };
    if (!isComplete(trace)) return { verdict: 'unknown', ...found };
    if (Math.abs(lost.length - expected) <= within) return { verdict: 'holds', ...found };
    const why = `${counted(lost.length, 'workers')} got nothing, not about ${found.expected}`;
    return { verdict: 'broken', why, ...found };
  };
}

/** No client is granted a longer session timeout than this. Measures the longest. */
export function longestSession(mostMs: number): Check {
  return (trace) => {
    const granted = stepsWith(trace, 'connected');
    const timeoutOf = ({ effects }: Step) => Number(effects.find(({ type }) => type === 'connected')!['timeoutMs']);
    const measured = granted.reduce((most, step) => Math.max(most, timeoutOf(step)), 0);
    const found = { measured, expected: mostMs, unit: 'ms' };
    if (measured === 0) return { verdict: 'unknown', why: 'nobody has a session', ...found };
    if (measured <= mostMs) return holdsSoFar(trace, found);
    const first = granted.find((step) => timeoutOf(step) > mostMs)!;
    return { verdict: 'broken', why: `a session lasts for ${measured} ms`, records: [first.seq], ...found };
  };
}

/** Each of this many tasks is claimed by one worker, and finished. */
export function tasksDone(count: number): Check {
  return (trace) => {
    const tasksIn = (type: string) => effectsIn(stepsOf(trace), type).map(({ effect }) => effect['task']);
    const [claimed, finished] = [tasksIn('claimed'), new Set(tasksIn('finished'))];
    const found = { measured: finished.size, expected: count, unit: 'tasks' };
    if (claimed.length > new Set(claimed).size) return { verdict: 'broken', why: 'a task was claimed twice', ...found };
    if (finished.size === count) return { verdict: 'holds', ...found };
    const verdict = isComplete(trace) ? 'broken' : 'unknown';
    return { verdict, why: `${finished.size} of ${count} tasks are done`, ...found };
  };
}

/** A cell for each worker of a task pool: whether it got a task when it first tried to claim one. */
export const firstTries: LaneOf = (run) => {
  const workers = new Set(stepsOf(run.trace, 'worker').map(({ actor }) => actor));
  const answers: Cells['answers'] = [];
  for (const { got, ...answer } of firstTriesOf(run.trace)) {
    const atMs = Math.round(answer.atMs);
    const sign = got ? '+' : '-';
    const last = answers.at(-1);
    if (last?.atMs === atMs) last.got += sign;
    else answers.push({ atMs, got: sign });
  }
  return { id: 'workers', name: 'First tries', cells: { count: workers.size, answers }, counts: 'got nothing' };
};
