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

/** A request that has just reached the test's service. */
export interface ServiceCall {
  method: string;
  /** Without its query. */
  path: string;
  /** The ZooKeeper client that the header `Zootrope-Client` names. */
  client?: string | undefined;
  /** The process that sent it, if that is known. */
  pid?: number | undefined;
  /** Whether that process is the test's own, in which any number of clients may live. */
  isFromTest?: boolean | undefined;
}

/** What keeps a check from seeing the requests that the app would send next. */
export interface ServiceState {
  /** The oldest request that has no answer yet, as in `POST /charges`, and its number among all requests. */
  unanswered?: { text: string; number: number } | undefined;
  requestCount: number;
  /** Whether a fault has closed the service's port. */
  isDown: boolean;
}

/** Who has sent a request, as the ensemble knew it at that moment. */
export interface CallSender {
  name: string;
  /** The locks that it held. */
  locks: string[];
}

export interface RequestEvent {
  atMs: number;
  /** The id of the request that it belongs to. */
  request: string;
  kind: 'request' | 'reply' | 'note';
  /** A sentence without its full stop. */
  text: string;
  /** The words on its arrow or in its note. */
  label: string;
  /** The name of the request's sender. A note without one is the service's. */
  caller?: string | undefined;
  isLost: boolean;
  isHarm: boolean;
}

/** Both are absent if nothing happened. */
export interface TrialReport {
  svg?: string | undefined;
  html?: string | undefined;
}

export interface LockHolding {
  who: string;
  session: string;
  lock: string;
  kind: 'lock' | 'semaphore';
  /** Not above zero if it began before the test. */
  fromMs: number;
  toMs?: number | undefined;
  /** How it was lost, unless its holder gave it up: `its session expires`. */
  loss?: string | undefined;
}

/** What happened in ZooKeeper, for the service's story. */
export interface TrialHistory {
  holdings: LockHolding[];
  /** The faults, and other events that the holdings don't show. */
  notes: { atMs: number; text: string }[];
}
