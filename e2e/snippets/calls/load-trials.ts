import type { Result } from './program.ts';
import type { Request } from './service.ts';
import { crowd, soFar, succeeded, type Trial } from './trial.ts';

export const retryStorm: Trial = async ({ expect, service, start }) => {
  const app = start();
  const callsFor = (question: string) => service.requests.filter(({ body }) => body.includes(question)).length;
  const ask = (times: number, question: string) => Promise.all(crowd(times, () => app.call('ask', question)));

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
  expect(callsFor('crowd')).toBeLessThanOrEqual(50 + 10 + 5);
};

const isOpen = ({ error = '' }: Result) => /Breaker ?(is )?open/i.test(error);

export const breakerOnFailures: Trial = async ({ expect, service, start }) => {
  const app = start();
  const results: Result[] = [];
  service.behave((request, count) => request.answer(count % 10 === 1 ? 500 : 200));
  while (results.length < 60) results.push(await app.call('call'));
  expect(results.filter(isOpen)).toEqual([]);
  expect(results.filter((result) => !succeeded(result)).length).toBeGreaterThan(5);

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

  service.behave((request) => request.answer(200, 'back'));
  await expect.poll(() => app.call('call'), { interval: 250 }).toEqual({ value: 'back' });
};

export const timingNotLoad: Trial = async ({ expect, service, start }) => {
  const slots: Request[] = [];
  let refused = 0;
  // The model starts work when all five slots are taken. Its first five calls fail, which must not cost a permit.
  service.behave((request, count) => {
    const finish = () => slots.splice(0).forEach((request) => request.answer(count === 5 ? 500 : 200));
    if (slots.length === 5) {
      refused++;
      request.answer(429);
    } else if (slots.push(request) === 5) setTimeout(finish, 100);
  });

  const app = start();
  const results = soFar(crowd(50, (index) => app.call('ask', `question ${index}`)));
  await expect.poll(() => results.length === 50 || refused > 0).toBe(true);
  expect(refused).toBe(0);
  expect(results.filter(succeeded)).toHaveLength(45);
};

export const latencyAwareCache: Trial = async ({ expect, service, start }) => {
  const shop = start();
  const isQuery = ({ path }: Request) => path.startsWith('/database/');
  const cacheSays = (price: string) => service.behave((request) => request.answer(200, isQuery(request) ? '0' : price));
  cacheSays('12');
  await expect.poll(() => shop.call('price', 'seen')).toEqual({ value: '12' });

  // The cache hangs, and the database answers no query until everybody else has been served or refused.
  const queries: Request[] = [];
  service.behave((request) => request.path.startsWith('/database/unseen') && queries.push(request));
  const results = soFar(crowd(20, (index) => shop.call('price', `unseen-${index}`)));
  await expect.poll(() => results.length + queries.length).toBe(20);
  expect(queries).toHaveLength(3);
  expect(results.filter(({ error = '' }) => /Busy|BulkheadRejected/.test(error))).toHaveLength(17);
  expect(await shop.call('price', 'seen')).toEqual({ value: '12' });

  for (const query of queries) query.answer(200, '7');
  await expect.poll(() => results.filter(({ value }) => value === '7')).toHaveLength(3);
  service.behave((request) => isQuery(request) && request.answer(200, '8'));
  expect(await shop.call('price', 'another')).toEqual({ value: '8' });

  cacheSays('13');
  await expect.poll(() => shop.call('price', 'seen')).toEqual({ value: '13' });
};
