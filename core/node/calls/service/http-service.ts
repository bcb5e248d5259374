/** Puts a `ServedRun` behind an HTTP port, on a real clock that starts with the first request. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { setImmediate, setTimeout as delay } from 'node:timers/promises';
import { defaultSeed } from '../../../analysis/search/opponent.ts';
import { listenOnLoopback, sendAndClose } from '../../wire/loopback-http.ts';
import { verdictOfCalls } from '../../../authoring/language/own-code/calls-verdict.ts';
import { riskCautions } from '../../../authoring/language/own-code/cautions.ts';
import { UsageError } from '../../../text/usage-error.ts';
import { HttpAnswer, idempotencyKeyOf, noChunks } from '../http-answer.ts';
import { resultOf } from '../result.ts';
import { signatureOf } from '../sent-bodies.ts';
import type { OpenService, ServiceHost, ServiceReview, ServiceUse } from '../service-host.ts';
import { SuccessBodies } from '../success-bodies.ts';
import { resetsConnection, type LostAs } from '../virtual/options.ts';
import type { TestService, TestServiceOptions } from './test-service.ts';
import { gapsWithoutExpect } from './blind-spots.ts';
import { pathOf } from '../request-log.ts';
import { LocalClients, type RequestHead } from './local-clients.ts';
import { refuseOtherProtocols } from './other-protocols.ts';
import { largestBodyMb, readRequest } from './read-request.ts';
import { RealClock } from './real-clock.ts';
import { ServedRun, type ServedAttempt, type ServedRequest } from './served-run.ts';
import { ServicePort } from './service-port.ts';

/** The run rounds a change up to the next millisecond, and a timer may fire a millisecond early. */
const timerSlackMs = 3;

/** A reset can discard what the client has yet to read, so it follows the first part of a reply by this long. */
const cutDelayMs = 50;

/** How long the end of a test waits for a retry. A caller that has given up looks the same as one that backs off. */
const retryWaitMs = 2000;

interface ServiceParts {
  run: ServedRun;
  clock: RealClock;
  port: ServicePort;
  clients: LocalClients;
  bodies: SuccessBodies;
  host: ServiceHost | undefined;
}

/** @throws {CallsTextError | PortError} */
export async function httpService(
  text: string,
  options: TestServiceOptions,
  { host, hasLocalCallers = true }: ServiceUse,
): Promise<OpenService> {
  const run = new ServedRun(text, options.seed ?? defaultSeed, () => setOpen(false));
  const loopback = await listenOnLoopback(options.port ?? 0);
  const port = new ServicePort(loopback, {
    onAccepted: ({ remotePort }) => clients.noteConnection(remotePort),
    needsWatch: (): boolean => hasLocalCallers && run.countsAttempts && !clients.hasOutsideCaller,
  });
  const setOpen = (isOpen: boolean): void => {
    port.setOpen(isOpen);
    host?.onPort(isOpen);
  };
  // A timed kill at the start waits for the first attempt. Behind a closed port, its time would never begin.
  const clock: RealClock = new RealClock(run, () =>
    setOpen(clock.hasStarted ? run.downForMs === 0 : run.downForMs < Infinity),
  );
  const clients: LocalClients = watchClients(run, clock, port);
  const parts = { run, clock, port, clients, bodies: new SuccessBodies(options), host };
  loopback.server.on('request', (request, response) => void serve(request, response, parts, options));
  refuseOtherProtocols(loopback.server, (why) => run.noteRefusal(why));
  clock.now();
  let closed: Promise<void> | undefined;
  const close = (): Promise<void> => {
    clock.stop();
    clients.close();
    return (closed ??= port.settled().then(() => loopback.close()));
  };
  const judge = (isClosed: boolean) =>
    run.judge(
      isClosed,
      { seesRefusals: clients.seesAll, wasClosed: port.wasClosed, failure: port.failure },
      host && clock.offsetFrom(host.startedAtMs),
    );
  const review = async (): Promise<ServiceReview> => {
    await pendingIo();
    const judged = clock.now(() => judge(false)) ?? judge(true);
    const played = { ...judged, cutOffMs: closed && run.openAtMs, facts: new Map(run.facts) };
    host?.onJudged(played);
    const unfinished = run.whyUnfinished(closed !== undefined);
    const cautions = unfinished === undefined ? riskCautions(played) : [unfinished];
    const { expects } = played.script;
    const verdict = verdictOfCalls(played);
    const gaps = verdict.status === 'unknown' ? verdict.gaps : [];
    return {
      result: resultOf({ ...played, requests: run.arrived }, { cautions }),
      gaps: expects.length > 0 ? [...gaps] : gapsWithoutExpect(gaps),
      needsRequest: expects.some(({ claim }) => ('least' in claim ? claim.least > 0 : claim.how !== 'never')),
    };
  };
  const service: TestService = {
    url: loopback.url,
    fault: (faults) => inject(faults, parts),
    requests: () => run.arrived,
    verdict: async () => (await review()).result,
    figure: async () => (await review()).result.figure(),
    close,
    [Symbol.asyncDispose]: close,
  };
  return { service, review, onTestEnd: () => awaitRetries(parts) };
}

