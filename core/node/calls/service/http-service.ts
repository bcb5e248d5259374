/** Puts a `ServedRun` behind an HTTP port, on a real clock that starts with the first request. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { performance } from 'node:perf_hooks';
import { setImmediate, setTimeout as delay } from 'node:timers/promises';
import { defaultSeed } from '../../../search/opponent.ts';
import { listenOnLoopback, readBody, sendAndClose } from '../../wire/loopback-http.ts';
import { UsageError } from '../../wire/usage-error.ts';
import { asksForStream, httpAnswer, idempotencyKeyOf, noStreams } from '../http-answer.ts';
import { resultOf, type CallsResult } from '../result.ts';
import type { TestService, TestServiceOptions } from './test-service.ts';
import { firstRequestMs, ServedRun, type ServedRequest } from './served-run.ts';

const largestBodyMb = 16;

/** @throws {CallsTextError | PortError} */
export async function httpService(text: string, options: TestServiceOptions): Promise<TestService> {
  const run = new ServedRun(text, options.seed ?? defaultSeed);
  const clock = realClock(run);
  const server = await listenOnLoopback(options.port ?? 0, (request, response) => {
    if (answerBrowser(request, response)) return;
    const refuse = (status: number, message: string) => {
      run.noteRefusal(message);
      return sendAndClose({ status, body: { error: { message: `zootrope: ${message}` } } }, request, response);
    };
    refusalOf(request)
      .then(async (refusal) => {
        if (refusal) return refuse(refusal.status, refusal.why);
        clock.start();
        const abort = clock.now(() => run.request(servedRequest(request, response, options)));
        response.once('close', () => abort && clock.now(abort));
      })
      // An upload that breaks off never reaches the service.
      .catch((error: unknown) =>
        request.complete ? refuse(error instanceof UsageError ? 400 : 500, (error as Error).message) : undefined,
      );
  });
  let closed: Promise<void> | undefined;
  const close = (): Promise<void> => {
    clock.stop();
    return (closed ??= server.close());
  };
  /** Requests and disconnections that have already arrived come first. */
  const afterPendingIo = <T>(act: () => T): Promise<T | undefined> => setImmediate().then(() => clock.now(act));
  const verdict = async (): Promise<CallsResult> =>
    resultOf((await afterPendingIo(() => run.judge(false))) ?? run.judge(true));
  return {
    url: server.url,
    async fault(faults) {
      const heal = await afterPendingIo(() => run.addFaults(faults));
      if (!heal) throw new Error('the service is closed, so it takes no more faults');
      return { heal: async () => delay(clock.now(heal)) };
    },
    verdict,
    figure: async () => (await verdict()).figure(),
    close,
    [Symbol.asyncDispose]: close,
  };
}

/** More than the length of `"stream" : true`, which may be split between two pieces of a body. */
const overlapLength = 32;

/** Reads the request to its end without keeping its body, since thousands may be waiting for a slow service. */
async function refusalOf(request: IncomingMessage): Promise<{ status: number; why: string } | undefined> {
  const isStreamIn = (text: string): boolean => asksForStream(request.url!, request.headers.accept, text);
  let wantsStream = isStreamIn('');
  let overlap = '';
  const fits = await readBody(request, largestBodyMb, (piece) => {
    const text = overlap + piece.toString();
    wantsStream ||= isStreamIn(text);
    overlap = text.replace(/\s{2,}/g, ' ').slice(-overlapLength);
  });
  if (!fits) return { status: 413, why: `its body is larger than ${largestBodyMb} MB` };
  return wantsStream ? { status: 400, why: `it ${noStreams}` } : undefined;
}

function realClock(run: ServedRun) {
  let zeroMs: number | undefined;
  let timer: NodeJS.Timeout | undefined;
  let isStopped = false;
  /** Brings the run up to date, and acts on it. Does nothing after `stop`. */
  function now<T>(act?: () => T): T | undefined {
    if (isStopped) return undefined;
    if (zeroMs === undefined) return act?.();
    run.advanceTo(performance.now() - zeroMs);
    const result = act?.();
    clearTimeout(timer);
    if (run.nextMs < Infinity) timer = setTimeout(now, Math.max(1, zeroMs + run.nextMs - performance.now()));
    return result;
  }
  return {
    start: () => void (zeroMs ??= performance.now() - firstRequestMs),
    now,
    stop() {
      now();
      isStopped = true;
      clearTimeout(timer);
    },
  };
}

function servedRequest(
  request: IncomingMessage,
  response: ServerResponse,
  { answer, lostAs }: TestServiceOptions,
): ServedRequest {
  const header = (name: string) => request.headers[name]?.toString() || undefined;
  return {
    method: request.method!,
    // A query may have credentials, which must stay out of traces.
    path: request.url!.split('?')[0]!,
    key: idempotencyKeyOf(header),
    caller: header('zootrope-caller'),
    label: header('zootrope-call'),
    onAnswer(outcome) {
      const { status, headers, body } = httpAnswer(outcome, answer);
      response.writeHead(status, { ...headers, 'content-length': Buffer.byteLength(body) }).end(body);
    },
    reset: lostAs === 'reset' ? () => request.socket.resetAndDestroy() : undefined,
  };
}

/** Lets a page of any origin call. @returns whether the browser made this request by itself, in which case it is now answered. */
function answerBrowser({ method, url, headers }: IncomingMessage, response: ServerResponse): boolean {
  response.setHeader('cache-control', 'no-store');
  if (headers.origin !== undefined)
    response
      .setHeader('access-control-allow-origin', headers.origin)
      .setHeader('access-control-allow-credentials', 'true')
      .setHeader('access-control-expose-headers', 'Retry-After');
  const wantedMethod = method === 'OPTIONS' ? headers['access-control-request-method'] : undefined;
  if (wantedMethod !== undefined)
    response
      .setHeader('access-control-allow-methods', wantedMethod)
      .setHeader('access-control-allow-headers', headers['access-control-request-headers'] ?? '');
  else if (url !== '/favicon.ico') return false;
  response.writeHead(204).end();
  return true;
}
