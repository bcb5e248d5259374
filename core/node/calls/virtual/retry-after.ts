/** Notices code that looks for `Retry-After` in a 429 or 503 that has none, since a real service may send it. */
import { busyStatuses } from '../../../authoring/language/own-code/cautions.ts';
import type { CodeSandbox } from './sandbox.ts';

const name = 'retry-after';

/** Limitation: only for `fetch`. The headers of node:http are a plain object, which can't be watched without changing it. */
export function watchResponse(sandbox: CodeSandbox, { status, headers }: Response): void {
  if (!busyStatuses.includes(status) || headers.has(name)) return;
  for (const method of ['get', 'has'] as const) {
    const read = headers[method].bind(headers);
    const value = (asked: unknown) => {
      if (String(asked).toLowerCase() === name) sandbox.lackedRetryAfter ??= status;
      return read(asked as string);
    };
    Object.defineProperty(headers, method, { value, configurable: true, writable: true });
  }
}
