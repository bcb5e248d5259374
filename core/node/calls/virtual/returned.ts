/** What the code under test returns. */
import { inspect } from 'node:util';
import { isErrorResponse, responseOf, statusOf } from '../../wire/http-response.ts';
import type { SuccessBody } from '../http-answer.ts';

interface Received {
  /** What the service has had for any request. */
  bodies: readonly SuccessBody[];
  /** Every status that the service has sent, to any call. */
  statuses: ReadonlySet<number | undefined>;
  /** What this call got last; undefined if it made no request, or its connection failed. */
  lastStatus: number | undefined;
}

/** @returns the failure that a result stands for, if any. */
export function returnedFailure(result: unknown, received: Received): string | undefined {
  const response = responseOf(result);
  if (isErrorResponse(response)) return 'Response.error()';
  const status = statusOf(result) ?? 0;
  // Code may handle a 404, and say so in a result of its own.
  const isPassedOn = status >= 400 && received.statuses.has(status) && response.headers !== undefined;
  const isError = status === 429 || (status >= 500 && status < 600) || isPassedOn;
  return isError && !isData(result, status, received) ? `status ${status}` : undefined;
}

/** Whether the status comes from the body of a success: the call's own, or an earlier one that was cached whole. */
function isData(result: unknown, status: number, { bodies, statuses, lastStatus }: Received): boolean {
  if (result instanceof Response || lastStatus === status) return false;
  const answers = [...new Set(bodies.map(({ json }) => json?.()))];
  // Under Jest, the two have different prototypes, so they are never strictly equal.
  if (lastStatus !== 200) return statuses.has(200) && answers.some((answer) => inspect(result) === inspect(answer));
  const streams = [...new Set(bodies.map(({ chunks }) => chunks))].map((chunks) => chunks?.join(''));
  return new RegExp(`\\b${status}\\b`).test(`${JSON.stringify(answers)} ${streams.join(' ')}`);
}
