/** Which lock or semaphore a lock machine works on. Its address doesn't tell, since the next call may reuse it. */

import type { LockInput } from '../../machines/lock/lock.ts';
import { recipeAddress } from '../../machines/program/protocol.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { TraceRecord } from '../../trace/record.ts';
import { codeEffects } from './code-effects.ts';

/** @returns by its `seq`, the input of the machine that took each step of a lock. */
export function gatesOfSteps(records: readonly TraceRecord[]): Map<number, LockInput> {
  const latest = new Map<string, LockInput>();
  const gates = new Map<number, LockInput>();
  for (const record of records) {
    const gate = latest.get(record.actor);
    if (gate) gates.set(record.seq, gate);
    for (const effect of codeEffects(record))
      if (effect.type === 'spawn' && 'slot' in effect)
        latest.set(recipeAddress(participantOf(record.actor), 'lock', effect.slot), effect.input as LockInput);
  }
  return gates;
}
