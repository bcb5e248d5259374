import { isRandom } from '../../../core/machines/retry/backoff.ts';
import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import type { ChooseCode } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing } from '../../kit/code/listing.ts';
import { budgeted, doubling, fixed, jittered, once } from './printed.ts';

export const code: ChooseCode = ({ own }) => {
  const policy = inputOf(own, 'retry');
  if (!policy) return undefined;
  const { totalCalls, tryTimeoutMs, backoff } = policy;
  if (totalCalls === 1) return listing('retry', once);
  const unbudgeted = isRandom(backoff) ? jittered : backoff.kind === 'fixed' ? fixed : doubling;
  return listing('retry', inputOf(own, 'retryBudget') ? budgeted : unbudgeted, {
    call: { literals: [tryTimeoutMs!] },
    limit: { literals: [totalCalls] },
  });
};
