/**
 * Proves that a request which we sent with `fetch` had no effect: its connection was refused, or its first answer was a
 * 429. Neither says anything about a request that came before, such as a POST that was redirected.
 */

import { asyncHooks } from '../client/caller-context.ts';
import { classOf } from './error-meaning.ts';

/** The responses and errors for which there is that proof. */
export const withoutEffect = new WeakSet<object>();

const counts = asyncHooks && new asyncHooks.AsyncLocalStorage<{ requests: number }>();
let isCounting = false;

/** Node's error doesn't tell whether a redirect came first, so this counts the requests that `fetch` makes. */
export async function fetchWithProof(send: () => unknown): Promise<unknown> {
  if (counts && !isCounting) countRequests();
  const count = { requests: 0 };
  try {
    const response = (await (counts ? counts.run(count, send) : send())) as Response | undefined;
    if (count.requests <= 1 && response?.status === 429 && !response.redirected) withoutEffect.add(response);
    return response;
  } catch (error) {
    const isRefused = error instanceof TypeError && classOf(error.cause) === 'refused';
    if (count.requests <= 1 && isRefused) withoutEffect.add(error);
    throw error;
  }
}

function countRequests(): void {
  isCounting = true;
  process.getBuiltinModule('node:diagnostics_channel').subscribe('undici:request:create', () => {
    const count = counts!.getStore();
    if (count) count.requests++;
  });
}
