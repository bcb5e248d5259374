/** `zootrope/machines`: the lessons' machines for XState, and as policies around an async function. See docs/api/machines.md. */

export {
  adaptiveLimit,
  bulkhead,
  circuitBreaker,
  hedge,
  rateLimit,
  retry,
  retryBudget,
  timeout,
  type BreakerState,
  type CircuitBreaker,
  type Policy,
  type StackOptions,
} from './policies.ts';
export { withBreaker, withRetry, type WorkArgs } from './invoked.ts';
export { progressOf } from './progress.ts';
export { http } from './http.ts';
export { PolicyError } from './policy-error.ts';
export type { ErrorMeaning } from './error-meaning.ts';
export { withContext, type CallContext } from './call-context.ts';
export type { CallOptions } from './work.ts';
export type { MoreSignatures } from './wrapper-types.ts';
export type { StateChange } from './machine-pool.ts';

export { aimd, gradient2, vegas } from '../../machines/limit/adaptive-limit-rules.ts';
export {
  awsRetryQuota,
  awsRetryQuota2026,
  breakerCorrected,
  cockatielConsecutive,
  cockatielCount,
  cockatielSampling,
  finagleBudget,
  grpcThrottling,
  opossum,
  ratioBudget,
  resilience4j,
  retryCorrected,
} from './presets.ts';
export type { BreakerRules } from '../../machines/breaker/rules.ts';
export type { RetryPolicy } from '../../machines/retry/policy.ts';

export {
  adaptiveLimitMachine,
  breakerMachine,
  bulkheadMachine,
  callTimeoutMachine,
  hedgeMachine,
  limiterPolicyMachine,
  lockMachine,
  retryBudgetMachine,
  retryMachine,
  sessionMachine,
} from './exported-machines.ts';
export { withClock } from './standalone.ts';
export type { ClockOptions } from './actor-runtime.ts';
export type { Call, Cancel, Outcome, Settled } from '../../machines/calls/layer.ts';
