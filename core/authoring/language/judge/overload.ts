/** Waiting time and recovery, read from the calls of the first callers. */
import { breakerOf, breakerSteps } from '../../../analysis/facts/breaker.ts';
import { callOutcomes, type CallOutcome } from '../../../analysis/facts/overload.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { formatDuration } from '../../../text/duration.ts';
import { numberOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { overloadDefaults } from '../build/overload-defaults.ts';
import type { Setup } from '../build/setup.ts';

/** @param who one of the first callers; by default, all of them. */
export function callsMade({ trace }: RunView, { sources, starts }: Setup, who?: string): CallOutcome[] {
  const all = sources ?? Object.keys(starts).flatMap((name) => [`${name}/asker`, `${name}/calls`, `${name}/client`]);
  const calls = callOutcomes(
    trace,
    all.filter((source) => who === undefined || participantOf(source) === who),
  );
  if (sources || !breakerOf(trace)) return calls;
  // Callers without retries get no answer from their breaker in the trace.
  const ends = new Map<string, Pick<CallOutcome, 'toMs' | 'result'>>();
  for (const { atMs: toMs, ended, rejected } of breakerSteps(trace)) {
    if (ended) ends.set(ended.call, { toMs, result: ended.ok ? 'answered' : 'failed' });
    for (const call of rejected) ends.set(call, { toMs, result: 'failed' });
  }
  return calls.map((call) => ({ ...call, ...ends.get(call.id) }));
}

/** A short wait may be one for an error, so the sentence also counts the failures. */
export function describeWaits(calls: readonly CallOutcome[]): string {
  const longestMs = Math.max(0, ...calls.map(({ fromMs, toMs }) => toMs - fromMs));
  if (longestMs === Infinity) return 'A call is never answered.';
  const failed = calls.filter(({ result }) => result === 'failed' || result === 'unanswered').length;
  const failures =
    calls.length === 1 ? 'the call fails' : `${failed} of ${calls.length} calls fail${failed === 1 ? 's' : ''}`;
  const atLeast = calls.some(({ result }) => result === 'pending') ? 'at least ' : '';
  return `The longest wait is ${atLeast}${formatDuration(longestMs)}${failed > 0 ? `, and ${failures}` : ''}.`;
}

interface Recovery {
  /** When the last call was made that failed or was late, if any. */
  troubleMs: number | undefined;
  /** The first answer to a call made after that, if the calls were then answered in time for long enough. */
  atMs: number | undefined;
  /** A later recovery wouldn't be seen. */
  seenUntilMs: number;
  /** A queue is getting shorter by then. */
  isDraining: boolean;
}

/** Where calls wait for a worker, or for their turn under the callers' own limits. */
export const queueMachines: readonly string[] = ['queue', 'bulkhead', 'limiter', 'turns'];

/** How many calls wait at each of these times, which are in order. */
export function backlogsAt(timesMs: readonly number[], { trace }: RunView, machines = queueMachines): number[] {
  const steps = machines.flatMap((machine) => stepsOf(trace, machine)).sort((a, b) => a.atMs - b.atMs);
  const lengths = new Map<string, number>();
  let next = 0;
  return timesMs.map((atMs) => {
    for (let step = steps[next]; step && step.atMs <= atMs; step = steps[++next]) {
      const waiting = numberOf(step.values, 'waiting');
      if (waiting !== undefined) lengths.set(step.actor, waiting);
    }
    return [...lengths.values()].reduce((sum, length) => sum + length, 0);
  });
}

/** Any queue drains once the callers stop, so their last calls don't count. */
export function recoveryOf(run: RunView, setup: Setup): Recovery {
  const all = callsMade(run, setup);
  const changes = stepsOf(run.trace, setup.served).filter(({ event }) => event.type === 'slow');
  const fastestMs = changes[0]?.atMs === 0 ? Math.min(...changes.map(({ event }) => numberOf(event, 'serviceMs')!)) : 0;
  const inTimeMs = fastestMs + overloadDefaults.lateMs;
  const [firstStop] = stepsOf(run.trace, 'client').filter(({ to }) => to === 'done');
  const untilMs = (firstStop?.atMs ?? all.at(-1)?.fromMs ?? 0) - inTimeMs;
  const calls = all.filter(({ fromMs }) => fromMs <= untilMs);
  const isTrouble = ({ result, fromMs, toMs }: CallOutcome) => result !== 'answered' || toMs - fromMs > inTimeMs;
  const troubleMs = (calls.findLast(isTrouble) ?? all.findLast(isTrouble))?.fromMs;
  const next = calls.find(({ fromMs }) => fromMs > (troubleMs ?? Infinity));
  const seenUntilMs = Math.max(0, untilMs - overloadDefaults.calmMs);
  const [earlier, last] = backlogsAt([seenUntilMs - overloadDefaults.calmMs, untilMs], run);
  const isDraining = last! < earlier!;
  return { isDraining, troubleMs, atMs: next && next.fromMs <= seenUntilMs ? next.toMs : undefined, seenUntilMs };
}
