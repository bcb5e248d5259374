/**
 * What a test's report and a trial tell each other. It is all JSON, since the trial may be in another process.
 * Times are on the test's clock.
 */

export interface TestContext {
  /** Zero on the test's clock, in milliseconds since 1970. */
  startedAtMs: number;
  /** Why the test failed, unless the trial's own verdict failed it. */
  failure?: string | undefined;
  /** What the test's service did meanwhile, in order. */
  service?: { name: string; events: RequestEvent[] } | undefined;
}

export interface RequestEvent {
  atMs: number;
  /** Follows the service's name: `gets POST /charges`. */
  text: string;
  /** The id of the request that it belongs to. */
  request: string;
  isHarm: boolean;
}

export interface TrialReport {
  /** Like `html`, absent if nothing happened. */
  svg?: string | undefined;
  html?: string | undefined;
  /** The faults and lost locks, for the service's pictures. */
  notes: { atMs: number; text: string }[];
}
