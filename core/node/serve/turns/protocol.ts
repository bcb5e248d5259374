/**
 * What `zootrope/playwright` and `zootrope serve --control` say to each other. It is private to one version of the package.
 *
 *   POST /turns           answers with its headers at once, and with a `TurnGrant` on one line when the turn begins
 *   POST /turns/ID/CALL   takes the argument of one of the `TurnCalls` as `{ value }`, and returns its result in the same form
 *   GET /state?run=NAME   names the run's folder (run-folder.ts). Playwright sends it to learn whether the server is up
 *
 * A turn lasts as long as the first connection, so it ends even if its worker is killed.
 */
import type {
  CallSender,
  ServiceCall,
  ServiceState,
  TestContext,
  TrialHistory,
  TrialReport,
} from '../trial/test-context.ts';
import type { TrialReview } from '../trial/trial-verdict.ts';

export const turnsPath = '/turns';
export const runPath = '/state?run=';
export const versionHeader = 'zootrope-version';
/** The server's `SharedSettings`, as JSON. */
export const settingsHeader = 'zootrope-settings';

/** The options of `zooConfig` that a server gets when it starts. Each test brings its own checks and service. */
export interface SharedSettings {
  servers: number;
  tickTimeMs: number;
  /** That of the first server. */
  port: number;
}

export interface TurnGrant {
  id: string;
  connectString: string;
  /** The clients that did not come back after the previous turn's faults. */
  missing: string[];
}

export interface TurnCalls {
  /** Starts to judge. */
  open(checks: readonly string[]): void;
  /** @returns the number that `heal` takes. */
  fault(text: string): Promise<number>;
  heal(fault: number): Promise<void>;
  called(call: ServiceCall): Promise<CallSender | undefined>;
  serviceChanged(state: ServiceState): Promise<void>;
  close(): Promise<void>;
  review(): Promise<TrialReview>;
  history(startedAtMs: number): Promise<TrialHistory>;
  draw(context: TestContext): Promise<TrialReport>;
  /** Says that the test has passed, and so its worker lives on. */
  passed(): void;
}