/** A test that ends during its app's backoff would miss the retry, which is the request that can do harm. */
async function awaitRetries({ run, clock }: ServiceParts): Promise<void> {
  await pendingIo();
  const deadlineMs = performance.now() + retryWaitMs;
  while (clock.now(() => run.mayRetry) && performance.now() < deadlineMs) await delay(20);
  clock.now(() => run.noteTestEnd());
}

/** Lets requests and disconnections that have already arrived come first. Only the second turn is sure to follow a poll. */
async function pendingIo(): Promise<void> {
  await setImmediate();
  await setImmediate();
}

function watchClients(run: ServedRun, clock: RealClock, port: ServicePort): LocalClients {
  return new LocalClients(port.number, {
    onConnecting() {
      if (run.downForMs === 0) return;
      clock.start();
      clock.now();
    },
    mustRefuse: () => port.isWatching,
    onMissed(head) {
      try {
        if (clock.hasStarted) clock.now(() => run.missed(attemptOf(head)));
      } catch (error) {
        run.noteRefusal((error as Error).message);
      }
    },
  });
}

async function inject(faults: string, { run, clock, port }: ServiceParts): ReturnType<TestService['fault']> {
  await pendingIo();
  const wasOpen = port.isOpen;
  const heal = clock.now(() => run.addFaults(faults));
  if (!heal) throw new Error('the service is closed, so it takes no more faults');
  const hasClosedPort = wasOpen && run.downForMs === Infinity;
  // Clients in this process get to see that their idle connections were reset.
  await pendingIo();
  return {
    async heal() {
      // The first request may have been refused unseen.
      if (hasClosedPort) clock.start();
      const takesMs = clock.now(heal);
      if (takesMs === undefined) return;
      await delay(takesMs + timerSlackMs);
      clock.now();
      await port.settled();
      if (port.failure) throw new UsageError(`${port.failure.says} ${port.failure.advice}`);
    },
  };
}

async function serve(
  request: IncomingMessage,
  response: ServerResponse,
  { run, clock, clients, bodies, host }: ServiceParts,
  { chunks, lostAs }: TestServiceOptions,
): Promise<void> {
  // Reading it now keeps it available after a reset.
  const { remotePort } = request.socket;
  const noteRead = () => clients.noteRequest(remotePort, request.socket.bytesRead);
  if (answerBrowser(request, response)) return noteRead();
  const refuse = (status: number, message: string) => {
    run.noteRefusal(message);
    return sendAndClose({ status, body: { error: { message: `zootrope: ${message}` } } }, request, response);
  };
  try {
    const judged = host?.onRequest(request, response);
    const read = await readRequest(request, run.log, bodies.dependOnRequest);
    noteRead();
    if (judged) await judged;
    if (!read) return await refuse(413, `its body is larger than ${largestBodyMb} MB`);
    const { logged, hasBody, wantsStream } = read;
    if (wantsStream && !chunks) return await refuse(400, `it ${noChunks}`);
    const answer = new HttpAnswer(response, bodies.for(read.request, wantsStream), lostAs);
    const served = servedRequest(request, { logged, hasBody, answer }, lostAs);
    clock.start();
    clock.now(() => {
      if (run.downForMs > 0) return run.missed(served);
      const abort = run.request(served, (id) => host?.onAdmitted(request, id));
      // The caller may have hung up while its request was being judged.
      if (response.closed) abort();
      else response.once('close', () => clock.now(abort));
    });
  } catch (error) {
    // An upload that breaks off never reaches the service.
    if (request.complete) await refuse(error instanceof UsageError ? 400 : 500, (error as Error).message);
  }
}

/** @throws {UsageError} if it has the header that 0.8 used for the caller. Ignoring that would credit the request to another. */
function attemptOf({ method, path, header }: RequestHead): ServedAttempt {
  if (header('zootrope-caller') !== undefined)
    throw new UsageError('it has the header Zootrope-Caller; rename that header to Zootrope-Client');
  return {
    method,
    path: pathOf(path),
    key: idempotencyKeyOf(header),
    sender: header('zootrope-client'),
    label: header('zootrope-call'),
  };
}

function servedRequest(
  request: IncomingMessage,
  { logged, hasBody, answer }: Pick<ServedRequest, 'logged' | 'hasBody' | 'answer'>,
  lostAs: LostAs | undefined,
): ServedRequest {
  const header = (name: string) => request.headers[name]?.toString() || undefined;
  const { socket } = request;
  function reset(): void {
    if (answer.status === undefined) socket.resetAndDestroy();
    else setTimeout(() => socket.writable && socket.resetAndDestroy(), cutDelayMs).unref();
  }
  return {
    ...attemptOf({ method: request.method!, path: request.url!, header }),
    logged,
    answer,
    signature: signatureOf(request.method!, request.url!, header),
    hasBody,
    reset: resetsConnection(lostAs) ? reset : undefined,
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
