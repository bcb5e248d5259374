import type { RetryPolicy } from '../../machines/retry/policy.ts';
import { actionOf, type Participant } from './setup.ts';

/** How often somebody tries, and how long they wait in between, if that is said. */
export function triesOf(
  actions: Participant['actions'],
): Pick<RetryPolicy, 'totalCalls'> & Partial<Pick<RetryPolicy, 'backoff'>> {
  const waits = actionOf(actions, 'wait');
  const totalCalls = actionOf(actions, 'try')?.times ?? 1;
  return { totalCalls, ...(waits && { backoff: { kind: 'fixed', baseMs: waits.ms } }) };
}
