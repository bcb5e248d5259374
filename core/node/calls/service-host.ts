import type { IncomingMessage, ServerResponse } from 'node:http';
import type { SeenRun } from '../../authoring/language/own-code/seen-steps.ts';
import type { Gap } from '../../text/verdict.ts';
import type { CallsResult } from './result.ts';
import type { TestService } from './service/test-service.ts';

/** What decides whether a service fails a test, or the command that serves it. */
export interface ServiceReview {
  result: CallsResult;
  /** What the run left untested. Without an `expect`, only faults that missed and possible harm count. */
  gaps: Gap[];
  /** Whether the text expects something that takes a request, unlike `expect at most 1 charge`. */
  needsRequest: boolean;
}

/** A service, with what its fixture needs beyond its public methods. */
export interface OpenService {
  service: TestService;
  review: () => Promise<ServiceReview>;
  /** Call it before teardown closes any connection, which would look as if its caller had given up. */
  onTestEnd: () => Promise<void>;
}

/** Who has opened a service. */
export interface ServiceUse {
  host?: ServiceHost;
  /** False if every caller is in another process. */
  hasLocalCallers?: boolean;
}

/** The test that a service belongs to. */
export interface ServiceHost {
  /** Verdicts and figures count their times from this one, in milliseconds since 1970. */
  startedAtMs: number;
  /** The service handles a request only when this has resolved, so that the caller can't release its lock before it is judged. */
  onRequest(request: IncomingMessage, response: ServerResponse): Promise<void> | undefined;
  /** Told whether the port is open, whenever a fault may have changed that. */
  onPort(isOpen: boolean): void;
  /** Tells the id that a request has got in the run. */
  onAdmitted(request: IncomingMessage, id: string): void;
  /** Gets the run behind each verdict. */
  onJudged(played: SeenRun): void;
}
