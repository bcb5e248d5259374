import { Readable } from 'node:stream';
import nodeFetch, { Request as NodeFetchRequest } from 'node-fetch';
import undici from 'undici';
import { expect, onTestFinished, test } from 'vitest';
import { http, retry } from '../../core/node/machines/index.ts';
import { startService } from '../../core/node/testing.ts';

test.each([
  [
    'node-fetch’s Request with a stream',
    1,
    nodeFetch,
    (url: string) => [new NodeFetchRequest(url, { method: 'PUT', body: Readable.from(['a']) })],
  ],
  ['undici’s Request', 2, undici.fetch, (url: string) => [new undici.Request(url, { method: 'PUT', body: 'a' })]],
  [
    'a key in undici’s flat headers',
    2,
    undici.request,
    (url: string) => [url, { method: 'POST', headers: ['Idempotency-Key', 'k'] }],
  ],
])('after a 503, %s makes %i requests in all', async (_, count, send, argumentsFor) => {
  const service = await startService(`web calls api. api fails the next call. expect ${count} calls`);
  onTestFinished(() => service.close());
  await retry(http(send), { backoff: { kind: 'none' } })(...argumentsFor(service.url));
  expect(await service.verdict()).toMatchObject({ status: 'holds' });
});
