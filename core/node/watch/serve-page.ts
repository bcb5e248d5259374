/** The HTTP server of `zootrope watch`: the site, the trace so far, and whether the program still runs. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import { hasForeignHost, listenOnLoopback } from '../wire/loopback-http.ts';
import { builtSite, serveFiles } from '../wire/site-files.ts';
import { statusPath, tracePath, type WatchStatus } from '../../trace/recording/watch-protocol.ts';

export interface PageSource {
  status(): WatchStatus;
  /** @param lock undefined for the default. */
  trace(lock: string | undefined): string;
  /** May answer other requests. @returns whether it did. */
  answer(request: IncomingMessage, response: ServerResponse): boolean;
}

export interface PageServer {
  /** The address of the live page. */
  url: string;
  /** Gives an open page a moment to fetch the end of the run. */
  close(): Promise<void>;
}

/** A page that has asked within this time is taken to be open, and has as long again to ask for the end. */
const patienceMs = 5000;

/** @throws {PortError} */
export async function servePage(port: number, source: PageSource): Promise<PageServer> {
  const answerWithFile = serveFiles(builtSite);
  let lastAskedMs = -Infinity;
  let hasToldEnd = false;
  let tellDelivered: () => void;
  const endDelivered = new Promise<void>((resolve) => (tellDelivered = resolve));

  function answer(request: IncomingMessage, response: ServerResponse): void {
    if (hasForeignHost(request)) return send(response, 403, 'text/plain', 'This page is only for this machine.\n');
    if (source.answer(request, response)) return;
    const [path, query] = (request.url ?? '').split(/\?(.*)/s);
    if (request.method !== 'GET' || (path !== statusPath && path !== tracePath))
      return answerWithFile(request, response);
    if (path === statusPath) {
      const status = source.status();
      lastAskedMs = performance.now();
      hasToldEnd ||= status.exit !== undefined;
      return send(response, 200, 'application/json', JSON.stringify(status));
    }
    if (hasToldEnd) response.once('close', tellDelivered);
    try {
      send(response, 200, 'application/x-ndjson', source.trace(new URLSearchParams(query).get('lock') ?? undefined));
    } catch (error) {
      // A fault of ours must not end the user's program.
      send(response, 500, 'text/plain', (error as Error).message);
    }
  }

  const server = await listenOnLoopback(port, answer);
  return {
    url: `${server.url}/explore.html#/live`,
    async close() {
      const isAwaited = source.status().exit !== undefined && performance.now() - lastAskedMs < patienceMs;
      if (isAwaited) await Promise.race([endDelivered, delay(patienceMs, undefined, { ref: false })]);
      await server.close();
    },
  };
}

/** Unlike the site's files, these answers are not for pages of other origins. */
function send(response: ServerResponse, status: number, type: string, body: string): void {
  response.writeHead(status, {
    'content-type': `${type}; charset=utf-8`,
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
    'cross-origin-resource-policy': 'same-origin',
  });
  response.end(body);
}
