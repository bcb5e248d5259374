import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { ServiceHost } from '../calls/service-host.ts';
import { readChecks, type OpenEnsemble, type TestEnsembleOptions } from '../serve/start-ensemble.ts';
import { readClaim } from '../serve/trial/claim.ts';
import { socketOwners } from '../wire/socket-owners.ts';

export interface RequestForwarder {
  onRequest: ServiceHost['onRequest'];
  /** Whether a check is about requests. */
  isJudged: boolean;
  /** @returns a request that has no answer yet, as in `POST /charges`, if requests are judged. */
  openRequest(): string | undefined;
  /** Resolves when every request so far is judged. Rejects if one couldn't be, since the verdict would then be a guess. */
  done(): Promise<void>;
}

/** Passes the requests to a test's service on to its ensemble, in order. Only a check of requests makes them wait. */
export function requestForwarder({ called }: OpenEnsemble, { check }: TestEnsembleOptions): RequestForwarder {
  const checks = readChecks(check).map((text) => readClaim(text, true));
  const isJudged = checks.some(({ method }) => method);
  const senders = new WeakMap<Socket, number | undefined>();
  const open = new Map<ServerResponse, string>();
  let line = Promise.resolve();

  function onRequest(
    { method = 'GET', url = '/', headers, socket }: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> | undefined {
    if (checks.length === 0 || (!isJudged && /^(GET|HEAD)$/.test(method))) return undefined;
    if (isJudged && !senders.has(socket)) senders.set(socket, socketOwners([socket])[0]);
    const client = headers['zootrope-client']?.toString();
    const call = { method, path: url.split('?')[0]!, client, pid: senders.get(socket) };
    if (isJudged)
      open.set(
        response.once('close', () => open.delete(response)),
        `${method} ${call.path}`,
      );
    line = line.then(() => called(call));
    const settled = line.catch(() => {});
    return isJudged ? settled : undefined;
  }

  return { onRequest, isJudged, openRequest: () => [...open.values()][0], done: () => line };
}
