import { httpStatusOf } from '../../facts/requests.ts';
import type { Outcome } from '../../machines/calls/layer.ts';

interface HttpAnswer {
  status: number;
  headers: Record<string, string>;
  body: string;
}

export const idempotencyKeyOf = (header: (name: string) => string | undefined): string | undefined =>
  header('idempotency-key') ?? header('x-idempotency-key') ?? header('paypal-request-id');

/** A parser of server-sent events takes our JSON for an empty stream, so its call would succeed with nothing. */
export const asksForStream = (url: string, accept: string | undefined, body: string): boolean =>
  /[?&]alt=sse\b/.test(url) || accept === 'text/event-stream' || /"stream"\s*:\s*true/.test(body);

export const noStreams = 'asks for a stream, and the service answers only with JSON; turn streaming off for this test';

/** @param answer the body of a success, as JSON. By default it has only an `id`, such as that of the charge. */
export function httpAnswer(outcome: Outcome, answer?: unknown): HttpAnswer {
  const status = httpStatusOf(outcome);
  const headers: HttpAnswer['headers'] = { 'content-type': 'application/json' };
  if (outcome.type === 'succeeded')
    return { status, headers, body: JSON.stringify(answer === undefined ? { id: outcome.value ?? 'ok' } : answer) };
  if (outcome.retryAfterMs) headers['retry-after'] = String(Math.ceil(outcome.retryAfterMs / 1000));
  const message = status === 429 ? 'Too many requests' : 'Service unavailable';
  return { status, headers, body: JSON.stringify({ error: { message } }) };
}
