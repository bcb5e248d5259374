/** Turns `fetch` into a request to the sandbox. */
import { STATUS_CODES } from 'node:http';
import { watchResponse } from './retry-after.ts';
import { divert, type CodeSandbox, type Diverted, type FakeConnection, type SentRequest } from './sandbox.ts';
import type { GlobalPatch } from './scope.ts';
import { unsupported, unsupportedGlobal, unsupportedInInit, unsupportedInRequest } from './supported-options.ts';

/** How long Node's `fetch` waits for the head of an answer, and then for each piece of its body. */
const idleTimeoutMs = 300_000;

/** Real `fetch` acts on these itself, instead of returning them. */
const interceptedStatuses = [407, 421];

const encoder = new TextEncoder();

/** Settles one call of `fetch`, and then feeds the body of its response. */
class FetchConnection implements FakeConnection {
  readonly response: Promise<Response>;
  /** Signals follow each other through weak references, so a Request that was collected would miss its abort. */
  readonly input: unknown;
  readonly #sandbox: CodeSandbox;
  readonly #request: Request;
  readonly #call: string | undefined;
  #settle!: { resolve: (response: Response) => void; reject: (reason: unknown) => void };
  #body: ReadableByteStreamController | undefined;
  #timer: ReturnType<CodeSandbox['clock']['setTimeout']> | undefined;
  #abort: ReturnType<CodeSandbox['send']> | undefined;
  #isOver = false;

  readonly #withoutBody = (): SentRequest => {
    const { method, url } = this.#request;
    const headers = Object.fromEntries(this.#request.headers);
    return { call: this.#call, method, url: new URL(url), headers, body: undefined, connection: this };
  };

  constructor(sandbox: CodeSandbox, call: string | undefined, request: Request, input: unknown) {
    this.#call = call;
    this.#sandbox = sandbox;
    this.#request = request;
    this.input = input;
    this.response = new Promise((resolve, reject) => (this.#settle = { resolve, reject }));
    request.signal.addEventListener('abort', () => this.#fail(request.signal.reason));
  }

  /** Like real `fetch`, this uses up the body. A refusal doesn't wait for it, and leaves a stream locked but unread. */
  upload(isStream: boolean): void {
    if (!this.#sandbox.isRefusing()) this.#sandbox.uploads.add(this.#withoutBody);
    else if (isStream) {
      this.#request.body!.getReader();
      return this.#submit(undefined);
    } else setImmediate(() => this.#submit(undefined));
    this.#request.arrayBuffer().then(
      (bytes) => this.send(Buffer.from(bytes)),
      (error: unknown) => this.destroy(error as Error),
    );
  }

  send(body: string | Buffer): void {
    const problem = unsupportedInRequest(this.#request, Buffer.byteLength(body));
    if (problem) this.#sandbox.fail(unsupported(problem));
    this.#submit(String(body));
  }

  #submit(body: string | undefined): void {
    if (this.#isOver || this.#abort) return;
    this.#sandbox.uploads.delete(this.#withoutBody);
    this.#abort = this.#sandbox.send({ ...this.#withoutBody(), body });
    this.#waitFor('Headers');
  }

  writeHead(status: number, headers: Record<string, string>): void {
    if (interceptedStatuses.includes(status)) this.#sandbox.fail(unsupported(`fetch with the status ${status}`));
    const { method, url } = this.#request;
    const body = new ReadableStream({
      type: 'bytes',
      start: (controller) => void (this.#body = controller),
      cancel: () => this.#close(),
    });
    const head = { status, headers, statusText: STATUS_CODES[status] ?? 'unknown' };
    const response = withUrl(new Response(method === 'HEAD' ? null : body, head), url);
    watchResponse(this.#sandbox, response);
    this.#settle.resolve(response);
  }

  write(text: string): void {
    if (this.#isOver) return;
    this.#enqueue(text);
    this.#waitFor('Body');
  }

  end(text: string): void {
    if (this.#isOver) return;
    this.#stopTimer();
    this.#enqueue(text);
    this.#body!.close();
    this.#body!.byobRequest?.respond(0);
  }

  destroy(cause: Error): void {
    this.#fail(new TypeError(this.#body ? 'terminated' : 'fetch failed', { cause }));
  }

  #enqueue(text: string): void {
    if (text !== '') this.#body!.enqueue(encoder.encode(text));
  }

  /** A body that has arrived but is still unread fails too. */
  #fail(reason: unknown): void {
    this.#close();
    this.#settle.reject(reason);
    this.#body?.error(reason);
  }

  #close(): void {
    this.#isOver = true;
    this.#sandbox.uploads.delete(this.#withoutBody);
    this.#stopTimer();
    this.#abort?.();
  }

  #waitFor(part: 'Headers' | 'Body'): void {
    const timeOut = () => {
      const fields = { name: `${part}TimeoutError`, code: `UND_ERR_${part.toUpperCase()}_TIMEOUT` };
      this.#abort?.('fetchTimeout');
      this.destroy(Object.assign(new Error(`${part} Timeout Error`), fields));
    };
    this.#stopTimer();
    this.#timer = this.#sandbox.clock.setTimeout(timeOut, idleTimeoutMs);
  }

  #stopTimer(): void {
    if (this.#timer) this.#sandbox.clock.clearTimeout(this.#timer);
  }
}

function withUrl(response: Response, url: string): Response {
  const clone = () => withUrl(Response.prototype.clone.call(response), url);
  return Object.defineProperties(response, { url: { value: url }, type: { value: 'basic' }, clone: { value: clone } });
}

export function fetchPatches(): GlobalPatch[] {
  const { fetch: realFetch, Request: RealRequest } = globalThis;

  async function fakeFetch(
    { sandbox, call, real }: Diverted,
    input: Request | string,
    init?: RequestInit,
  ): Promise<unknown> {
    // A Request would turn the text into a stream, which costs more than all the rest.
    const own = { ...init };
    const isText =
      typeof own.body === 'string' && /^(POST|PUT|PATCH)$/i.test(own.method ?? '') && !(input instanceof RealRequest);
    const request = new RealRequest(input, isText ? { ...own, body: null } : init);
    if (request.url.startsWith('data:')) return real();
    const problem = unsupportedInInit(init) ?? unsupportedGlobal(realFetch);
    if (problem) sandbox.fail(unsupported(problem));
    request.signal.throwIfAborted();
    const connection = new FetchConnection(sandbox, call, request, input);
    if (request.body === null) connection.send(isText ? (own.body as string) : '');
    else connection.upload(Symbol.asyncIterator in Object(own.body));
    return connection.response;
  }

  /** In newer versions of Node, a Request hides its dispatcher. */
  function checkedRequest({ sandbox, real }: Diverted, _input: unknown, init?: RequestInit): unknown {
    const problem = unsupportedInInit(init);
    if (problem) sandbox.fail(unsupported(problem));
    return real();
  }

  return [divert(globalThis, 'fetch', fakeFetch), divert(globalThis, 'Request', checkedRequest)];
}
