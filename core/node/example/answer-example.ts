import type { IncomingMessage, ServerResponse } from 'node:http';
import type { RunningExample } from './start-example.ts';

/**
 * `GET /watch/example` lists the example's buttons, and `POST /watch/example/ID` presses one. Call it after checking the Host header.
 *
 * @returns false for any other address.
 */
export function answerExample(example: RunningExample, request: IncomingMessage, response: ServerResponse): boolean {
  const [path, id] = /^\/watch\/example(?:\/([\w-]+))?$/.exec(request.url ?? '') ?? [];
  if (path === undefined) return false;
  const refuse = (status: number): void => void response.writeHead(status).end();
  const sendControls = (): void => {
    response.writeHead(200, { 'content-type': 'application/json', 'cache-control': 'no-store' });
    response.end(JSON.stringify(example.controls()));
  };
  if (request.method !== (id === undefined ? 'GET' : 'POST')) refuse(405);
  else if (id === undefined) sendControls();
  // Any site can make a browser post a form here, but the browser then names that site as the origin.
  else if (request.headers.origin !== `http://${request.headers.host}`) refuse(403);
  else
    example.press(id).then(
      (isKnown) => (isKnown ? sendControls() : refuse(404)),
      () => refuse(500),
    );
  return true;
}
