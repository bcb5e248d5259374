import { fieldOf, textOf } from '../fields.ts';
import type { Typed } from '../record.ts';

export interface CallEnding {
  outcome: 'ok' | 'failed' | 'timedOut' | 'cancelled';
  /** The code of a failure. */
  error?: string | undefined;
}

/** @param event that of the policy's step which has the message. @returns how a call or a try ended, if the message ends it. */
export function outcomeIn(message: Typed, event: Typed): CallEnding | undefined {
  if (message.type === 'cancel')
    return {
      outcome: message['timedOut'] === true || event.type.startsWith('xstate.after') ? 'timedOut' : 'cancelled',
    };
  if (message.type !== 'settled') return undefined;
  const outcome = fieldOf(message, 'outcome');
  return { outcome: textOf(outcome, 'type') === 'succeeded' ? 'ok' : 'failed', error: textOf(outcome, 'error') };
}
