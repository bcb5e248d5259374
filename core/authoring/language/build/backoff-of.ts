import type { Backoff } from '../../../machines/retry/backoff.ts';
import type { Action } from '../parse/actions.ts';
import { overloadDefaults } from './overload-defaults.ts';
import { findAction } from './participants.ts';

type Waits = Extract<Backoff, { kind: 'fixed' | 'exponential' }>;

/** The waits between a client's tries. @param usual if it says neither `wait` nor `back off`. */
export function backoffOf(actions: readonly Action[], usual = overloadDefaults.backoff as Waits): Waits {
  const [fixed, growing] = [findAction(actions, 'wait'), findAction(actions, 'backOff')];
  const jitter = findAction(actions, 'jitter') && ({ jitter: 'full', floorMs: 0 } as const);
  if (fixed) return { kind: 'fixed', baseMs: fixed.ms, ...jitter };
  if (!growing) return { ...usual, ...jitter };
  const { ms: baseMs, capMs = Math.max(baseMs, overloadDefaults.backoffCapMs) } = growing;
  return { kind: 'exponential', baseMs, factor: 2, windowCapMs: capMs, ...jitter };
}
