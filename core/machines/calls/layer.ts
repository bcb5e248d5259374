/**
 * What passes between a policy and what lies beneath it: a call goes down, how it ended comes back up.
 *
 *     caller ──call──▶ gate ──call──▶ retry ──call──▶ breaker ──call──▶ endpoint
 *            ◀─settled─     ◀─settled─      ◀─settled─        ◀─settled─
 *
 * Retry, breaker, bulkhead, timeout, hedge and cache all speak this and nothing else, so that they stack in any order.
 */

/** Who makes calls has to know its own address: there it hears how they ended. */
export interface Addressed {
  name: string;
}

/** Make this call. The caller hears `settled` exactly once, unless it took the call back. */
export interface Call {
  type: 'call';
  /** Its name in the run: `ana#3`. What a policy makes of it has a name of its own: `ana#3.1`, `ana#3.2`. */
  call: string;
  /** The address that hears how it ended. */
  from: string;
  /** The time left until the caller's deadline, if it has one. A policy passes on whatever remains. */
  leftMs?: number;
  /** Whether doing it twice is as good as doing it once. */
  idempotent?: boolean;
  /** Identifies the caller's intent: the same for all attempts at one operation. */
  key?: string;
  /** Which of several calls for the same purpose this is, from 1: said by those who make more than one of them. */
  attempt?: number;
  /** What is asked for, for those who compare or store it. */
  payload?: string;
}

/** The caller does not wait any more. What is under way may still take effect; nothing is heard of it. */
export interface Cancel {
  type: 'cancel';
  call: string;
}

/**
 * There is a connection for a call: from now on it may happen. Said past all policies in between, to those who wait for it;
 * `ana#3.2` is a call for `ana#3`, so that the caller of `ana#3` knows it for its own.
 */
export interface Connected {
  type: 'connected';
  call: string;
}

/** Whether a call is another, or was made for it by a policy below. */
export function isMadeFor(call: string, other: string): boolean {
  return call === other || call.startsWith(`${other}.`);
}

/** A policy is changed while it runs: from now on these settings hold; those it does not name stay as they are. */
export type Reconfigured<Settings> = { type: 'reconfigured' } & Partial<Settings>;

/** A call has ended: to its caller. */
export interface Settled {
  type: 'settled';
  call: string;
  /** The address that made the call. */
  to: string;
  outcome: Outcome;
}

/** What has to be known of a call to answer it. */
export type Asking = Pick<Call, 'call' | 'from'>;

/** @returns the event that reports a call's outcome to its caller. */
export function settled({ call, from }: Asking, outcome: Outcome): Settled {
  return { type: 'settled', call, to: from, outcome };
}

/** The same of a call that certainly did not happen. */
export function turnedAway(asked: Asking, error: string): Settled {
  return settled(asked, { type: 'failed', error, definite: true });
}

export type Outcome = Success | Failure;

export interface Success {
  type: 'succeeded';
  value?: string;
}

export interface Failure {
  type: 'failed';
  /** In one word: `timeout`, `throttled`, `refused`, `reset`, `rejected` (by a breaker), `full`, `shed`, `cancelled`. */
  error: string;
  /** True: it certainly did not happen. False: it may have. */
  definite: boolean;
  /** What the server said: not before this long from now. */
  retryAfterMs?: number;
}

/**
 * The same call as a policy makes it below: with what is left of its time after `waitedMs`, and without the fields that were
 * only about how it got here (when it arrived, and which of several recipients it was for).
 */
export function forwardedCall(asked: Call, from: string, waitedMs = 0): Call {
  const { nowMs: _, to: __, ...call } = asked as Call & { nowMs?: number; to?: string };
  if (call.leftMs === undefined) return { ...call, from };
  return { ...call, from, leftMs: Math.max(0, call.leftMs - waitedMs) };
}

export type EndpointAnswer =
  | { type: 'answered'; call: string; value?: string }
  | { type: 'throttled'; call: string; retryAfterMs: number }
  /** It certainly did not happen, unless it says otherwise. */
  | { type: 'refused'; call: string; error?: string; definite?: boolean; retryAfterMs?: number };

export function fromEndpointAnswer(answer: EndpointAnswer): Outcome {
  switch (answer.type) {
    case 'throttled':
      return { type: 'failed', error: 'throttled', definite: true, retryAfterMs: answer.retryAfterMs };
    case 'refused': {
      const { error = 'refused', definite = true, retryAfterMs } = answer;
      return { type: 'failed', error, definite, ...(retryAfterMs !== undefined && { retryAfterMs }) };
    }
    case 'answered':
      return { type: 'succeeded', ...(answer.value !== undefined && { value: answer.value }) };
  }
}

/** The same the other way round: what an endpoint posts back when a call has ended like this. */
export function toEndpointAnswer(call: string, outcome: Outcome): EndpointAnswer {
  const { type, ...found } = outcome;
  return { type: type === 'succeeded' ? 'answered' : 'refused', call, ...found };
}

/** Somebody asks for a connection, to make a call over it. */
export interface ConnectAsked {
  type: 'connect';
  call: string;
  from: string;
}

export interface Accepted {
  type: 'post';
  to: string;
  message: { type: 'connected'; call: string };
}

/** What an endpoint that listens posts back: at once, since its kernel does so whether or not the application has time. */
export function accepted({ call, from }: ConnectAsked): Accepted {
  return { type: 'post', to: from, message: { type: 'connected', call } };
}
