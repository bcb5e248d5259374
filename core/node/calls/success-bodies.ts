/** Turns the options `answer` and `chunks` into the body of each request's success. */
import { types } from 'node:util';
import { formatValue } from '../client/arguments.ts';
import { idempotencyKeyOf, type SuccessBody } from './http-answer.ts';
import type { ServiceRequest } from './request-log.ts';
import { areChunks, isJson, mostChunks, type BodyOptions } from './virtual/options.ts';
import { describeThrown } from './virtual/thrown.ts';

export class SuccessBodies {
  readonly #options: BodyOptions;
  /** By idempotency key and charge: a bank gives a duplicate the first answer again. */
  readonly #receipts = new Map<string, unknown>();

  constructor(options: BodyOptions) {
    this.#options = options;
  }

  get dependOnRequest(): boolean {
    return typeof this.#options.answer === 'function' || typeof this.#options.chunks === 'function';
  }

  /**
   * @param request is undefined if its connection is refused, so that no function sees half a request.
   * @throws if the test's function throws, or returns something invalid.
   */
  for(request: ServiceRequest | undefined, wantsStream: boolean): SuccessBody {
    const { answer, chunks } = this.#options;
    if (chunks && (wantsStream || answer === undefined))
      return { chunks: typeof chunks === 'function' ? request && chunksFrom(chunks, request) : chunks };
    if (typeof answer !== 'function') return { json: () => answer };
    if (!request) return {};
    const json = jsonFrom(answer as OfRequest, request);
    const key = idempotencyKeyOf((name) => request.headers[name]);
    return { json: (charge) => (key && charge ? this.#firstAnswer(JSON.stringify([key, charge]), json) : json) };
  }

  #firstAnswer(receipt: string, json: unknown): unknown {
    if (!this.#receipts.has(receipt)) this.#receipts.set(receipt, json);
    return this.#receipts.get(receipt);
  }
}

type OfRequest = (request: ServiceRequest) => unknown;

function chunksFrom(chunks: OfRequest, request: ServiceRequest): readonly string[] {
  const value = call('chunks', chunks, request);
  if (!areChunks(value))
    throw new Error(`chunks must return an array of at most ${mostChunks} strings, not ${formatValue(value)}`);
  // A client may resume after the last event.
  return value.length === 0 ? [''] : [...value];
}

function jsonFrom(answer: OfRequest, request: ServiceRequest): unknown {
  const value = call('answer', answer, request);
  if (value === undefined) return undefined;
  if (value instanceof Response)
    throw new Error('answer must return the JSON body, not a Response; for another status, add a fault');
  if (!isJson(value)) throw new Error(`answer must return a JSON value, not ${formatValue(value)}`);
  // A copy, since a later request may change the value before this answer is sent.
  return JSON.parse(JSON.stringify(value));
}

function call(option: string, ofRequest: OfRequest, request: ServiceRequest): unknown {
  let value: unknown;
  try {
    value = ofRequest(request);
  } catch (thrown) {
    const path = request.url.split('?')[0]!.slice(0, 100);
    throw new Error(`for ${request.method} ${path}, your ${option} function throws ${describeThrown(thrown)}`, {
      cause: thrown,
    });
  }
  if (!types.isPromise(value)) return value;
  value.catch(() => {});
  throw new Error(`${option} must return its value, not a promise; the scenario says how long the service takes`);
}
