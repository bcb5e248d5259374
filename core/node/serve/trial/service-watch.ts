import type { Gap } from '../../../text/verdict.ts';
import type { Exposure } from './exposure.ts';
import type { ServiceState } from './test-context.ts';

/** Follows what may keep the app's next request from reaching the check. */
export function serviceWatch(exposure: Exposure) {
  let state: ServiceState = { isDown: false, requestCount: 0 };
  /** How many requests had come when a client had last lost the lock and not yet got it back. */
  let exposedCount = 0;
  const isExposed = (): boolean => exposure.losses.some(({ isRegained }) => !isRegained);
  let lossCount = 0;
  let wasDownAfterLoss = false;
  const isDownAfterLoss = (): boolean => state.isDown && exposure.losses.length > 0;
  return {
    onChange(next: ServiceState): void {
      wasDownAfterLoss ||= isDownAfterLoss();
      if (exposure.losses.length > lossCount) exposedCount = state.requestCount;
      if (isExposed()) exposedCount = next.requestCount;
      lossCount = exposure.losses.length;
      state = next;
      exposure.onActivity();
    },
    /**
     * Only a client that has lost its lock has a reason to send a request without it later. Busy workers always have a request under
     * way, so one that came after every such client had taken the lock again hides nothing.
     */
    gap(): Gap | undefined {
      const { unanswered } = state;
      const hasNewLoss = exposure.losses.length > lossCount;
      if (unanswered && (hasNewLoss || isExposed() || unanswered.number <= exposedCount))
        return {
          code: 'ended-early',
          says: `The run ended while ${unanswered.text} had no answer, so the check didn't see what the app does next.`,
          advice: 'Wait for the app to finish, or until the client that lost the lock has taken it again.',
        };
      if (!wasDownAfterLoss && !isDownAfterLoss()) return undefined;
      return {
        code: 'unobserved',
        says: "The service was down after the lock was lost, and the check can't see the requests that it refused.",
        advice: 'Use "fails 100 % of calls" instead of "kill".',
      };
    },
  };
}
