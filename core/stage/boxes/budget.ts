import type { Track } from '../../frame/stage/track.ts';
import { applyToBudget, openingBalance, type RetryBudget, tokensLeft } from '../../machines/retry/budget.ts';
import type { Feed } from '../../trace/feed.ts';
import { numberOf } from '../../trace/fields.ts';
import { type Cast, type Member, membersOf } from '../cast.ts';
import { emits } from '../code/listing.ts';
import { trackOf } from '../fold.ts';

/** How many retries the budget under a retry affords. Limitation: only a budget that calls earn is followed. */
export function tokensOf(feed: Feed, cast: Cast, retry: Member): Track<number> | undefined {
  const below = cast.actors[retry.address]?.wires?.['call']?.[0];
  if (below === undefined || cast.actors[below]?.machine.id !== 'retryBudget') return undefined;
  const { input, steps } = membersOf(feed, cast).find(({ address }) => address === below)!;
  const { budget } = input as { budget: RetryBudget };
  if (budget.perRequest === 0) return undefined;
  let balance = openingBalance(budget);
  return trackOf(feed, steps, (step) => {
    const entry = (numberOf(step.event, 'attempt') ?? 1) > 1 ? 'retry' : 'request';
    if (step.from === null) balance = openingBalance(budget);
    if (emits(step, 'call')) balance = applyToBudget(budget, balance, entry, step.atMs);
    return tokensLeft(budget, balance, step.atMs) / budget.perRetry;
  });
}
