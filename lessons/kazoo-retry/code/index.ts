import { isSuccess } from '../../../core/analysis/facts/calls.ts';
import type { Step } from '../../../core/analysis/facts/steps.ts';
import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import {
  type Blame,
  blameAt,
  type ChooseCode,
  ownSteps,
  type Program,
  type ProgramCode,
} from '../../../core/pictures/stage/read/code/listing.ts';
import { listing, type Printed } from '../../kit/code/listing.ts';
import { bareWorker, bareWorkerTimingOut, blocking, noRetries, page, timingOut, worker } from './printed.ts';

/** kazoo's retry, and under it the worker or the page that calls it. */
export const code: ChooseCode = (program) => {
  const retry = inputOf(program.own, 'kazooRetry');
  if (!retry) return bareWorkerOf(program);
  const { totalCalls, deadlineMs } = retry;
  const timeoutMs = inputOf(program.own, 'callTimeout')?.totalMs;
  const file: Printed<'deadline' | 'read' | 'timeout'> =
    timeoutMs !== undefined ? timingOut : totalCalls === 1 ? noRetries : blocking;
  const { lines } = listing('kazooRetry', file, {
    deadline: { literals: [deadlineMs / 1000] },
    timeout: { literals: [(timeoutMs ?? 0) / 1000] },
    read: { flaw: () => missedDeadline(program, deadlineMs) },
  });
  const caller = callerOf(program);
  return { ...caller, lines: [...lines, { text: '' }, ...caller.lines] };
};

function callerOf({ own }: Program): ProgramCode {
  const poller = inputOf(own, 'poller');
  if (!poller) return listing('kazooRetry', page, { fallBack: { when: givesUp } });
  return listing('poller', worker, {
    sleep: { literals: [0.5, 1.5].map((share) => (share * poller.backOffMs) / 1000) },
  });
}

/** The workers around Ana's shop call ZooKeeper without a retry. */
function bareWorkerOf({ own }: Program): ProgramCode | undefined {
  const poller = inputOf(own, 'poller');
  if (!poller) return undefined;
  const timeoutMs = inputOf(own, 'callTimeout')?.totalMs;
  const sleep = { literals: [poller.backOffMs / 1000] };
  if (timeoutMs === undefined) return listing('poller', bareWorker, { sleep });
  return listing('poller', bareWorkerTimingOut, { sleep, timeout: { literals: [timeoutMs / 1000] } });
}

function givesUp({ from, effects }: Step): boolean {
  return from !== 'idle' && effects.some((effect) => effect.type === 'settled' && !isSuccess(effect));
}

/** A timer on a real machine fires a little late. */
const graceMs = 100;

/** Blames a blocking read from the first record after a deadline that passes while the read is still waiting. */
function missedDeadline(program: Program, deadlineMs: number): Blame | undefined {
  const moves = ownSteps(program, 'kazooRetry').filter(({ from, to }) => from !== to);
  let dueMs = Infinity;
  for (const [at, { from, to, atMs }] of moves.entries()) {
    if (from === 'idle') dueMs = atMs + deadlineMs + graceMs;
    if (to === 'trying' && (moves[at + 1]?.atMs ?? Infinity) > dueMs)
      return blameAt(
        program.trace.records.find((record) => record.atMs > dueMs),
        'no timeout',
      );
  }
  return undefined;
}
