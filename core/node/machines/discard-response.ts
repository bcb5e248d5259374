/** Frees the body of an HTTP response that nobody will read, which would otherwise keep its connection. */

import { responseOf } from '../wire/http-response.ts';
import { isFailure } from './error-meaning.ts';
import { PolicyError } from './policy-error.ts';

interface NodeStream {
  on(event: 'error', listener: () => void): NodeStream;
  destroy(): void;
}

const isNodeStream = (value: unknown): value is NodeStream =>
  ['pipe', 'on', 'destroy'].every((name) => typeof Reflect.get(Object(value) as object, name) === 'function');

/** For a function that isn't known to make a new request each time. Its successes may come from a cache that others read. */
export function discardFailure(answer: unknown): void {
  if (isFailure(answer, false)) discardResponse(answer);
}

export function discardResponse(answer: unknown): void {
  try {
    freeBody(responseOf(answer instanceof PolicyError ? answer.cause : answer));
  } catch {
    // A result can be anything, such as a proxy that refuses unknown fields.
  }
}

function freeBody(response: ReturnType<typeof responseOf>): void {
  for (const body of [response.body ?? response.data, response]) {
    // Rejects if the body has failed or is being read, and then there is nothing to free.
    if (body instanceof ReadableStream) body.cancel().catch(() => {});
    else if (response.headers && isNodeStream(body)) body.on('error', () => {}).destroy();
  }
}
