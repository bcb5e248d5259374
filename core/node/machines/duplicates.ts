/** Keeps a reply that one attempt caused in another from being taken for the answer. Source: IETF draft, "The Idempotency-Key HTTP Header Field". */

import { statusOf } from '../wire/http-response.ts';
import { classOf } from './error-meaning.ts';
import { PolicyError } from './policy-error.ts';

/** A write gets these if its duplicate is in progress, or has been applied. */
const conflictStatuses = [409, 412];
/** A DELETE gets these if its duplicate came first. */
const goneStatuses = [404, 410];
/** From a gateway, which doesn't know what the service did. */
const gatewayStatuses = [502, 504];

/** The attempts at one request that changes something. */
export class WriteAttempts {
  readonly #unanswered = new Set<Promise<unknown>>();
  /** Whether an attempt has ended without telling what it did. */
  #isInDoubt = false;

  /** @param signal aborts if the attempt is abandoned. @throws {PolicyError} with the reply as its `cause`, if it may be due to a duplicate. */
  async follow(sent: unknown, signal: AbortSignal): Promise<unknown> {
    const reply = Promise.resolve(sent);
    const ended = new Promise((resolve) => {
      reply.then(resolve, resolve);
      signal.addEventListener('abort', () => resolve(undefined));
    });
    this.#unanswered.add(ended);
    const answer = await ended;
    this.#unanswered.delete(ended);
    const status = statusOf(answer) ?? 0;
    this.#isInDoubt ||= status < 300 ? !neverConnected(answer) : gatewayStatuses.includes(status);
    // A hedge takes the first reply, so this one lets the others go first.
    if ([...conflictStatuses, ...goneStatuses].includes(status)) await Promise.allSettled(this.#unanswered);
    if (!this.#isInDoubt || !conflictStatuses.includes(status)) return reply;
    const reason = `the service answered ${status}, perhaps because an earlier attempt has taken effect`;
    throw Object.assign(new PolicyError({ error: 'unavailable', definite: false }, reason), { cause: answer });
  }
}

function neverConnected(error: unknown): boolean {
  return [error, (error as Error | undefined)?.cause].some((candidate) => classOf(candidate) === 'refused');
}
