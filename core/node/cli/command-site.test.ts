import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, expect, test } from 'vitest';
import { serveSite, siteCommand } from './command-site.ts';

const around = mkdtempSync(join(tmpdir(), 'zootrope-site-'));
const folder = join(around, 'site');
mkdirSync(join(folder, 'embed'), { recursive: true });
for (const file of ['index.html', 'embed/a.js', 'a b.css', 'a.ts', 'a.woff2', 'a.png', '../site-private.txt'])
  writeFileSync(join(folder, file), file);
const server = await serveSite(folder, '127.0.0.1', 0);
const { port } = server.address() as AddressInfo;
afterAll(() => {
  server.close();
  rmSync(around, { recursive: true });
});

/** Unlike `fetch`, sends the path as it is written. */
async function ask(path: string, method = 'GET', headers = {}) {
  const asked = request({ host: '127.0.0.1', port, path, method, headers, agent: false }).end();
  const [response] = (await once(asked, 'response')) as [IncomingMessage];
  return { status: response.statusCode, headers: response.headers, body: await text(response) };
}

test.each([
  ['/', 'index.html', 'text/html;charset=utf-8'],
  ['/?embed', 'index.html', 'text/html;charset=utf-8'],
  ['/embed/a.js', 'embed/a.js', 'text/javascript'],
  ['/a%20b.css', 'a b.css', 'text/css'],
  ['/a.ts', 'a.ts', 'text/plain; charset=utf-8'],
  ['/a.woff2', 'a.woff2', 'font/woff2'],
  ['/a.png', 'a.png', 'image/png'],
])('%s is %s, as %s, for pages of any origin', async (path, body, type) => {
  const headers = { 'content-type': type, 'access-control-allow-origin': '*' };
  expect(await ask(path)).toMatchObject({ status: 200, body, headers });
});

test.each([
  '/missing.html',
  '/embed',
  '/../site-private.txt',
  '/%2e%2e/site-private.txt',
  '/embed/..%2f..%2fsite-private.txt',
  '/..%5csite-private.txt',
  '/%00',
  '/%',
])('%s is not found', async (path) => {
  expect(await ask(path)).toMatchObject({ status: 404, body: 'There is no such page.\n' });
});

test('a malformed range gets the whole file', async () => {
  expect(await ask('/', 'GET', { range: 'bytes=5-2' })).toMatchObject({ status: 200, body: 'index.html' });
});

test('files can only be read', async () => {
  expect(await ask('/', 'HEAD')).toMatchObject({ status: 200, body: '' });
  expect(await ask('/', 'PUT')).toMatchObject({ status: 405 });
});

test.each([
  [[], { port: String(port) }, folder, `port ${port} of 127.0.0.1 is taken; --port N`],
  [[], {}, around, 'the site is not built; run "npm run build"'],
  [[], { port: '65536' }, folder, '--port takes a whole number from 0 to 65535, not "65536"'],
  [[], { host: '' }, folder, '--host takes an address'],
  [['docs'], {}, folder, '"site" takes no operand'],
])('what stops it is said in one line (%#)', async (operands, options, from, line) => {
  await expect(siteCommand(operands, options, from)).rejects.toThrow(line);
});
