import type { TestFault } from '../../serve/trial/outcome.ts';
import type { RequestList } from '../request-log.ts';
import type { CallsResult } from '../result.ts';
import type { TryCallsOptions } from '../virtual/options.ts';

/** The options of {@link startService}. */
export interface TestServiceOptions extends Pick<TryCallsOptions, 'seed' | 'answer' | 'chunks' | 'lostAs'> {
  /** The port on 127.0.0.1. By default, the service takes a free one. */
  port?: number;
}

/** A running service. {@link startService} resolves to one, and Playwright's `zooService` is one. */
export interface TestService extends AsyncDisposable, RequestList {
  /** The address for your client. A request with any method and path is a call to the service. */
  readonly url: string;
  /**
   * Injects or schedules faults, and rejects if one is invalid. A fault without a duration lasts until you heal it, but
   * `fails the next 2 calls` can't be healed once it has begun. A limit, such as `serves 2 calls at a time`, must come
   * before the first request, and lasts as long as the service. After a kill, `heal()` resolves when the port is open
   * again, and rejects if another program has taken it.
   *
   * @see docs/test/http-faults.md
   */
  fault(text: string): Promise<TestFault>;
  /** Judges the requests so far, including those that the service is still working on. */
  verdict(): Promise<CallsResult>;
  /** Makes a self-contained HTML page that steps through the run so far. */
  figure(): Promise<string>;
  /** Closes the port and its connections. `await using` calls it for you. `verdict` and `figure` still work afterwards. */
  close(): Promise<void>;
}
