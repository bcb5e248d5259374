/** Real clients that each make one POST, and read the whole answer. They retry at most twice. */
import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import Anthropic from '@anthropic-ai/sdk';
import axios from 'axios';
import axiosRetry from 'axios-retry';
import got from 'got';
import ky from 'ky';
import nodeFetch from 'node-fetch';
import OpenAI from 'openai';
import Stripe from 'stripe';
import Stripe22 from 'stripe-22';
import { circuitBreaker, hedge, http, retry } from '../../../dist/core/node/machines/index.js';

/** Long enough that a busy machine doesn't reach it by accident. */
export const timeoutMs = 15_000;

/** Both SDKs can parse these. */
export const chunks = [1, 2, 3].map((index) => `event: content_block_delta\ndata: {"index":${index}}\n\n`);

const post = () => ({ method: 'POST', body: '{}', signal: AbortSignal.timeout(timeoutMs) });
const keyed = { method: 'POST', headers: { 'Idempotency-Key': 'order-17' } };
const retrying = (send) => retry(send, { tryTimeoutMs: timeoutMs, deadlineMs: Infinity });
/** For clients whose own timeout doesn't cover the body. */
const deadline = () => AbortSignal.timeout(2.5 * timeoutMs);

function read(response) {
  const { statusCode, status = statusCode } = response;
  if (status !== 200) throw Object.assign(new Error('bad status'), { status });
  return response.text?.() ?? text(response);
}

async function ask(endpoint, stream) {
  const prompt = { model: 'dummy', max_tokens: 10, messages: [], stream };
  const answer = await endpoint.create(prompt, { timeout: timeoutMs, signal: deadline() });
  if (stream) for await (const event of answer) if (event.index === chunks.length) return;
  if (stream) throw new Error('the stream ended early');
}

function payWithStripe(Client, url) {
  const { hostname: host, port } = new URL(url);
  const client = new Client('sk_test_dummy', { host, port, protocol: 'http', telemetry: false, timeout: timeoutMs });
  return client.paymentIntents.create({ amount: 2000, currency: 'eur' });
}

export const payers = {
  fetch: (url) => fetch(url, post()).then(read),
  'node:http': (url) =>
    new Promise((resolve, reject) => request(url, post(), resolve).on('error', reject).end()).then(read),
  'node-fetch': (url) => nodeFetch(url, post()).then(read),
  'axios-retry'(url) {
    const client = axios.create({ timeout: timeoutMs, proxy: false });
    axiosRetry(client, { retries: 2, shouldResetTimeout: true, retryCondition: axiosRetry.isRetryableError });
    return client.post(url, {});
  },
  got: (url) => got.post(url, { timeout: { request: timeoutMs }, retry: { methods: ['POST'] } }),
  ky: (url) =>
    ky
      .post(url, {
        timeout: timeoutMs,
        retry: { methods: ['post'] },
        fetch: (sent) => fetch(sent, { signal: deadline() }),
      })
      .text(),
  openai: (baseURL, stream) => ask(new OpenAI({ apiKey: 'dummy', baseURL }).chat.completions, stream),
  anthropic: (baseURL, stream) => ask(new Anthropic({ apiKey: 'dummy', authToken: null, baseURL }).messages, stream),
  stripe: (url) => payWithStripe(Stripe, url),
  // It writes nothing until it is connected.
  'stripe 22': (url) => payWithStripe(Stripe22, url),
  'retry(http(fetch)) without a key': (url) =>
    retrying(http(fetch))(url, { method: 'POST', signal: deadline() }).then(read),
  'retry(circuitBreaker(http(fetch)))': (url) =>
    retrying(circuitBreaker(http(fetch)))(url, { ...keyed, signal: deadline() }).then(read),
  'hedge(http(fetch))': (url) =>
    hedge(http(fetch), { hedgingDelayMs: timeoutMs })(url, { ...keyed, signal: deadline() }).then(read),
  'retry(http(axios))': (url) => retrying(http(axios))(url, { ...keyed, proxy: false }),
  'retry(http(got))': (url) => retrying(http(got))(url, keyed),
};
