import type { RequestListener, ServerResponse } from 'node:http';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import sirv from 'sirv';
import { packageFile } from './version.ts';

/** The folder of the site that comes with this package. */
export const builtSite = fileURLToPath(new URL('dist/site', packageFile('package.json')));

/** A browser shows these files itself. `sirv` would name no character set for them, and takes `.ts` for a video. */
const plainTextExtensions = ['.md', '.txt', '.ts'];
const plainText = 'text/plain; charset=utf-8';

function setHeaders(response: ServerResponse, path: string): void {
  if (plainTextExtensions.includes(extname(path))) response.setHeader('content-type', plainText);
  response.setHeader('x-content-type-options', 'nosniff');
  response.setHeader('cache-control', 'no-cache');
  // Pages on other origins load their figures from here, as modules.
  response.setHeader('access-control-allow-origin', '*');
}

/** @returns a listener that answers with the files below a folder, and nothing else. */
export function serveFiles(folder: string): RequestListener {
  // With `dev`, files are looked up for each request, so the site may be rebuilt meanwhile.
  const serve = sirv(folder, { dev: true, setHeaders });
  return (request, response) => {
    if (request.method !== 'GET' && request.method !== 'HEAD')
      return void response.writeHead(405, { allow: 'GET, HEAD' }).end();
    // `sirv` throws at a range that ends before it starts, which would end the process. The site asks for no ranges.
    delete request.headers.range;
    serve(
      request,
      response,
      () => void response.writeHead(404, { 'content-type': plainText }).end('There is no such page.\n'),
    );
  };
}
