/**
 * A retry budget as a value. Calls or successes earn tokens, and retries or failures spend them, so retries stay a
 * bounded share of the traffic. Tokens are integers, because fractions wouldn't add up exactly.
 *
 * Sources: Finagle, RetryBudget; gRPC proposal A6, "Throttling Retry Attempts and Hedged RPCs"; Beyer et al., Site Reliability
 * Engineering, ch. 21; AWS SDKs and Tools Reference Guide, "Retry behavior".
 */

export interface RetryBudget {
  /** The initial tokens. With a window, a reserve on top of what the window holds. */
  reserve: number;
  /** The maximum balance. Infinity if only the window bounds it. */
  most: number;
  /** Earned by every call that isn't a retry. */
  perRequest: number;
  perSuccess: number;
  perFailure: number;
  perRetry: number;
  /** Replaces `perRetry` when the previous attempt failed with one of these errors. */
  perRetryAfter?: Readonly<Record<string, number>>;
  /** A retry that succeeds brings back what it cost, and not `perSuccess`. */
  refunds?: boolean;
  /** The balance that must remain after a retry. */
  keeps: number;
  /** Deposits and withdrawals expire after this long. Never if absent. */
  windowMs?: number;
}

export interface Balance {
  tokens: number;
  /** With a window: the net change in each tenth of it, oldest first. */
  slices: readonly { slice: number; change: number }[];
}

export type BudgetEvent = 'request' | 'success' | 'retrySuccess' | 'failure' | 'retry';

/** How finely a window forgets. */
const slicesPerWindow = 10;

/** Finagle's: a fifth of the requests of the last ten seconds may be retried, and ten a second besides. */
export function finagleBudget({ ttlMs = 10_000, minRetriesPerSec = 10, percentCanRetry = 0.2 } = {}): RetryBudget {
  const perRequest = percentCanRetry === 0 ? 0 : 1000;
  const perRetry = percentCanRetry === 0 ? 1 : Math.floor(1000 / percentCanRetry);
  const reserve = minRetriesPerSec * Math.floor(ttlMs / 1000) * perRetry;
  return { ...nothing, reserve, most: Infinity, perRequest, perRetry, windowMs: ttlMs };
}

/** gRPC's retryThrottling: no retries while failures have taken the tokens down to half. In thousandths, as its core counts. */
export function grpcThrottling({ maxTokens = 10, tokenRatio = 0.1 } = {}): RetryBudget {
  const most = maxTokens * 1000;
  const perSuccess = Math.floor(tokenRatio * 1000);
  return { ...nothing, reserve: most, most, perSuccess, perFailure: 1000, keeps: Math.floor(most / 2) + 1 };
}

/**
 * The retry quota of the AWS SDKs' standard mode: `RetryQuota` of botocore 1.43. A retry costs 5 of 500 tokens, one after a
 * timeout 10; its success brings them back, and any other success brings one.
 */
export function awsRetryQuota({ capacity = 500, retryCost = 5, timeoutCost = 10, increment = 1 } = {}): RetryBudget {
  return {
    ...nothing,
    reserve: capacity,
    most: capacity,
    perSuccess: increment,
    refunds: true,
    perRetry: retryCost,
    perRetryAfter: { timeout: timeoutCost },
  };
}

/** The same with AWS_NEW_RETRIES_2026: 14 tokens, and 5 where the server throttles. */
export function awsRetryQuota2026({ capacity = 500, retryCost = 14, throttlingCost = 5 } = {}): RetryBudget {
  return { ...awsRetryQuota({ capacity, retryCost }), perRetryAfter: { throttled: throttlingCost } };
}

/** A client's retries stay below a tenth of its requests: the SRE book's, over two minutes. */
export function ratioBudget({ ratio = 0.1, windowMs = 120_000 } = {}): RetryBudget {
  return { ...nothing, most: Infinity, perRequest: 1000, perRetry: Math.ceil(1000 / ratio), windowMs };
}

const nothing: RetryBudget = {
  reserve: 0,
  most: 0,
  perRequest: 0,
  perSuccess: 0,
  perFailure: 0,
  perRetry: 0,
  keeps: 0,
};

export function openingBalance({ reserve }: RetryBudget): Balance {
  return { tokens: reserve, slices: [] };
}

/** @param error that of the previous attempt. */
export function retryCost({ perRetry, perRetryAfter = {} }: RetryBudget, error: string | undefined): number {
  return error !== undefined && Object.hasOwn(perRetryAfter, error) ? perRetryAfter[error]! : perRetry;
}

/**
 * @param cost of the retry, where it is one.
 * @returns the balance after something has happened.
 */
export function applyToBudget(
  budget: RetryBudget,
  balance: Balance,
  entry: BudgetEvent,
  nowMs: number,
  cost = budget.perRetry,
): Balance {
  const change = changeOf(budget, entry, cost);
  if (budget.windowMs === undefined)
    return { tokens: Math.max(0, Math.min(budget.most, balance.tokens + change)), slices: [] };
  const slice = sliceOf(budget.windowMs, nowMs);
  const kept = balance.slices.filter((other) => other.slice > slice - slicesPerWindow);
  const latest = kept.at(-1);
  if (latest?.slice !== slice) return { ...balance, slices: [...kept, { slice, change }] };
  return { ...balance, slices: [...kept.slice(0, -1), { slice, change: latest.change + change }] };
}

/** Never negative, even if deposits have expired before the retries that they paid for. */
export function tokensLeft({ windowMs, most }: RetryBudget, { tokens, slices }: Balance, nowMs: number): number {
  if (windowMs === undefined) return tokens;
  const oldest = sliceOf(windowMs, nowMs) - slicesPerWindow;
  const held = slices.reduce((sum, { slice, change }) => (slice > oldest ? sum + change : sum), tokens);
  return Math.max(0, Math.min(most, held));
}

export function affordsRetry(budget: RetryBudget, balance: Balance, nowMs: number, cost = budget.perRetry): boolean {
  return tokensLeft(budget, balance, nowMs) - cost >= budget.keeps;
}

function changeOf(budget: RetryBudget, entry: BudgetEvent, cost: number): number {
  switch (entry) {
    case 'request':
      return budget.perRequest;
    case 'success':
      return budget.perSuccess;
    case 'retrySuccess':
      return budget.refunds ? cost : budget.perSuccess;
    case 'failure':
      return -budget.perFailure;
    case 'retry':
      return -cost;
  }
}

function sliceOf(windowMs: number, nowMs: number): number {
  return Math.floor((nowMs * slicesPerWindow) / windowMs);
}
