// The code under test. The libraries are unmodified, and have their default options unless one is shown.
import Anthropic from '@anthropic-ai/sdk';
import * as cockatiel from 'cockatiel';
import ky from 'ky';
import OpenAI from 'openai';
import Breaker from 'opossum';
import pLimit from 'p-limit';
import pRetry from 'p-retry';
import Stripe from 'stripe';

const prompt = { model: 'dummy', max_tokens: 10, messages: [{ role: 'user', content: 'Hello' }] };
/** Only a service over HTTP needs it, where each caller makes one call. */
const named = ({ caller }) => ({ headers: { 'Zootrope-Call': caller } });

const plain =
  ({ url }) =>
  async (call) => {
    const response = await fetch(`${url}/call`, { method: 'POST', body: '{}', ...named(call) });
    if (!response.ok) throw new Error(`status ${response.status}`);
    return response.json();
  };
const openai =
  (options) =>
  ({ url }) => {
    const client = new OpenAI({ apiKey: 'dummy', baseURL: url, ...options });
    return (call) => client.chat.completions.create(prompt, named(call));
  };
const anthropic = ({ url }) => {
  const client = new Anthropic({ apiKey: 'dummy', authToken: null, baseURL: url });
  return (call) => client.messages.create(prompt, named(call));
};
const stripe =
  ({ idempotencyKey, usesNodeHttp } = {}) =>
  ({ url }) => {
    const { hostname: host, port } = new URL(url);
    const transport = usesNodeHttp ? {} : { httpClient: Stripe.createFetchHttpClient() };
    const client = new Stripe('sk_test_dummy', { host, port, protocol: 'http', telemetry: false, ...transport });
    return (call) =>
      client.paymentIntents.create({ amount: 2000, currency: 'eur' }, { idempotencyKey, ...named(call) });
  };
const around = (policy, create) => (service) => {
  const [run, makeCall] = [policy(), create(service)];
  return (call) => run(() => makeCall(call));
};
const retry = () => pRetry;
const opossum = () => {
  const breaker = new Breaker((run) => run());
  return (run) => breaker.fire(run);
};
const policies = () => {
  const { circuitBreaker, ConsecutiveBreaker, ExponentialBackoff, handleAll } = cockatiel;
  const policy = cockatiel.wrap(
    cockatiel.retry(handleAll, { maxAttempts: 3, backoff: new ExponentialBackoff() }),
    circuitBreaker(handleAll, { halfOpenAfter: 10_000, breaker: new ConsecutiveBreaker(5) }),
  );
  return (run) => policy.execute(run);
};

export const clients = {
  fetch: plain,
  'p-retry': around(retry, plain),
  'p-limit': around(() => pLimit(5), plain),
  cockatiel: around(policies, plain),
  opossum: around(opossum, plain),
  ky:
    ({ url }) =>
    (call) =>
      ky.get(`${url}/call`, named(call)).json(),
  'ky POST':
    ({ url }) =>
    (call) =>
      ky.post(`${url}/call`, { json: {}, ...named(call) }).json(),
  openai: openai(),
  anthropic,
  stripe: stripe(),
  'stripe over node:http': stripe({ usesNodeHttp: true }),
  'p-retry(openai)': around(retry, openai()),
  'p-limit(openai)': around(() => pLimit(5), openai()),
  'opossum(openai)': around(opossum, openai()),
  'openai, 2 s timeout': openai({ timeout: 2000 }),
  'openai, 2 s, no retries': openai({ timeout: 2000, maxRetries: 0 }),
  'opossum(stripe)': around(opossum, stripe()),
  'p-retry(stripe)': around(retry, stripe()),
  'p-retry(opossum(stripe))': around(retry, around(opossum, stripe())),
  'p-retry(opossum(stripe with key))': around(retry, around(opossum, stripe({ idempotencyKey: 'order-17' }))),
};
