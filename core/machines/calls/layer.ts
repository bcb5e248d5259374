/**
 * The protocol between the layers of a stack: a call goes down, and its outcome comes back up.
 *
 *     caller ──call──▶ gate ──call──▶ retry ──call──▶ breaker ──call──▶ endpoint
 *            ◀─settled─     ◀─settled─      ◀─settled─        ◀─settled─
 *
 * Retry, breaker, bulkhead, timeout, hedge and cache all use only this protocol, so they stack in any order.
 */

import type { Post } from '../plan.ts';

/** A layer that makes calls needs its own address, where it receives their outcomes. */
export interface Addressed {
  name: string;
}

/** Begins a call. The caller receives `settled` exactly once, unless it cancels. */
export interface Call {
  type: 'call';
  /** A unique ID, such as `ana#3`. The attempts that a machine makes for it are `ana#3.1`, `ana#3.2` and so on. */
  call: string;
  /** The sender, which receives the outcome. A machine that passes a call on puts its own `name` here. */
  from: string;
  /** The time left until the caller's deadline. A machine passes on whatever remains. */
  leftMs?: number;
  /** Whether the call is safe to repeat. */
  idempotent?: boolean;
  /** The idempotency key, which is the same for all attempts at one operation. */
  key?: string;
  /** The number of the attempt, from 1. A machine that makes several attempts sets it. */
  attempt?: number;
  /** The request's content, for machines that compare or store it. */
  payload?: string;
}

/** Says that the caller has stopped waiting. The call may still take effect, but its outcome isn't reported. */
export interface Cancel {
  type: 'cancel';
  call: string;
  /**
   * True if a timeout ended the call, which a breaker then counts as a failure. Other cancellations say nothing about
   * the service.
   */
  timedOut?: boolean;
}

/**
 * A call has a connection, so from now on it may take effect. This goes directly to the layers that wait for it, which
 * recognise `ana#3.2` as an attempt at `ana#3`.
 */
export interface Connected {
  type: 'connected';
  call: string;
}

/** Whether a call is another, or was made for it by a policy below. */
export function isMadeFor(call: string, other: string): boolean {
  return call === other || call.startsWith(`${other}.`);
}

/** Changes a running policy. Settings that it doesn't name are unchanged. */
export type Reconfigured<Settings> = { type: 'reconfigured' } & Partial<Settings>;

/** Answers a call. */
export interface Settled {
  type: 'settled';
  call: string;
  /** The `from` of the call. */
  to: string;
  outcome: Outcome;
}

export type LayerMessage = Call | Cancel | Settled;

export type Asking = Pick<Call, 'call' | 'from'>;

/** @returns the event that reports a call's outcome to its caller. */
export function settled({ call, from }: Asking, outcome: Outcome): Settled {
  return { type: 'settled', call, to: from, outcome };
}

/** Rejects a call, which definitely didn't happen. */
export function turnedAway(asked: Asking, error: string): Settled {
  return settled(asked, failure(error, true));
}

/** The result in a {@link Settled} event. A failure has the fields of an {@link ErrorMeaning}. */
export type Outcome = Success | Failure;

export interface Success {
  type: 'succeeded';
  value?: string;
}

export interface Failure {
  type: 'failed';
  /** The class of the error, such as `timeout`, `refused` or `invalid`. */
  error: string;
  /** True if the call certainly had no effect, and false if it may have had one. */
  definite: boolean;
  /** The delay that the service asks for before the next attempt. */
  retryAfterMs?: number;
  /** Of a simulated HTTP error. */
  status?: number;
}

/** The HTTP status of a failure that names none. */
export const unavailableStatus = 503;

export function success(value?: string): Success {
  return value === undefined ? { type: 'succeeded' } : { type: 'succeeded', value };
}

export function failure(error: string, definite: boolean): Failure {
  return { type: 'failed', error, definite };
}

/** A call as a policy passes it down: with `waitedMs` taken off its deadline, and without the fields that its delivery added. */
export function forwardedCall(asked: Call, from: string, waitedMs = 0): Call {
  const copy = copyOf(asked, from, true);
  if (asked.leftMs !== undefined) copy.leftMs = Math.max(0, asked.leftMs - waitedMs);
  return copy;
}

/**
 * Like `forwardedCall`, for a policy that sets the deadline itself.
 *
 * @param leftMs Infinity for no deadline.
 * @param attempt makes the result an attempt at the call.
 */
export function limitedCall(
  asked: Call,
  from: string,
  leftMs: number,
  attempt?: { id: string; attempt: number },
): Call {
  const copy = copyOf(asked, from, false);
  if (attempt) {
    copy.call = attempt.id;
    copy.attempt = attempt.attempt;
  }
  if (leftMs < Infinity) copy.leftMs = leftMs;
  return copy;
}

/** Copies field by field, because object rest is slow and this runs for every call. */
function copyOf(asked: Call, from: string, keepsDeadline: boolean): Call {
  const copy: Record<string, unknown> = {};
  for (const field in asked)
    if (field !== 'nowMs' && field !== 'stalledMs' && field !== 'to' && (keepsDeadline || field !== 'leftMs'))
      copy[field] = asked[field as keyof Call];
  copy['from'] = from;
  return copy as unknown as Call;
}

export type EndpointAnswer =
  | { type: 'answered'; call: string; value?: string }
  | { type: 'throttled'; call: string; retryAfterMs: number }
  /** `definite` is true by default. */
  | { type: 'refused'; call: string; error?: string; definite?: boolean; retryAfterMs?: number; status?: number };

export function fromEndpointAnswer(answer: EndpointAnswer): Outcome {
  switch (answer.type) {
    case 'throttled':
      return { type: 'failed', error: 'throttled', definite: true, retryAfterMs: answer.retryAfterMs };
    case 'refused': {
      const { error = 'refused', definite = true, retryAfterMs, status } = answer;
      return {
        type: 'failed',
        error,
        definite,
        ...(retryAfterMs !== undefined && { retryAfterMs }),
        ...(status && { status }),
      };
    }
    case 'answered':
      return success(answer.value);
  }
}

/** The inverse of `fromEndpointAnswer`. */
export function toEndpointAnswer(call: string, outcome: Outcome): EndpointAnswer {
  const { type, ...found } = outcome;
  return { type: type === 'succeeded' ? 'answered' : 'refused', call, ...found };
}

export interface ConnectAsked {
  type: 'connect';
  call: string;
  from: string;
}

/** A listening endpoint accepts at once, because its kernel does so however busy the application is. */
export function accepted({ call, from }: ConnectAsked): Post<Connected> {
  return { type: 'post', to: from, message: { type: 'connected', call } };
}
