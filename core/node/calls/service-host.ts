import type { IncomingMessage, ServerResponse } from 'node:http';
import type { TextRun } from '../../authoring/language/run.ts';

export interface HostedRun extends TextRun {
  /** When the service closed, if requests were still open. */
  cutOffMs?: number | undefined;
}

/** The test that a service belongs to. */
export interface ServiceHost {
  /** Verdicts and figures count their times from this one, in milliseconds since 1970. */
  startedAtMs: number;
  /** The service handles a request only when this has resolved, so that the caller can't release its lock before it is judged. */
  onRequest(request: IncomingMessage, response: ServerResponse): Promise<void> | undefined;
  /** Told whether the port is open, whenever a fault may have changed that. */
  onPort(isOpen: boolean): void;
  /** Gets the run behind each verdict. */
  onJudged(played: HostedRun): void;
}
