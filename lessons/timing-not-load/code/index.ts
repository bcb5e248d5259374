import type { Quota } from '../../../core/machines/limit/limiter-quota.ts';
import type { CallerInput } from '../../../core/machines/workload/caller.ts';
import { flawNotes } from '../../../core/pictures/stage/flaw-notes.ts';
import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import {
  blameAt,
  type ChooseCode,
  ownSteps,
  type Program,
  type ProgramCode,
} from '../../../core/pictures/stage/read/code/listing.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import { fieldOf } from '../../../core/trace/fields.ts';
import { listing } from '../../kit/code/listing.ts';
import { forever, foreverBackoff, limiter, local, lock, noGate, semaphore, tries, triesJitter } from './printed.ts';

/** A caller's gate, and under it the loop that the gate calls. */
export const code: ChooseCode = (program) => {
  const caller = inputOf(program.own, 'caller');
  return caller && { main: 'caller', lines: [...gateOf(program, caller).lines, { text: '' }, ...loopOf(caller).lines] };
};

function gateOf(program: Program, { gate }: CallerInput): ProgramCode {
  const blamed = (note: string) => () =>
    blameAt(
      ownSteps(program, 'caller').find(({ from, event }) => from === 'calling' && event.type === 'throttled'),
      note,
    );
  if (gate === 'none') return listing('caller', noGate);
  if (gate === 'limiter') {
    const rate = rateOf(fieldOf(program.actors['limiter']!.input, 'quota') as Quota);
    return listing('caller', limiter, { gate: { literals: [rate], flaw: blamed(flawNotes.unboundedCalls) } });
  }
  const own = inputOf(program.own, 'localSemaphore');
  if (own) return listing('caller', local, { gate: { literals: [own.permits], flaw: blamed('counts one process') } });
  const { permits } = inputOf(program.own, 'lock')!;
  return listing('caller', permits === 1 ? lock : semaphore, { gate: { literals: [permits] } });
}

function loopOf({ retryMs, jitterCapMs, tries: limit }: CallerInput): ProgramCode {
  const sleep = { literals: [retryMs] };
  if (limit !== undefined)
    return listing('caller', jitterCapMs === undefined ? tries : triesJitter, { sleep, limit: { literals: [limit] } });
  if (jitterCapMs === undefined) return listing('caller', forever, { sleep });
  const first = { literals: [Math.min(retryMs, jitterCapMs)] };
  return listing('caller', foreverBackoff, { sleep: first, cap: { literals: [2, jitterCapMs] } });
}

function rateOf(quota: Quota): string {
  if (quota.kind !== 'fixedWindow') return `1 every ${formatDuration(quota.intervalMs)}`;
  return `${quota.quota} a ${quota.windowMs === 1000 ? 'second' : 'minute'}`;
}
