/** What a client's own lines prove about its session on the server. */

import type { Entry } from './entry.ts';
import type { ProcessLife } from './process-life.ts';
import type { HostPeriod } from './host-period.ts';

/** A request takes effect within this time, or else something else may have caused what followed. */
export const promptlyMs = 1000;
const sameMomentMs = 250;

export class LeaseEvidence {
  readonly sessionId: string;
  readonly #process: ProcessLife;
  readonly #timeoutMs: number;
  /** The step that tells whose session it is. */
  connected: Entry | undefined;
  closeAskedMs: number | undefined;
  /** When the server told the client that the session had expired. */
  toldMs: number | undefined;
  #sentMs: number;
  /** When the client sent the last message that was answered. The server's timeout began no earlier. */
  #renewedMs: number;
  #disconnectedMs = -Infinity;
  /** The latest periods of at least a timeout in which the client sent nothing. */
  #silences: HostPeriod[] = [];

  constructor(sessionId: string, timeoutMs: number, process: ProcessLife, askedMs: number) {
    this.sessionId = sessionId;
    this.#timeoutMs = timeoutMs;
    this.#process = process;
    this.#sentMs = askedMs;
    this.#renewedMs = askedMs;
  }

  sent(atMs: number): void {
    if (atMs - this.#sentMs >= this.#timeoutMs)
      this.#silences = [...this.#silences.slice(-2), { fromMs: this.#sentMs, toMs: atMs }];
    this.#sentMs = atMs;
  }

  answered(sentMs: number): void {
    this.#renewedMs = Math.max(this.#renewedMs, sentMs);
  }

  disconnected(atMs: number): void {
    this.#disconnectedMs = atMs;
  }

  /**
   * To an observer, an expiry looks like any other deletion. It counts as one only if the timeout can have run out by then, and
   * the client was later told so or had sent nothing for a whole timeout.
   *
   * @param went the period in which one of its znodes went, although the client hadn't asked for that.
   */
  explain(went: HostPeriod): 'expired' | 'closed' | 'unknown' {
    const dueMs = this.#renewedMs + this.#timeoutMs;
    if (!this.#process.isRecorded(this.#renewedMs, went.toMs)) return 'unknown';
    const sinceCloseMs = went.toMs - (this.closeAskedMs ?? Infinity);
    if (sinceCloseMs >= 0 && went.toMs < dueMs) return sinceCloseMs < promptlyMs ? 'closed' : 'unknown';
    // A client that has asked to close its session is silent whether or not the server has heard that.
    if (sinceCloseMs >= 0 && this.toldMs === undefined) return 'unknown';
    if (went.fromMs < dueMs) return this.#wasExpiredEarly(went, dueMs) ? 'expired' : 'unknown';
    const wasSilent = [...this.#silences, { fromMs: this.#sentMs, toMs: Infinity }].some(
      ({ fromMs, toMs }) => fromMs + this.#timeoutMs <= went.fromMs && went.toMs <= toMs,
    );
    return wasSilent || this.toldMs !== undefined ? 'expired' : 'unknown';
  }

  /** A test or an operator can expire a session before its time. The server then hangs up as it deletes the znodes. */
  #wasExpiredEarly({ fromMs, toMs }: HostPeriod, dueMs: number): boolean {
    const isAtHangUp = Math.max(this.#disconnectedMs - fromMs, toMs - this.#disconnectedMs) < sameMomentMs;
    return isAtHangUp && this.#renewedMs <= toMs && (this.toldMs ?? Infinity) < dueMs;
  }
}
