/** `zootrope/testing`: faults and verdicts inside a test's own process. */
export { startEnsemble } from './serve/start-ensemble.ts';
export type { TestEnsemble } from './serve/start-ensemble.ts';
export type { TestEnsembleOptions } from './serve/ensemble-options.ts';
export type { ClaimStatus, FaultStatus, TestFault, TestVerdict } from './serve/trial/outcome.ts';
export { tryCalls } from './calls/try-calls.ts';
export type { CallsResult } from './calls/result.ts';
export type { TryCallsOptions } from './calls/virtual/options.ts';
export { startService } from './calls/start-service.ts';
export type { TestService, TestServiceOptions } from './calls/service/test-service.ts';
export type { ListedRequest, RequestList, ServiceRequest } from './calls/request-log.ts';
