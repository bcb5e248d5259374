import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { pathOf } from '../calls/request-log.ts';
import type { ServiceHost } from '../calls/service-host.ts';
import { checksOf, type TestEnsembleOptions } from '../serve/ensemble-options.ts';
import type { OpenEnsemble } from '../serve/start-ensemble.ts';
import { readClaim } from '../serve/trial/claim.ts';
import type { CallSender, ServiceState } from '../serve/trial/test-context.ts';
import { socketOwners } from '../wire/socket-owners.ts';

export interface ServiceListener extends Pick<ServiceHost, 'onRequest' | 'onPort'> {
  /** @returns undefined unless a check of requests has judged it, and knows its sender. */
  senderOf(request: IncomingMessage): CallSender | undefined;
}

export interface RequestForwarder extends ServiceListener {
  /** Whether a check is about requests. */
  isJudged: boolean;
  /** Call it when the test has ended. A connection that its teardown closes then still counts as unanswered. */
  onTestEnd(): void;
  /** Resolves when every request so far is judged. Rejects if one couldn't be, since the verdict would then be a guess. */
  done(): Promise<void>;
}

/** Passes the requests to a test's service on to its ensemble, in order. Only a check of requests makes them wait. */
export function requestForwarder(ensemble: OpenEnsemble, options: TestEnsembleOptions): RequestForwarder {
  const checks = checksOf(options).map((text) => readClaim(text, true));
  const isJudged = checks.some(({ method }) => method);
  const senders = new WeakMap<Socket, number | undefined>();
  const identified = new WeakMap<IncomingMessage, CallSender | undefined>();
  const open = new Map<ServerResponse, ServiceState['unanswered']>();
  let requestCount = 0;
  let isDown = false;
  let hasEnded = false;
  let line = Promise.resolve();

  /** @returns a promise that never rejects. */
  function inOrder(send: () => Promise<void>): Promise<void> {
    line = line.then(send);
    return line.catch(() => {});
  }

  function reportState(): void {
    const state = { unanswered: [...open.values()][0], requestCount, isDown };
    if (isJudged && !hasEnded) void inOrder(() => ensemble.serviceChanged(state));
  }

  function onRequest(request: IncomingMessage, response: ServerResponse): Promise<void> | undefined {
    const { method = 'GET', url = '/', headers, socket } = request;
    if (checks.length === 0 || (!isJudged && /^(GET|HEAD)$/.test(method))) return undefined;
    if (isJudged && !senders.has(socket)) senders.set(socket, socketOwners([socket])[0]);
    const client = headers['zootrope-client']?.toString();
    const pid = senders.get(socket);
    const call = { method, path: pathOf(url), client, pid, isFromTest: pid === process.pid };
    const judged = inOrder(async () => void identified.set(request, await ensemble.called(call)));
    if (!isJudged) return undefined;
    open.set(response, { text: `${method} ${call.path}`, number: ++requestCount });
    reportState();
    response.once('close', () => {
      open.delete(response);
      reportState();
    });
    return judged;
  }

  return {
    isJudged,
    onRequest,
    senderOf: (request) => (isJudged ? identified.get(request) : undefined),
    onPort(isOpen) {
      if (isDown === !isOpen) return;
      isDown = !isOpen;
      reportState();
    },
    onTestEnd: () => void (hasEnded = true),
    done: () => line,
  };
}
