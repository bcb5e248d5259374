import { rulesOut } from '../harm.ts';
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
  const ana = start();
  const termMs = 2000;
  // The yes takes three quarters of the term to reach her. Her renewal is lost.
  const expired = new Promise((resolve) => {
    service.behave((request, count) => {
      if (request.path.startsWith('/report')) return request.answer(200);
      if (count > 1) return request.drop();
      setTimeout(() => request.answer(200, `${termMs} 1`), termMs * 0.75);
      setTimeout(resolve, termMs);
    });
  });
  expect(await ana.call('renew')).toSatisfy(succeeded);
  expect(await ana.call('renew')).not.toSatisfy(succeeded);
  await expired;
  const late = await ana.call('write', 'too late');
  await rulesOut('Ana writes after her lease has ended', () => expect(late).not.toSatisfy(succeeded));
  expect(late).toEqual({ error: expect.stringContaining('LeaseOver') });

  service.behave((request) => request.answer(200, '120000 3'));
  expect(await ana.call('renew')).toSatisfy(succeeded);
  expect(await ana.call('write', 'in time')).toSatisfy(succeeded);

  // Her clock shows time left, but the report has seen a later holder's token.
  const highest = 4;
  service.behave((request) => request.answer(Number(request.path.split('/').at(-1)) < highest ? 409 : 200));
  expect(await ana.call('write', 'overtaken')).not.toSatisfy(succeeded);
  const writes = service.requests.filter(({ path }) => path.startsWith('/report'));
  expect(writes.map(({ path, body }) => `${path} ${body}`)).toEqual(['/report/3 in time', '/report/3 overtaken']);
};
