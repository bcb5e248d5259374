/** What the service reads in an HTTP request, and how it writes its answer. */
import { STATUS_CODES } from 'node:http';
import { httpStatusOf } from '../../facts/requests.ts';
import type { Outcome } from '../../machines/calls/layer.ts';
import type { TryCallsOptions } from './virtual/options.ts';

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

/** The answer to one request. */
export class HttpAnswer {
  /** Set if a success is streamed. */
  readonly chunks: readonly string[] | undefined;
  readonly #sink: ResponseSink;
  readonly #json: unknown;
  /** How many chunks have been written; undefined before the head. */
  #written: number | undefined;

  constructor(sink: ResponseSink, { answer, chunks }: TryCallsOptions, wantsStream: boolean) {
    this.#sink = sink;
    this.#json = answer;
    this.chunks = wantsStream || answer === undefined ? chunks : undefined;
  }

  streamUpTo(count: number): void {
    if (this.#written === undefined) {
      this.#sink.writeHead(200, { 'content-type': 'text/event-stream' });
      // Node holds the head back until something is written.
      this.#sink.write('');
    }
    for (const chunk of this.chunks!.slice(this.#written, count)) this.#sink.write(chunk);
    this.#written = count;
  }

  finish(outcome: Outcome): void {
    const status = httpStatusOf(outcome);
    if (outcome.type === 'failed') {
      const wait = outcome.retryAfterMs ? { 'retry-after': String(Math.ceil(outcome.retryAfterMs / 1000)) } : undefined;
      const reason = STATUS_CODES[status] ?? 'Error';
      this.#sendJson(status, { error: { message: reason[0]! + reason.slice(1).toLowerCase() } }, wait);
    } else if (this.chunks) {
      this.streamUpTo(this.chunks.length);
      this.#sink.end('');
    } else this.#sendJson(status, this.#json === undefined ? { id: outcome.value ?? 'ok' } : this.#json);
  }

  #sendJson(status: number, value: unknown, headers?: Record<string, string>): void {
    const body = JSON.stringify(value);
    const length = String(Buffer.byteLength(body));
    this.#sink.writeHead(status, { 'content-type': 'application/json', 'content-length': length, ...headers });
    this.#sink.end(body);
  }
}
