import type { TextRun } from '../../authoring/language/run.ts';

export interface HostedRun extends TextRun {
  /** When the service closed, if requests were still open. */
  cutOffMs?: number | undefined;
}

/** The test that a service belongs to. */
export interface ServiceHost {
  /** Verdicts and figures count their times from this one, in milliseconds since 1970. */
  startedAtMs: number;
  /** Gets the run behind each verdict. */
  onJudged(played: HostedRun): void;
}
