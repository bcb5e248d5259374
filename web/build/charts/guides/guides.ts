import { breakerGuide } from './breaker.ts';
import type { Guide } from './guide.ts';
import { lockGuide } from './lock.ts';
import { retryGuide } from './retry.ts';
import { sessionGuide } from './session.ts';

/** By machine id. */
export const guides: Readonly<Record<string, Guide>> = {
  session: sessionGuide,
  lock: lockGuide,
  retry: retryGuide,
  breaker: breakerGuide,
};
