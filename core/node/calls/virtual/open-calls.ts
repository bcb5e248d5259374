/**
 * Decides which call a request belongs to. Normally it is the one that it descends from, but many queues start the next job
 * from the last job's callback. So a request from a call that is over or busy goes to the call that has waited longest to send one.
 */
export class OpenCalls {
  /** The most that any one call has made. */
  mostRequests = 0;
  /** Whether a request has gone to another call than the one that it descends from. */
  hasGuessed = false;
  readonly #totals = new Map<string, number>();
  /** For each open call, its requests in flight. */
  readonly #inFlight = new Map<string, number>();
  readonly #silent = new Set<string>();
  /** The call that got another's last request, and so gets the retries too. */
  readonly #heirs = new Map<string, string>();

  get size(): number {
    return this.#inFlight.size;
  }

  start(call: string): void {
    this.#inFlight.set(call, 0);
    this.#silent.add(call);
  }

  /** The call has a request of its own, or needs none. */
  heardFrom(call: string): void {
    this.#silent.delete(call);
  }

  finish(call: string): void {
    this.#inFlight.delete(call);
  }

  /** @param origin is empty for work that began during setup, such as a queue's loop. */
  assign(origin: string): string {
    const heir = this.#heirs.get(origin) ?? origin;
    const [waiting = this.#inFlight.has(origin) ? origin : heir] = this.#silent;
    const call = [origin, heir].find((candidate) => this.#inFlight.get(candidate) === 0) ?? waiting;
    this.#heirs.set(origin, call);
    this.hasGuessed ||= call !== origin;
    this.heardFrom(call);
    this.#count(call, 1);
    this.#totals.set(call, (this.#totals.get(call) ?? 0) + 1);
    this.mostRequests = Math.max(this.mostRequests, this.#totals.get(call)!);
    return call;
  }

  release(call: string): void {
    this.#count(call, -1);
  }

  #count(call: string, change: number): void {
    if (this.#inFlight.has(call)) this.#inFlight.set(call, this.#inFlight.get(call)! + change);
  }
}
