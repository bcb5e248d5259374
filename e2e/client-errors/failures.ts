/** What real clients return or throw when a server on loopback fails them. */
import { once } from 'node:events';
import { createServer, get, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import Anthropic from '@anthropic-ai/sdk';
import { DynamoDB } from '@aws-sdk/client-dynamodb';
import axios from 'axios';
import got from 'got';
import ky from 'ky';
import nodeFetch from 'node-fetch';
import OpenAI from 'openai';
import Stripe from 'stripe';
import undici from 'undici';

type Client = (url: string, timeoutMs: number) => Promise<unknown>;
type Reply = (response: ServerResponse) => unknown;

/** Their own retries are off. */
const httpClients: Record<string, Client> = {
  fetch: (url, timeoutMs) => fetch(url, { signal: AbortSignal.timeout(timeoutMs) }),
  'node:http': (url, timeoutMs) =>
    new Promise((resolve, reject) => get(url, { signal: AbortSignal.timeout(timeoutMs) }, resolve).on('error', reject)),
  'node-fetch': (url, timeoutMs) => nodeFetch(url, { signal: AbortSignal.timeout(timeoutMs) }),
  undici: (url, timeoutMs) => undici.request(url, { signal: AbortSignal.timeout(timeoutMs) }),
  axios: (url, timeout) => axios(url, { timeout, proxy: false }),
  got: (url, request) => got(url, { timeout: { request }, retry: { limit: 0 } }).json(),
  ky: (url, timeout) => ky(url, { timeout, retry: 0 }).json(),
};

const sdks = {
  aws: (endpoint, requestTimeout) =>
    new DynamoDB({
      endpoint,
      region: 'local',
      // With these two set, the SDK asks no metadata service.
      credentials: { accessKeyId: 'dummy', secretAccessKey: 'dummy' },
      defaultsMode: 'legacy',
      maxAttempts: 1,
      requestHandler: { requestTimeout, throwOnRequestTimeout: true },
    }).listTables({}),
  stripe(url, timeout) {
    const { hostname: host, port } = new URL(url);
    const options = { host, port, protocol: 'http', timeout, maxNetworkRetries: 0, telemetry: false } as const;
    return new Stripe('dummy', options).balance.retrieve();
  },
  openai: (baseURL, timeout) => new OpenAI({ baseURL, timeout, apiKey: 'dummy', maxRetries: 0 }).models.retrieve('m'),
  anthropic: (baseURL, timeout) =>
    new Anthropic({ baseURL, timeout, apiKey: 'dummy', maxRetries: 0 }).models.retrieve('m'),
} satisfies Record<string, Client>;

const json = { 'content-type': 'application/json' };

function errorReply(status: number, awsName?: string): Reply {
  return (response) =>
    response.writeHead(status, json).end(JSON.stringify({ __type: awsName, error: { message: 'no' } }));
}

const replies: Record<string, Reply | undefined> = {
  refused: undefined,
  reset: (response) => response.socket!.resetAndDestroy(),
  silent: () => {},
  'cut body': (response) => response.writeHead(200, json).write('{"id":', () => response.socket!.end()),
  'bad JSON': (response) => response.writeHead(200, json).end('<html>'),
  ...Object.fromEntries([400, 403, 404, 408, 409, 429, 500, 503].map((status) => [status, errorReply(status)])),
};

const awsStatuses = {
  ProvisionedThroughputExceededException: 400,
  ThrottlingException: 400,
  RequestLimitExceeded: 400,
  LimitExceededException: 400,
  TransactionConflictException: 400,
  RequestTimeout: 400,
  ConditionalCheckFailedException: 400,
  ValidationException: 400,
  RequestThrottled: 403,
  SlowDown: 503,
};

/** These fail without a server. */
const localFailures: Record<string, () => unknown> = {
  'fetch, GET with a body': () => new Request('http://127.0.0.1', { body: 'a' }),
  'fetch, malformed method': () => new Request('http://127.0.0.1', { method: 'a b' }),
  'fetch, malformed header': () => new Headers({ 'a b': 'c' }),
  'fetch, Response.error()': () => Response.error(),
  'own code, Error': () => Promise.reject(new Error('busy')),
  'own code, ReferenceError': () => Promise.reject(new ReferenceError('sdk is not defined')),
  'own code, unknown TypeError': () => Promise.reject(new TypeError('The request timed out.')),
  'own code, missing field': () => (JSON.parse('{}') as { order: { id: number } }).order.id,
};

/** @param reply undefined for a closed port. */
async function against(reply: Reply | undefined, client: Client): Promise<unknown> {
  const server = createServer((request, response) => request.resume().on('end', () => reply?.(response)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  if (!reply) await once(server.close(), 'close');
  try {
    return await client(`http://127.0.0.1:${port}`, reply === replies['silent'] ? 50 : 120_000);
  } finally {
    server.close().closeAllConnections();
  }
}

/** @returns settled promises, by the name of their row. */
export async function collectFailures(): Promise<Map<string, Promise<unknown>>> {
  const failures = new Map<string, Promise<unknown>>();
  async function add(name: string, call: () => unknown): Promise<void> {
    const answer = Promise.resolve().then(call);
    failures.set(name, answer);
    await answer.catch(() => {});
  }
  for (const [name, client] of Object.entries<Client>({ ...httpClients, ...sdks })) {
    for (const [fault, reply] of Object.entries(replies)) await add(`${name}, ${fault}`, () => against(reply, client));
    if (name in httpClients) await add(`${name}, malformed URL`, () => client('http://[', 120_000));
  }
  for (const [name, status] of Object.entries(awsStatuses))
    await add(`aws, ${status} ${name}`, () => against(errorReply(status, name), sdks.aws));
  for (const [name, call] of Object.entries(localFailures)) await add(name, call);
  return failures;
}
