/** What the service reads in an HTTP request, and how it writes its answer. */
import { STATUS_CODES } from 'node:http';
import { httpStatusOf } from '../../analysis/facts/requests.ts';
import type { Outcome } from '../../machines/calls/layer.ts';
import type { LostAs } from './virtual/options.ts';

export const idempotencyKeyOf = (header: (name: string) => string | undefined): string | undefined =>
  header('idempotency-key') ?? header('x-idempotency-key') ?? header('paypal-request-id');

/** A parser of server-sent events takes our JSON for an empty stream, so its call would succeed with nothing. */
export const asksForStream = (url: string, accept: string | undefined, body: string): boolean =>
  /[?&]alt=sse\b/.test(url) || accept === 'text/event-stream' || /"stream"\s*:\s*true/.test(body);

export const noChunks =
  'asks for a stream, and the service has none; give tryCalls or startService the option chunks, or turn streaming off';

/** The part of Node's `ServerResponse` that an answer needs. */
export interface ResponseSink {
  writeHead(status: number, headers: Record<string, string>): void;
  write(text: string): void;
  end(text: string): void;
}

/** With neither, a success has the default body. */
export interface SuccessBody {
  chunks?: readonly string[] | undefined;
  /** @param charge the id that a bank gave the payment. */
  json?: (charge?: unknown) => unknown;
}

/** The answer to one request. */
export class HttpAnswer {
  /** Set if a success is streamed. */
  readonly chunks: readonly string[] | undefined;
  /** Whether a reply that is lost arrives in part. */
  readonly splitsReply: boolean;
  /** Set once the head is written. */
  status: number | undefined;
  readonly #sink: ResponseSink;
  readonly #json: SuccessBody['json'];
  /** How many chunks have been written. */
  #written = 0;

  constructor(sink: ResponseSink, { json, chunks }: SuccessBody, lostAs?: LostAs) {
    this.#sink = sink;
    this.#json = json;
    this.splitsReply = lostAs === 'stall' || lostAs === 'cut';
    this.chunks = chunks;
  }

  streamUpTo(count: number): void {
    if (this.status === undefined) {
      this.status = 200;
      this.#sink.writeHead(200, { 'content-type': 'text/event-stream' });
      // Node holds the head back until something is written.
      this.#sink.write('');
    }
    for (const chunk of this.chunks!.slice(this.#written, count)) this.#sink.write(chunk);
    this.#written = count;
  }

  finish(outcome: Outcome): void {
    if (outcome.type === 'failed' || !this.chunks) return this.#sink.end(this.#beginJson(outcome));
    this.streamUpTo(this.chunks.length);
    this.#sink.end('');
  }

  /** Writes all but the last chunk of a stream, or half of any other body. */
  writePart(outcome: Outcome): void {
    if (outcome.type === 'succeeded' && this.chunks) return this.streamUpTo(this.chunks.length - 1);
    const characters = Array.from(this.#beginJson(outcome));
    this.#sink.write(characters.slice(0, Math.floor(characters.length / 2)).join(''));
  }

  /** Writes the head. @returns the body. */
  #beginJson(outcome: Outcome): string {
    const body = JSON.stringify(this.#valueOf(outcome));
    const waitMs = outcome.type === 'failed' && outcome.retryAfterMs;
    this.status = httpStatusOf(outcome);
    this.#sink.writeHead(this.status, {
      'content-type': 'application/json',
      'content-length': String(Buffer.byteLength(body)),
      ...(waitMs ? { 'retry-after': String(Math.ceil(waitMs / 1000)) } : {}),
    });
    return body;
  }

  #valueOf(outcome: Outcome): unknown {
    if (outcome.type === 'succeeded') {
      const json = this.#json?.(outcome.value);
      return json === undefined ? { id: outcome.value ?? 'ok' } : json;
    }
    const reason = STATUS_CODES[httpStatusOf(outcome)] ?? 'Error';
    return { error: { message: reason[0]! + reason.slice(1).toLowerCase() } };
  }
}
