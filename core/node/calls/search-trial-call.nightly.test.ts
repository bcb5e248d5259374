import { expect, test } from 'vitest';
import { tryCalls } from '../testing.ts';

const outage = 'web calls api every 2 s\n3 s: kill api for 6 s\nexpect no failed call after 45 s';

type Send = (url: string, failed: (error: Error) => never) => Promise<unknown>;

/** A breaker with one trial call. `send` tells it of a failure by calling `failed`. */
function breakerAround(send: Send, openMs = 5000) {
  return ({ url }: { url: string }) => {
    let [state, failures, openedAtMs] = ['closed', 0, 0];
    function failed(error: Error): never {
      if (state === 'half-open' || ++failures >= 2) [state, openedAtMs] = ['open', Date.now()];
      throw error;
    }
    return async () => {
      if (state === 'half-open' || (state === 'open' && Date.now() < openedAtMs + openMs)) throw new Error('open');
      if (state === 'open') state = 'half-open';
      await send(url, failed);
      [state, failures] = ['closed', 0];
    };
  };
}

const get = (url: string) => fetch(url, { signal: AbortSignal.timeout(1000) });
const ok = (response: Response) => (response.ok ? response : Promise.reject(new Error(`status ${response.status}`)));
const read = (response: Response) => response.text();

const withoutTimeout: Send = (url, failed) => fetch(url).then(ok).then(read).catch(failed);
const ignoringBody: Send = (url, failed) => get(url).then(ok).catch(failed).then(read);
const ignoring4xx: Send = (url, failed) =>
  get(url)
    .then(ok)
    .then(read)
    .catch((error: unknown) => {
      if ((error as Error).message.startsWith('status 4')) throw error;
      return failed(error as Error);
    });

test.each([
  ['loses its reply', withoutTimeout, outage, /^\d+ ms: drop the next message from api to web$/, undefined],
  ['has its body cut', ignoringBody, outage, /^\d+ ms: drop the next message from api to web$/, 'cut'],
  ['gets a 4xx', ignoring4xx, outage, /^\d+ ms: api fails the next call with 404$/, undefined],
  ['gets a 4xx after an added outage', ignoring4xx, outage.replace(/.*kill.*\n/, ''), /kill api.*\n.*404$/, undefined],
])('the search finds a breaker that stays half-open when its trial call %s', async (_, send, text, lines, lostAs) => {
  const { status, fault, why } = await tryCalls(text, breakerAround(send), { search: true });
  expect([status, fault, why]).toEqual(['broken', expect.stringMatching(lines), expect.stringContaining('half-open')]);
  expect((await tryCalls(`${text}\n${fault}`, breakerAround(send), { lostAs })).status).toBe('broken');
});

test('a breaker that opens again passes, even if it then misses the deadline', async () => {
  const sound = breakerAround((url, failed) => get(url).then(ok).then(read).catch(failed), 35_000);
  expect((await tryCalls(`${outage}\n20 s: api fails the next call with 404`, sound)).status).toBe('broken');
  const { status, why } = await tryCalls(outage, sound, { search: true });
  expect([status, why]).toEqual(['holds', expect.stringContaining('after an outage fail in 7 ways')]);
});

test('a text that allows a stuck breaker is told of it', async () => {
  const text = outage.replace('no failed call after 45 s', 'nobody waits longer than 15 s');
  const { status, why } = await tryCalls(text, breakerAround(ignoring4xx), { search: true });
  expect([status, why]).toEqual(['holds', expect.stringMatching(/with 404.*stays half-open/)]);
});
