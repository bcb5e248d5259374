import { readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { extname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageFile } from './version.ts';

/** The folder of the site that comes with this package. */
export const builtSite = fileURLToPath(new URL('dist/site', packageFile('package.json')));

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.md': 'text/markdown; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.ts': 'text/plain; charset=utf-8',
  '.json': 'application/json',
  '.ndjson': 'application/x-ndjson',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
};

/** Answers with a file below a folder, and nothing else. @param folder an absolute path. */
export async function answerWithFile(
  folder: string,
  { method, url = '/' }: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (method !== 'GET' && method !== 'HEAD') return void response.writeHead(405, { allow: 'GET, HEAD' }).end();
  const file = fileAt(folder, url);
  const content = file === undefined ? undefined : await readFile(file).catch(() => undefined);
  if (file === undefined || content === undefined)
    return void response.writeHead(404, { 'content-type': types['.txt'] }).end('There is no such page.\n');
  response.writeHead(200, {
    'content-type': types[extname(file)] ?? 'application/octet-stream',
    'content-length': content.length,
    'x-content-type-options': 'nosniff',
    'cache-control': 'no-cache',
    // Pages on other origins load their figures from here, as modules.
    'access-control-allow-origin': '*',
  });
  response.end(content);
}

/** @returns undefined for an address that is malformed or leads out of the folder. */
function fileAt(folder: string, url: string): string | undefined {
  try {
    const path = decodeURIComponent(url.replace(/\?.*/s, ''));
    const file = join(folder, path.endsWith('/') ? `${path}index.html` : path);
    return file.startsWith(folder + sep) ? file : undefined;
  } catch {
    return undefined;
  }
}
