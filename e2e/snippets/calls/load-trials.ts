import { redisCli } from '../../servers/start-redis.ts';
import { rulesOut } from '../harm.ts';
import type { Result } from './program.ts';
import type { Request } from './service.ts';
import { crowd, soFar, succeeded, type Trial } from './trial.ts';

export const retryStorm: Trial = async ({ expect, service, start }) => {
  const app = start();
  const callsFor = (question: string) => service.requests.filter(({ body }) => body.includes(question)).length;
  const ask = (times: number, question: string) => Promise.all(crowd(times, () => app.call('ask', question)));

  service.behave((request) => request.answer(400));
  expect((await ask(1, 'malformed')).filter(succeeded)).toEqual([]);
  expect(callsFor('malformed')).toBe(1);

  service.behave((request) => request.answer(503));
  expect((await ask(1, 'alone')).filter(succeeded)).toEqual([]);
  await expect.poll(() => callsFor('alone')).toBeGreaterThan(2);

  // In waves, so that on a busy machine no call times out before it is sent.
  for (let wave = 0; wave < 5; wave++) expect((await ask(10, 'crowd')).filter(succeeded)).toEqual([]);
  await expect.poll(() => callsFor('crowd')).toBeGreaterThan(50);

  // Good times refill the budget: a call that hangs is tried again.
  service.behave((request) => {
    if (!request.body.includes('hiccup') || callsFor('hiccup') > 1) request.answer(200);
  });
  for (let count = 0; count < 20; count++) await ask(1, 'calm');
  expect((await ask(1, 'hiccup')).filter(succeeded)).toHaveLength(1);
  expect(callsFor('hiccup')).toBeGreaterThan(1);

  expect(callsFor('alone')).toBe(3);
  // Ten retries in hand, and one more for every ten questions. Without a budget it would be 150 calls.
  await rulesOut('retries multiply the load', () => expect(callsFor('crowd')).toBeLessThanOrEqual(50 + 10 + 5));
};

const isOpen = ({ error = '' }: Result) => /Breaker(\$| is )?open/i.test(error);

export const breakerOnFailures: Trial = async ({ expect, service, start }) => {
  const app = start();
  const results: Result[] = [];
  service.behave((request, count) => request.answer(count % 5 === 0 ? 500 : 200));
  while (results.length < 60) results.push(await app.call('call'));
  await rulesOut('the breaker opens on a working service', () => expect(results.filter(isOpen)).toEqual([]));
  expect(results.filter((result) => !succeeded(result)).length).toBeGreaterThan(10);

  service.behave((request, count) => request.answer(count % 2 === 1 ? 500 : 200));
  while (!results.some(isOpen) && results.length < 400) results.push(await app.call('call'));
  expect(results.filter(isOpen)).toHaveLength(1);
  expect(service.requests.length).toBeLessThan(results.length);
};

export const breakerOnSilence: Trial = async ({ expect, service, start }) => {
  const app = start();
  const results = await Promise.all(crowd(10, () => app.call('call')));
  expect(results.filter(({ error = '' }) => /time(d )?out/i.test(error))).toHaveLength(10);
  expect(await app.call('call')).toSatisfy(isOpen);

  // Half-open: of five callers at a time, one gets through. While the service hangs, that leaves the breaker open.
  const five = () => Promise.all(crowd(5, () => app.call('call')));
  const admitted = async () => (await five()).filter((result) => !isOpen(result)).length;
  await expect.poll(admitted, { interval: 250 }).toBe(1);
  expect(await admitted()).toBe(0);

  service.behave((request) => request.answer(200, 'back'));
  await expect.poll(() => app.call('call'), { interval: 250 }).toEqual({ value: 'back' });
  expect(await admitted()).toBe(5);
};

export const latencyAwareCache: Trial = async ({ expect, service, start, startRedis }) => {
  const redis = await startRedis();
  await redisCli(redis, 'SET', 'seen', '12');
  // The first lookup may time out while the client connects, and an answer from the database would be stored.
  service.behave((request) => request.answer(503, ''));
  const shop = start({ REDIS_URL: `redis://127.0.0.1:${redis.port}` });
  await expect.poll(() => shop.call('price', 'seen')).toEqual({ value: '12' });
  service.behave((request) => request.answer(200, '0'));
  expect(await shop.call('price', 'not-cached')).toEqual({ value: '0' });

  // Redis hangs, and the database answers no query until everybody else has been served or refused.
  redis.signal('SIGSTOP');
  const queries: Request[] = [];
  service.behave((request) => queries.push(request));
  const results = soFar(crowd(20, (index) => shop.call('price', `unseen-${index}`)));
  await expect.poll(() => results.length + queries.length).toBe(20);
  await rulesOut('the full load reaches the database', () => expect(queries.length).toBeLessThanOrEqual(3));
  expect(results.filter(({ error = '' }) => /Busy|BulkheadRejected/.test(error))).toHaveLength(17);
  expect(await shop.call('price', 'seen')).toEqual({ value: '12' });

  for (const query of queries) query.answer(200, '7');
  await expect.poll(() => results.filter(({ value }) => value === '7')).toHaveLength(3);

  // Queries that never end give their places back.
  service.behave(() => undefined);
  expect((await Promise.all(crowd(3, (index) => shop.call('price', `hung-${index}`)))).filter(succeeded)).toEqual([]);
  service.behave((request) => request.answer(200, '8'));
  expect(await shop.call('price', 'another')).toEqual({ value: '8' });

  // The database's answer was stored, so it isn't asked again.
  service.behave((request) => request.answer(503, ''));
  expect(await shop.call('price', 'another')).toEqual({ value: '8' });

  redis.signal('SIGCONT');
  await redisCli(redis, 'SET', 'new', '13');
  await expect.poll(() => shop.call('price', 'new')).toEqual({ value: '13' });
};
