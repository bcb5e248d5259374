/** What a test's report and a trial tell each other. It is all JSON, since the trial may be in another process. */

export interface TestContext {
  /** Zero on the test's clock, in milliseconds since 1970. */
  startedAtMs: number;
}

export interface TrialReport {
  svg?: string | undefined;
  html?: string | undefined;
}
