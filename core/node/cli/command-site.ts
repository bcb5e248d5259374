import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { isIPv6, type AddressInfo } from 'node:net';
import { join, extname, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { writeErr, writeOut } from '../wire/terminal.ts';
import { UsageError } from '../../text/usage-error.ts';
import { packageFile } from '../wire/version.ts';
import { whenToldToStop } from './exit-status.ts';
import { type Options, readNumber } from './options.ts';
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';

const built = fileURLToPath(new URL('dist/site', packageFile('package.json')));

const reasons: Readonly<Record<string, string>> = { EADDRINUSE: 'is taken', EACCES: 'needs more privileges' };

/** `zootrope site`: serves the built site until Ctrl-C. @throws {UsageError} */
export async function siteCommand(operands: string[], options: Options, folder = built): Promise<number> {
  const { host = '127.0.0.1', port = '4173' } = options;
  if (operands.length > 0) throw new UsageError(`"site" takes no operand, and was given "${operands[0]}"`);
  const portNumber = readNumber('port', port, 0, 65_535);
  // Node takes an empty host to mean every address.
  if (host === '') throw new UsageError('--host takes an address, such as 127.0.0.1');
  if (!existsSync(join(folder, 'index.html')))
    throw new UsageError('the site is not built; run "npm run build" in the checkout of Zootrope');
  const server = await serveSite(folder, host, portNumber).catch((error: unknown) => {
    const { code = '' } = error as NodeJS.ErrnoException;
    const why = reasons[code] ?? `cannot be used (${code})`;
    throw new UsageError(`port ${port} of ${host} ${why}; --port N and --host ADDRESS choose others`);
  });
  const stopped = whenToldToStop('fails');
  writeOut(`http://${isIPv6(host) ? `[${host}]` : host}:${(server.address() as AddressInfo).port}/\n`);
  writeErr('Open this address in a browser. Ctrl-C stops the server.\n');
  await stopped;
  server.close();
  server.closeAllConnections();
  return 0;
}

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

/**
 * Serves the files below a folder, and nothing else.
 * @throws the system's error if it cannot listen.
 */
export async function serveSite(folder: string, host: string, port: number): Promise<Server> {
  const server = createServer((request, response) => void answer(resolve(folder), request, response));
  await once(server.listen(port, host), 'listening');
  return server;
}

async function answer(folder: string, { method, url = '/' }: IncomingMessage, response: ServerResponse): Promise<void> {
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
