/** What became of calls to the service at the address `service`. */
import { textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Trace } from '../../trace/record.ts';
import { callsOf, isAnswered } from './calls.ts';
import { oncePerTrace, stepsInto, stepsOf, type Interval, type Step } from './steps.ts';

/** A call with all of its tries. It lasts while its caller waits. */
export interface CallOutcome extends Interval {
  id: string;
  who: string;
  /** `pending`: the run was stopped first. `unanswered`: its caller died, or nothing is left to happen. */
  result: 'answered' | 'failed' | 'pending' | 'unanswered';
}

/** @param sources the addresses of the machines that make calls. @returns their calls, in order. */
export function callOutcomes(trace: Trace, sources: readonly string[]): CallOutcome[] {
  const calls = sources.flatMap((source) => {
    const [left] = stepsInto(trace, source, 'gone');
    return callsOf(trace, source).map(({ sent, answer, end }): CallOutcome => {
      const id = textOf(
        sent.effects.find(({ type }) => type === 'call'),
        'call',
      )!;
      const call = { id, who: participantOf(source), fromMs: sent.atMs, toMs: end.atMs };
      if (left) return { ...call, toMs: left.atMs, result: 'failed' };
      if (answer) return { ...call, result: isAnswered({ answer }) ? 'answered' : 'failed' };
      if (end.kind === 'fault') return { ...call, result: 'unanswered' };
      const isOver = end.kind === 'end' && end.why === 'quiet';
      return isOver ? { ...call, toMs: Infinity, result: 'unanswered' } : { ...call, result: 'pending' };
    });
  });
  return calls.sort((a, b) => a.fromMs - b.fromMs);
}

/** `ana/asker#1.3.2` is a try of the call `ana/asker#1`. */
export const callOfTry = (id: string): string => id.split('.', 1)[0]!;

/** The tries that the service turns away for its capacity or its rate limit, each with the call that it is made for. */
export const throttlesOf = oncePerTrace((trace): readonly { atMs: number; call: string; step: Step }[] =>
  stepsOf(trace, 'service').flatMap((step) =>
    step.effects
      .filter(({ message }) => textOf(message, 'type') === 'throttled')
      .map(({ message }) => ({ atMs: step.atMs, call: callOfTry(textOf(message, 'call')!), step })),
  ),
);
