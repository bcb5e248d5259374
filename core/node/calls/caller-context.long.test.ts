/** The functions that a test hands to `zootrope/testing` run in the asynchronous context of the call that got them. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { expect, test } from 'vitest';
import * as testing from '../testing.ts';

const storage = new AsyncLocalStorage<string>();
const asStranger = <Result>(run: () => Result) => storage.run('stranger', run);

/** @param note is given the name of the function that calls it. */
type Story = (note: (what: string) => void) => Promise<void>;

const bodies = (note: (what: string) => void) => ({
  answer: () => note('answer'),
  chunks: () => (note('chunks'), ['data: 1\n\n']),
});

async function askForBoth(url: string): Promise<void> {
  for (const accept of ['application/json', 'text/event-stream'])
    await (await fetch(url, { headers: { accept } })).text();
}

const stories: Record<string, [Story, string[]]> = {
  tryCalls: [
    async (note) => {
      const setUp = ({ url }: { url: string }) => {
        note('setUp');
        return async () => {
          note('call');
          await setTimeout(10);
          note('call');
          await storage.run('the code under test', askForBoth, url);
        };
      };
      await testing.tryCalls('web calls api', setUp, bodies(note));
    },
    ['answer', 'call', 'chunks', 'setUp'],
  ],
  // Playwright's `zooService` is the same service.
  startService: [
    async (note) => {
      await using service = await testing.startService('web calls api', bodies(note));
      await asStranger(async () => {
        await askForBoth(service.url);
        await (await service.fault('kill api')).heal();
        await expect.poll(() => askForBoth(service.url).then(() => true)).toBe(true);
      });
    },
    ['answer', 'chunks'],
  ],
};

test('every export has a story, takes no function, or is Playwright’s own', () => {
  expect(Object.keys(testing).toSorted()).toEqual(['startEnsemble', ...Object.keys(stories)].toSorted());
  // Loading Playwright would change the globals of this worker.
  const source = readFileSync(new URL('../playwright.ts', import.meta.url), 'utf8');
  const values = Array.from(source.matchAll(/^export (?!interface|type)(?:async )?\S+ (\w+)/gm), ([, name]) => name!);
  expect(values.toSorted()).toEqual(['expect', 'test', 'zooConfig']);
});

test.for(Object.entries(stories))('concurrent callers of %s keep their contexts', async ([, [story, functions]]) => {
  const callers = ['ana', 'bo', 'cy'];
  const seen = new Set<string>();
  const play = (caller: string) => story((what) => seen.add(`${what} of ${caller} as ${storage.getStore()}`));
  await Promise.all(callers.map((caller) => storage.run(caller, play, caller)));
  const expected = functions.flatMap((what) => callers.map((caller) => `${what} of ${caller} as ${caller}`));
  expect([...seen].toSorted()).toEqual(expected);
});
