import { idempotencyKeyOf } from './http-answer.ts';

/** A client that resumes a transfer may rightly send no body, and says so in one of these. */
const resumeHeaders = ['content-range', 'upload-offset', 'x-goog-upload-command', 'last-event-id'];

/** Within a call, a request and its retries have the same signature. */
export function signatureOf(method: string, url: string, header: (name: string) => string | undefined): string {
  return JSON.stringify([method, url, idempotencyKeyOf(header), ...resumeHeaders.map(header)]);
}

/** Notices a retry that has lost its body. Bodies aren't compared, since a correct retry may have a new timestamp or boundary. */
export class SentBodies {
  /** When a body was first sent that has had no success yet. */
  readonly #pendingSinceMs = new Map<string, number>();
  /** Requests that the call also sends empty when it has nothing to retry. */
  readonly #mayBeEmpty = new Set<string>();

  /** @returns whether this request has lost its body. */
  sent(call: string, signature: string, hasBody: boolean, nowMs: number): boolean {
    const key = call + signature;
    const sinceMs = this.#pendingSinceMs.get(key) ?? nowMs;
    if (hasBody) this.#pendingSinceMs.set(key, sinceMs);
    else if (sinceMs === nowMs) this.#mayBeEmpty.add(key);
    return !hasBody && !this.#mayBeEmpty.has(key);
  }

  /** The next such request is no retry. */
  forget(call: string, signature: string): void {
    this.#pendingSinceMs.delete(call + signature);
  }
}
