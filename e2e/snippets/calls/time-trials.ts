import { rulesOut } from '../harm.ts';
import type { Program } from './program.ts';
import type { Request } from './service.ts';
import { succeeded, type Trial } from './trial.ts';

/** Source: the README of libfaketime. The dynamic linker fills in $LIB. */
const fiveMinutesSlow = {
  LD_PRELOAD: '/usr/$LIB/faketime/libfaketimeMT.so.1',
  FAKETIME: '-5m',
  FAKETIME_DONT_FAKE_MONOTONIC: '1',
  FAKETIME_FORCE_MONOTONIC_FIX: '0',
  FAKETIME_DISABLE_SHM: '1',
};

export const clocks: Trial = async ({ expect, sql, start }) => {
  await sql(`INSERT INTO addresses (id, street) VALUES (1, 'Old Road')`);
  const [ana, bo] = [start(), start(fiveMinutesSlow)];
  const [anasMs, bosMs] = await Promise.all([ana, bo].map(async ({ call }) => Number((await call('clock')).value)));
  expect(anasMs! - bosMs!).toBeGreaterThan(4 * 60_000);

  expect(await ana.call('save', 1, 'Mian Street', 1)).toSatisfy(succeeded);
  // Bo hasn't seen her write, and is told so. Once he has, his correction is stored.
  const unseen = await bo.call('save', 1, 'Main Street', 1);
  await rulesOut('a write is overwritten in silence', () => expect(unseen).not.toSatisfy(succeeded));
  expect(unseen).toEqual({ error: expect.stringContaining('Conflict') });
  expect(await bo.call('save', 1, 'Main Street', 2)).toSatisfy(succeeded);
  // A later clock doesn't help somebody who hasn't seen the correction.
  expect(await ana.call('save', 1, 'Mian Street 5', 2)).toEqual({ error: expect.stringContaining('Conflict') });

  expect(await sql('SELECT street, version FROM addresses')).toEqual([{ street: 'Main Street', version: 3 }]);
};

export const lease: Trial = async ({ expect, service, start }) => {
  const [ana, bo] = [start(), start()];
  const termMs = 2000;
  let highest = 0;
  let grant: (request: Request) => void;
  let query = (request: Request) => request.answer(200, 'new');
  service.behave((request) => {
    if (request.path === '/lease') return grant(request);
    if (request.path === '/query') return query(request);
    const token = Number(request.path.split('/').at(-1));
    highest = Math.max(highest, token);
    request.answer(token < highest ? 409 : 200);
  });
  async function takesLease(worker: Program, token: number): Promise<void> {
    grant = (request) => request.answer(200, `120000 ${token}`);
    expect(await worker.call('renew')).toSatisfy(succeeded);
  }

  // The yes takes three quarters of the term to reach Ana. Her renewal is lost.
  const expired = new Promise((resolve) => {
    grant = (request) => {
      grant = (renewal) => renewal.drop();
      setTimeout(() => request.answer(200, `${termMs} 1`), termMs * 0.75);
      setTimeout(resolve, termMs);
    };
  });
  expect(await ana.call('renew')).toSatisfy(succeeded);
  expect(await ana.call('renew')).not.toSatisfy(succeeded);
  await expired;
  const late = await ana.call('update');
  await rulesOut('Ana writes after her lease has ended', () => expect(late).not.toSatisfy(succeeded));
  expect(late).toEqual({ error: expect.stringContaining('LeaseOver') });

  // During her query, Ana loses the lease to Bo, who saves, and she takes the lease again.
  await takesLease(ana, 2);
  const slowQuery = new Promise<Request>((resolve) => (query = resolve));
  const oldWork = ana.call('update');
  const { answer } = await slowQuery;
  query = (request) => request.answer(200, 'new');
  await takesLease(bo, 3);
  expect(await bo.call('update')).toSatisfy(succeeded);
  await takesLease(ana, 4);
  answer(200, 'old');
  expect(await oldWork).not.toSatisfy(succeeded);
  expect(await ana.call('update')).toSatisfy(succeeded);

  // Bo's clock shows time left, but the report has seen a later holder's token.
  expect(await bo.call('update')).not.toSatisfy(succeeded);
  const writes = service.requests.filter(({ path }) => path.startsWith('/report'));
  expect(writes.map(({ path, body }) => `${path} ${body}`)).toEqual([
    '/report/3 new',
    '/report/4 new',
    '/report/3 new',
  ]);
};
